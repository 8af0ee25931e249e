orrery_library(compat
  SOURCES
    behavior.cc bug_switches.cc bug_table.cc patch_rules.cc release.cc
  USES base raft mvcc datadir watch)
