orrery_library(invariants
  SOURCES
    acknowledged_writes.cc external_node_invariants.cc index_order.cc kv_history.cc lease_expiry.cc linearization.cc
    member_invariants.cc member_names.cc member_status.cc
    previous_state.cc program_diagnostics.cc quiescence_check.cc run_invariants.cc service_invariants.cc
    watch_guarantees.cc watch_records.cc world_checks.cc
  USES base proto raft mvcc watch sim linearizability)
