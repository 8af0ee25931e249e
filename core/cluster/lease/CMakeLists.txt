orrery_library(lease
  SOURCES
    lessor.cc promotion.cc
  USES base proto backend)
