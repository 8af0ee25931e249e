orrery_library(compat
  SOURCES
    bug_switches.cc bug_table.cc patch_rules.cc release.cc
  USES base raft mvcc watch)
