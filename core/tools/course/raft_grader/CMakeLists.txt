orrery_library(raft_grader
  SOURCES
    crash_sweeps.cc delayed_messages.cc election_scenarios.cc recovery_scenarios.cc replication_scenarios.cc
    scenario_steps.cc snapshot_scenarios.cc store_scenarios.cc timing.cc determinism_check.cc fuzz_runs.cc grade.cc
    first_fault.cc grade_processes.cc scoresheet.cc safety_monitor.cc scenario.cc shrink.cc stages.cc test_cluster.cc
    traffic_budget.cc check_reference.cc
  USES base external_node sim invariants narration why console fuzz node_runner course function_grader)
orrery_add_on(raft_grader EXTENDS session SOURCES raft_grader_add_on.cc USES raft_grader)
