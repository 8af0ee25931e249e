# Start reading at lessor.h.
orrery_library(lease
  SOURCES
    checkpoints.cc countdown.cc invariants.cc lessor.cc
  USES base proto backend)
