orrery_library(model
  SOURCES
    kv_model.cc request_validation.cc
  USES base proto)
