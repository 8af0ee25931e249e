orrery_library(auth
  SOURCES
    allows.cc auth_checks.cc auth_records.cc auth_roles.cc auth_store.cc bcrypt.cc blowfish.cc jwt.cc permissions.cc
    tokens.cc
  USES base proto backend)
