orrery_library(fuzz
  SOURCES
    checked_run.cc external_node_faults.cc fault_injection.cc focus.cc fuzzer.cc kv_operations.cc retiming.cc
    scenario_player.cc schedule_normalization.cc script_writer.cc service_operations.cc shrink.cc swarm_features.cc
  USES base server disk sim invariants console)
