orrery_library(scenario
  SOURCES line.cc line_result.cc pasted_lines.cc player.cc scenario.cc scenario_command.cc scenario_edits.cc
    scenario_files.cc step_spelling.cc branch_rebuilding.cc exact_replay.cc line_list.cc script_lines.cc standing_lines.cc mark_lines.cc
    mark_mover.cc mark_ties.cc marked_things.cc shared_lines.cc
    expected_output.cc line_replays.cc own_snapshots.cc wait_events.cc
    recording/fault_spelling.cc recording/recording.cc recording_lines.cc recording/renewal_series.cc
    recording/request_spelling.cc recording/result_control.cc recording/revision_origins.cc
  USES base proto auth sim invariants narration trace result why language console)
