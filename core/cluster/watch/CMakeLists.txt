orrery_library(watch
  SOURCES catch_up.cc explain_match.cc fragment.cc group.cc invariants.cc notify.cc range_index.cc store.cc stream.cc sync.cc
    victims.cc watcher.cc
  USES base proto)
orrery_replaceable(catch_up.cc)
