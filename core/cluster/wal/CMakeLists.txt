orrery_library(wal
  SOURCES
    log_reader.cc record.cc segment_reader.cc snap.cc wal.cc wal_cut.cc wal_open.cc
  USES base proto disk)
