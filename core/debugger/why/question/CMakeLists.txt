orrery_library(question
  SOURCES
    follow_calls.cc follow_elections.cc follow_keys.cc follow_leases.cc follow_log.cc follow_refusals.cc
    follow_faults.cc follow_steps.cc follow_storage.cc follow_watches.cc follow_writes.cc panic_reasons.cc slice.cc
    subjects_calls.cc subjects_locks.cc subjects_raft.cc subjects_store.cc subjects_watches.cc
    outcomes.cc question.cc topic_text.cc world_facts.cc
    topic.cc
    condition.cc filter_words.cc offered_events.cc offered_members.cc offered_question.cc offered_requests.cc
    offered_store.cc offered_watches.cc readings.cc
    lock_wait.cc
  USES base proto raft mvcc watch server client sim narration trace flow result)
