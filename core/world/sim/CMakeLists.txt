orrery_library(sim
  SOURCES action.cc agenda.cc arrival_text.cc branches.cc clock.cc content.cc install.cc join.cc joined.cc joined_view.cc
    leave.cc network.cc reply.cc timeline.cc transmit.cc walk.cc world.cc
  USES base proto disk datadir server client)
