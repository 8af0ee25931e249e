orrery_library(narration
  SOURCES
    run_reader.cc
    branch_summary.cc entry_durability.cc message_summary.cc key_and_entry_format.cc narration.cc recent_sentences.cc step_context.cc
    evidence.cc fact.cc evidence_text.cc granted_leases.cc plain_names.cc
    step_granularity.cc sentences/background_work.cc sentences/client_decisions.cc sentences/clients.cc
    sentences/elections.cc
    sentences/external_nodes.cc sentences/network_links.cc sentences/log_replication.cc sentences/ready_and_apply_loops.cc
    sentences/message_arrivals.cc sentences/mvcc_store.cc sentences/user_actions.cc sentences/watches.cc
    condition_text.cc invariant_text.cc fault_summary.cc sentences/lasting_faults.cc
    change_log.cc state_change.cc watcher_owners.cc compare_operand.cc lock_holders.cc
  USES base proto raft datadir watch server client sim invariants)
