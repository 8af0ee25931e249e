orrery_test(lease
  SOURCES lessor_test.cc random_test.cc stated_rules_test.cc
  USES lease)
