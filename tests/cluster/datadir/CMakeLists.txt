orrery_test(datadir
  SOURCES dump_test.cc log_test.cc payload_test.cc restore_test.cc rows_test.cc tree_test.cc
  USES base proto disk wal backend mvcc datadir)
if(NOT ORRERY_CORE_ONLY)
  target_sources(datadir_test PRIVATE ../../tools/real_etcd/diagnose/diagnose_test.cc
    ../../tools/real_etcd/diagnose/trial_start_test.cc)
  target_link_libraries(datadir_test PRIVATE orrery_diagnose)
endif()
