orrery_test(raft
  SOURCES ../../tools/own_raft/raft_script/scripts_test.cc vocabulary.cc paper_test.cc paper_safety_test.cc parts_test.cc storm.cc storm_test.cc
  USES raft raft_script)
