orrery_test(narration
  SOURCES
    chronicle_test.cc judge.cc programs_test.cc proofs_raft.cc proofs_store.cc random_test.cc reading.cc ../exporter/requests_test.cc retell.cc
    special.cc story_test.cc telling_test.cc ../exporter/traces_test.cc ../why/question/steps_test.cc wild.cc
  USES narration console fuzz exporter course)
