orrery_library(sim
  SOURCES
    action.cc action_log.cc remote_message_format.cc branches.cc choose_select_case.cc client_connections.cc
    client_disconnect.cc clock.cc event_queue.cc external_node_reply.cc
    fail_calls.cc fault_repairs.cc fault_text.cc inject_faults.cc
    member_join.cc merged_cluster.cc merged_cluster_view.cc network.cc replace_disk.cc replay.cc timeline.cc
    send_packets.cc world.cc state_fingerprint.cc student_function.cc switch_bug.cc switch_flags.cc switch_rule.cc armed_crash.cc
  USES base proto disk datadir server client external_node)
