# Start reading at auth_store.h.
orrery_library(auth
  SOURCES
    auth_records.cc auth_store.cc backward_range.cc bcrypt.cc blowfish.cc invariants.cc jwt.cc
    permissions.cc simulated_passwords.cc
    tokens.cc users_and_roles.cc
  USES base proto backend)
