orrery_library(node_runner
  SOURCES
    go_bridge/go_raft_build.cc node_process_pool.cc recorded_reads.cc
  USES base server external_node sim platform)
orrery_add_on(own_raft EXTENDS file_session SOURCES own_raft_add_on.cc USES node_runner file_session)
