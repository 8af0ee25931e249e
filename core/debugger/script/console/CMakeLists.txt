# The parser in syntax/ reads the command table, whose rows name functions of the interpreter, which calls the parser.
# So they are one library.
orrery_library(console
  SOURCES
    client_submission.cc etcdctl_plan.cc
    conditional_faults.cc interpret_client.cc interpreter.cc lab_questions.cc
    live_branch.cc member_references.cc panic_cause.cc password_hashing.cc
    expected_output_comparison.cc completion_names.cc lab_task.cc last_request.cc run_goal.cc step_printer.cc
    release_options.cc replay_searches.cc state_exploration.cc step_and_time_layouts.cc
    timeline_positions.cc invariant_monitor.cc violation_log.cc commands/client.cc commands/client_keys.cc
    commands/client_programs.cc commands/client_services.cc commands/client_watches.cc commands/conditional_faults.cc
    commands/campaign.cc commands/faults.cc commands/inspection.cc commands/invariants.cc commands/lab.cc commands/messages.cc
    commands/name_lookup.cc commands/run_to_point.cc commands/search.cc commands/session.cc commands/stepping.cc commands/table.cc
    commands/compaction.cc commands/debugger.cc commands/time_travel.cc commands/workload.cc debugger/breakpoints.cc
    debugger/breakpoint_set.cc debugger/history_scan.cc debugger/marks.cc debugger/notable_steps.cc
    debugger/pins.cc show/server_log.cc debugger/step_search.cc
    runs/debugger_setup.cc runs/hidden_passwords.cc runs/run_in_html.cc runs/incremental_save.cc
    runs/run_file.cc runs/run_settings.cc runs/run_writer.cc runs/saved_run.cc
    runs/saved_run_reader.cc show/describe.cc show/show.cc show/show_log.cc show/show_records.cc
    show/show_story.cc show/watch_expressions.cc show/world_terms.cc
    commands/source.cc debugger/counterexample_run.cc
    commands/lasting_faults.cc bit_flip_targets.cc commands/request_tracing.cc show/show_trace.cc
    debugger/exercise_source.cc runs/function_replay.cc debugger/program_assignments.cc debugger/program_links.cc
    show/program_log.cc debugger/program_source.cc show/program_tracer.cc show/show_program.cc
    hidden_rule.cc commands/server_flag_rows.cc commands/snapshot_restore.cc show/service_terms.cc play_lines.cc
    commands/why.cc commands/reconcile.cc debugger/condition_parts.cc debugger/question_reading.cc
    runs/edited_replay.cc runs/schedule_follower.cc program_progress.cc runs/recovery_check.cc show/unmet_goals.cc
    syntax/command_table.cc syntax/command_text.cc syntax/completion.cc syntax/help.cc syntax/matcher.cc
    syntax/old_spellings.cc syntax/parser.cc syntax/script.cc syntax/txn_text.cc syntax/unicode_lookalikes.cc
    shell/shell_command_translation.cc shell/shell_operators.cc shell/shell_text.cc syntax/as_etcdctl.cc
    show/show_storage.cc
    debugger/line_session.cc commands/line_stepping.cc commands/scenario.cc fault_endings.cc step_events.cc
    branch_place.cc debugged_run.cc run_stepper.cc script_cursor.cc fault_layers.cc fault_table.cc
    shell/command_input.cc shell/etcd_line.cc shell/grep_pattern.cc shell/password_prompt.cc shell/paste.cc
    shell/pasted_output.cc shell/pipe_filters.cc shell/restore_flags.cc shell/shell.cc shell/shell_expansion.cc
    shell/shell_input.cc shell/shell_pipeline.cc shell/shell_prompt.cc shell/shell_substitution.cc
    shell/transcript_reader.cc
    syntax/forbidden_commands.cc
    show/etcd_assertions.cc show/known_messages.cc show/history_terms.cc syntax/misplaced_flags.cc syntax/earlier_meaning.cc
  USES base proto disk wal backend auth mvcc watch datadir external_node sim invariants narration trace why question explain result language etcdctl client rule_catalog plain_code
    code_outline flow debugger)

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
