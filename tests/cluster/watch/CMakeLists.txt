orrery_test(watch
  SOURCES explain_test.cc fragment_test.cc group_test.cc bug_switches_test.cc simulation.cc simulation_test.cc
    stated_rules_test.cc store_test.cc stream_test.cc watcher_map_test.cc
    # The rest of their library would make these tests wait for the whole server.
    ../../../core/sim/invariants/watch_guarantees.cc ../../../core/sim/invariants/watch_records.cc
  USES watch)
