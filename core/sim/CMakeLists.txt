orrery_library(sim
  SOURCES
    action.cc arrival_text.cc branches.cc client_disconnect.cc clock.cc event_queue.cc external_node_reply.cc
    member_join.cc merged_cluster.cc merged_cluster_view.cc network.cc replace_disk.cc replay.cc timeline.cc
    transmit.cc world.cc world_content.cc
  USES base proto disk datadir server client external_node)
