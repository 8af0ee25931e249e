orrery_library(fuzz
  SOURCES
    invariant_checked_run.cc external_node_faults.cc fault_injection.cc feature_focus.cc fuzzer.cc kv_operations.cc action_retiming.cc
    rule_search.cc scenario_player.cc schedule_normalization.cc script_writer.cc service_operations.cc shrink.cc swarm_features.cc
  USES base server disk sim invariants console)
