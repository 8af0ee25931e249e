orrery_library(node_runner
  SOURCES
    node_process_pool.cc
  USES base server external_node sim platform)
