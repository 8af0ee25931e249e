find_package(CLI11 REQUIRED)
orrery_library(cli
  SOURCES
    console.cc cluster_monitor.cc cluster_monitor_poll.cc play.cc repl.cc replay.cc serve.cc storage_commands.cc crash_sweep_command.cc script_terminal_io.cc
    cluster_monitor_premises.cc unoptimized_notice.cc json/json_output.cc replay_checks.cc
    left_runs.cc trust.cc bugs/bugs.cc bugs/rules.cc bugs/symptoms.cc course/faq_command.cc course/classroom.cc course/grade.cc course/grade_class.cc
    course/grade_code.cc course/lab.cc course/lab_tools.cc course/parallel_grading.cc course/raft_submission.cc course/submission_grader.cc
    course/class_outputs.cc course/grade_course.cc course/lab_list.cc course/own_record.cc course/terminal_lesson.cc course/lab_evidence.cc course/programming_task.cc
    course/submission_file.cc
    files/check_history.cc files/export.cc files/join_recordings.cc files/open_data_dirs.cc files/share_as_html.cc fuzz/external_client_run.cc
    fuzz/fuzz.cc fuzz/fuzz_client.cc fuzz/merge_fuzz_reports.cc fuzz/fuzz_seed.cc fuzz/fuzz_script.cc
    fuzz/fuzz_premises.cc fuzz/go_raft_campaign.cc fuzz/coverage_report.cc fuzz/find_groups.cc fuzz/seed_batch.cc
    course/python_choice.cc mirror/client_program_replay.cc mirror/compare_with_etcd.cc
    control/control_script.cc control/control_server.cc
  USES base raft_script sim datadir console terminal scenario outcomes platform node_runner fuzz course net net_server net_live
    net_client etcd exporter importer mirror function_grader raft_grader gradebook authoring)
# As an object of its own, it is all that ORRERY_FAST recompiles here.
set_source_files_properties(unoptimized_notice.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON
  COMPILE_DEFINITIONS ORRERY_IS_FAST=$<BOOL:${ORRERY_FAST}>)

orrery_library(cli_confirm SOURCES confirm/confirm.cc USES base anonymize platform net_client bug_catalog confirm course)

orrery_library(cli_own_raft
  SOURCES own_raft/debug.cc own_raft/debuggers.cc own_raft/handler_line.cc own_raft/recorded_events.cc own_raft/rerun.cc
  USES base sim console platform node_runner course raft_grader cli)
foreach(script under_pdb.py under_gdb.py under_delve.star under_node.cjs)
  string(REGEX REPLACE "under_([a-z]+).*" "\\1_script" variable ${script})
  file(READ own_raft/${script} ${variable})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS own_raft/${script})
endforeach()
configure_file(own_raft/debugger_scripts.h.in ${PROJECT_BINARY_DIR}/generated/debugger_scripts.h @ONLY)
target_include_directories(orrery_cli_own_raft PRIVATE ${PROJECT_BINARY_DIR}/generated)

add_executable(orrery
  arguments/main.cc arguments/help_format.cc
  arguments/lab_arguments.cc arguments/storage_arguments.cc arguments/serve_arguments.cc
  arguments/own_raft_arguments.cc)
orrery_unity(orrery)
target_link_libraries(orrery PRIVATE orrery_warnings orrery_cli orrery_cli_confirm orrery_cli_own_raft CLI11::CLI11)
orrery_link_add_ons(orrery)
orrery_hot_first(orrery)
orrery_precompiled(orrery)
