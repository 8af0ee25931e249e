orrery_library(outcomes
  SOURCES baseline.cc fault_kinds.cc fault_search.cc found_script.cc goal.cc map_report.cc moments.cc outcome_map.cc
    outcomes_command.cc search_plan.cc goal_reading.cc
    closing_verdict.cc fault_window.cc find.cc find_account.cc find_check.cc find_report.cc moment_words.cc
    search_run.cc
  USES base sim invariants narration trace result question why debugger language console scenario)
