orrery_library(compat
  SOURCES
    bug_lookup.cc bug_switches.cc bug_table.cc release.cc release_behavior.cc release_changes.cc safety_rule_table.cc
    correction_table.cc legacy/legacy_model.cc legacy/old_behavior.cc legacy/panic_text.cc
  USES base proto backend datadir lease auth)
