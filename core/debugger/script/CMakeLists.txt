# The parser in console/syntax/ reads the command table, whose rows name functions of the interpreter, which calls the parser.
# So they are one library.
orrery_library(console
  SOURCES
    console/syntax/as_etcdctl.cc console/syntax/command_table.cc console/syntax/command_text.cc
    console/syntax/completion.cc console/syntax/earlier_meaning.cc console/syntax/forbidden_commands.cc
    console/syntax/help.cc console/syntax/matcher.cc console/syntax/misplaced_flags.cc console/syntax/old_spellings.cc
    console/syntax/parser.cc console/syntax/request_parts.cc
    console/syntax/script.cc console/syntax/txn_text.cc console/syntax/unicode_lookalikes.cc
    console/shell/command_input.cc console/shell/etcd_line.cc console/shell/grep_pattern.cc
    console/shell/password_prompt.cc console/shell/paste.cc console/shell/pasted_output.cc
    console/shell/pasted_results.cc console/shell/pipe_filters.cc
    console/shell/restore_flags.cc console/shell/shell.cc console/shell/shell_command_translation.cc
    console/shell/shell_expansion.cc console/shell/shell_input.cc console/shell/shell_operators.cc
    console/shell/shell_pipeline.cc console/shell/shell_prompt.cc console/shell/shell_substitution.cc
    console/shell/shell_text.cc console/shell/transcript_reader.cc
    console/show/describe.cc console/show/etcd_assertions.cc console/show/history_terms.cc
    console/show/known_messages.cc console/show/program_log.cc console/show/program_tracer.cc console/show/server_log.cc
    console/show/service_terms.cc console/show/show.cc console/show/show_log.cc console/show/show_program.cc
    console/show/show_records.cc console/show/show_storage.cc console/show/show_story.cc console/show/show_trace.cc
    console/show/unmet_goals.cc console/show/watch_expressions.cc console/show/world_terms.cc
    requests/client_submission.cc requests/etcdctl_plan.cc requests/member_references.cc requests/password_hashing.cc
    requests/recorded_requests.cc requests/result_references.cc
    faults/bit_flip_targets.cc faults/branch_place.cc faults/conditional_faults.cc faults/fault_endings.cc
    faults/fault_layers.cc faults/fault_table.cc faults/step_events.cc
    labs/hidden_rule.cc labs/lab_questions.cc labs/lab_task.cc
    console/completion_names.cc console/debugged_run.cc console/expected_output_comparison.cc
    console/interpret_client.cc console/interpreter.cc console/invariant_monitor.cc console/last_request.cc
    console/live_branch.cc console/panic_cause.cc console/play_lines.cc console/program_progress.cc
    console/release_options.cc console/replay_searches.cc console/run_goal.cc console/run_stepper.cc
    console/script_cursor.cc console/state_exploration.cc console/step_and_time_layouts.cc console/step_printer.cc
    console/timeline_positions.cc console/violation_log.cc
    console/debugger/breakpoint_set.cc console/debugger/breakpoints.cc console/debugger/condition_parts.cc
    console/debugger/counterexample_run.cc console/debugger/exercise_source.cc console/debugger/history_scan.cc
    console/debugger/line_session.cc console/debugger/mark_parts.cc console/debugger/marks.cc console/debugger/notable_steps.cc
    console/debugger/pins.cc console/debugger/program_assignments.cc console/debugger/program_links.cc
    console/debugger/program_source.cc console/debugger/question_reading.cc console/debugger/step_search.cc
    runs/debugger_setup.cc runs/edited_replay.cc runs/function_replay.cc
    runs/incremental_save.cc runs/recovery_check.cc runs/run_file.cc runs/run_in_html.cc runs/run_settings.cc
    runs/run_writer.cc runs/saved_run.cc runs/saved_run_reader.cc runs/schedule_follower.cc
    console/commands/campaign.cc console/commands/client.cc console/commands/client_keys.cc
    console/commands/client_programs.cc console/commands/client_services.cc console/commands/client_watches.cc
    console/commands/compaction.cc console/commands/conditional_faults.cc console/commands/debugger.cc
    console/commands/faults.cc console/commands/inspection.cc console/commands/invariants.cc console/commands/lab.cc
    console/commands/lasting_faults.cc console/commands/line_stepping.cc console/commands/messages.cc
    console/commands/name_lookup.cc console/commands/reconcile.cc console/commands/request_tracing.cc
    console/commands/run_to_point.cc console/commands/scenario.cc console/commands/search.cc
    console/commands/server_flag_rows.cc console/commands/session.cc console/commands/snapshot_restore.cc
    console/commands/source.cc console/commands/stepping.cc console/commands/table.cc console/commands/time_travel.cc
    console/commands/why.cc console/commands/workload.cc
  USES base proto disk wal backend auth mvcc watch datadir external_node sim invariants narration trace result flow question
    replay why language etcdctl client rule_catalog plain_code code_outline debugger)

# What only the command line uses, so that the window does not wait for it.
orrery_library(terminal
  SOURCES
    runs/join_runs.cc runs/member_recording.cc runs/message_matching.cc
  USES base sim language etcdctl console)

# Whether the user has changed the reference implementation. It is a unit of its own, so that an edit there does not
# recompile the console.
target_sources(orrery_console PRIVATE ${ORRERY_PROBED}/changed_core.cc)
set_source_files_properties(${ORRERY_PROBED}/changed_core.cc PROPERTIES
  GENERATED ON SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
