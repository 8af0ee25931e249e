orrery_test(golden
  SOURCES golden_test.cc old_files_test.cc pinned_digests.cc recorded_replay_test.cc etcdctl/case_file.cc etcdctl/tokens.cc etcdctl/conversations_test.cc
    ../debugger/script/rule_catalog/safety_rules_test.cc
  USES course)
