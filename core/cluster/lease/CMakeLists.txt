orrery_library(lease
  SOURCES
    countdown.cc lessor.cc promotion.cc
  USES base proto backend)
