orrery_library(raft_script
  SOURCES
    arguments.cc confchange.cc datadriven.cc describe.cc environment.cc interaction.cc quorum.cc script.cc
  USES raft)
