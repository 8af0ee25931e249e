orrery_test(datadir
  SOURCES dump_test.cc log_test.cc payload_test.cc restore_test.cc rows_test.cc ../../analysis/diagnose/diagnose_test.cc tree_test.cc
  USES base proto disk wal backend mvcc datadir diagnose)
