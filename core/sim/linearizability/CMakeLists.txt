orrery_library(linearizability
  SOURCES
    checker.cc edn.cc event_lookalikes.cc events.cc history.cc order_search.cc porcupine.cc run_history.cc value_types.cc values.cc
  USES sim)
