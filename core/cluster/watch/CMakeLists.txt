orrery_library(watch
  SOURCES bug_switches.cc
    catch_up.cc events_by_watcher.cc explain_match.cc fragment.cc group.cc invariants.cc range_index.cc store.cc
    store_notify.cc store_sync.cc store_victims.cc stream.cc watcher.cc
  USES base proto)
