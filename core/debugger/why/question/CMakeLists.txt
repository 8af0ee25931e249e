orrery_library(question
  SOURCES
    about_elections.cc about_entries.cc about_keys.cc about_leases.cc about_members.cc about_requests.cc
    about_storage.cc about_watches.cc campaigns.cc inquiry.cc outcomes.cc question.cc topic_text.cc world_facts.cc
    topic.cc write_origin.cc
    condition.cc
    filter_words.cc offered_events.cc offered_members.cc offered_question.cc offered_requests.cc offered_store.cc
    offered_watches.cc readings.cc
    about_delays.cc about_errors.cc about_events.cc leadership.cc lock_wait.cc
    about_allowed_requests.cc about_locks.cc about_received_events.cc
  USES base proto raft mvcc watch server client sim narration trace step_why result)
