orrery_library(node_runner
  SOURCES
    determinism_check.cc node_process_pool.cc
  USES base server sim platform)
