orrery_test(mvcc
  SOURCES compact_test.cc hash_test.cc key_index_test.cc plan_test.cc random_test.cc range_test.cc records_test.cc
          request_test.cc revision_test.cc stated_rules_test.cc tree_index_test.cc txn_test.cc
  USES mvcc)
