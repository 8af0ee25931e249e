orrery_test(watch
  SOURCES explain_test.cc fragment_test.cc group_test.cc bug_switches_test.cc simulation.cc simulation_test.cc
    store_test.cc stream_test.cc watcher_map_test.cc
  USES watch invariants)
