orrery_library(anonymize
  SOURCES
    anonymize_command.cc anonymize_disk.cc anonymize_run.cc leak_check.cc pseudonyms.cc
  USES console)
