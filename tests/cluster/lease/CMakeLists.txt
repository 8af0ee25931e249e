orrery_test(lease
  SOURCES lessor_test.cc random_test.cc
  USES lease)
