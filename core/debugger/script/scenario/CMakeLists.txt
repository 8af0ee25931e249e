orrery_library(scenario
  SOURCES line.cc line_result.cc pasted_lines.cc player.cc scenario.cc scenario_command.cc scenario_edits.cc
    scenario_files.cc step_spelling.cc
  USES base sim invariants narration result language console)
