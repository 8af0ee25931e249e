orrery_library(fuzz
  SOURCES
    election_faults.cc fault_injection.cc fuzzer.cc go_raft_moves.cc go_raft_tally.cc
    invariant_checked_run.cc kv_operations.cc
    line_placeholders.cc line_simplification.cc overlap_operations.cc program_moves.cc program_scenarios.cc
    quota_operations.cc recorded_scenario.cc rule_search.cc scenario_generator.cc scenario_player.cc
    client_harm.cc script_writer.cc service_operations.cc shrink.cc swarm_features.cc wait_condition.cc
    run_harm.cc scenario_rewrites.cc scenario_shrink.cc
  USES base server disk sim invariants narration result language console scenario)
