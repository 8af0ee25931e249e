orrery_test(wal
  SOURCES crash_test.cc damage_test.cc format_page_test.cc record_test.cc snap_test.cc wal_test.cc
  USES wal)
