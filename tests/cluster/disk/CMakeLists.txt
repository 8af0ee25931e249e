orrery_test(disk
  SOURCES content_test.cc crash_test.cc faults_test.cc model_test.cc names_test.cc stored_bytes_test.cc survivors_test.cc
  USES disk)
