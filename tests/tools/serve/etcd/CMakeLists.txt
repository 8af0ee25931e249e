orrery_test(etcd STARTS_PROGRAMS
  SOURCES etcd_flags_test.cc etcd_program_test.cc flags_page_test.cc live_console_test.cc
  USES base platform etcd)
