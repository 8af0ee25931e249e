orrery_library(watch
  SOURCES bugs.cc group.cc store.cc stream.cc
    support/events_by_watcher.cc support/explain_match.cc support/group_digest.cc support/invariants.cc support/to_text.cc
  USES base proto)
