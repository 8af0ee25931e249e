orrery_library(trace
  SOURCES
    backward_search.cc blocker.cc decision.cc error_causes.cc event_fields.cc event_filter.cc event_index.cc
    event_list.cc
    blocker_text.cc lease_names.cc obstacles.cc permission_check.cc
    request.cc request_log.cc request_log_clients.cc request_log_members.cc request_log_watches.cc request_spans.cc
    request_text.cc request_trace.cc run_past.cc step_event.cc step_subject.cc step_work.cc txn_explanation.cc
    fact_identity.cc fact_record.cc store_changes.cc stored_log.cc watch_obstacles.cc
  USES base proto disk wal raft datadir mvcc watch auth server client sim invariants narration)
