orrery_library(mirror
  SOURCES
    mirrorable_commands.cc real_cluster_client.cc
  USES base proto server client console net_client)
