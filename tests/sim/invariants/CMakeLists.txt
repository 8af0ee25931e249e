orrery_test(invariants
  SOURCES
    acknowledged_test.cc invariants_test.cc ../linearizability/history_files_test.cc ../linearizability/history_test.cc kv_history_test.cc lease_ends_test.cc linearization_test.cc
    external_node_invariants_test.cc ../linearizability/run_history_test.cc service_invariants_test.cc watch_guarantees_test.cc world_checks_test.cc
  USES invariants)
