orrery_library(lease
  SOURCES
    countdown.cc lessor.cc promotion.cc
  USES base proto backend)
orrery_replaceable(countdown.cc)
