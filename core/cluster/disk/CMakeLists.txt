orrery_library(disk
  SOURCES
    crash_outcome.cc directory_tree.cc disk.cc file.cc file_content.cc stored_bytes.cc
  USES base)
