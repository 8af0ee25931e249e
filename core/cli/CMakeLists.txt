find_package(CLI11 REQUIRED)
orrery_library(cli
  SOURCES
    console.cc monitor.cc monitor_round.cc play.cc repl.cc replay.cc serve.cc storage.cc sweep.cc terminal_output.cc
    bugs/bugs.cc bugs/symptoms.cc course/ask.cc course/classroom.cc course/grade.cc course/grade_class.cc
    course/grade_code.cc course/lab.cc course/lab_tools.cc course/parallel_grading.cc course/raft_submission.cc
    files/check_history.cc files/export.cc files/join.cc files/open.cc files/share.cc fuzz/client_trial.cc
    fuzz/fuzz.cc fuzz/fuzz_client.cc fuzz/fuzz_merge.cc fuzz/fuzz_seed.cc mirror/mirror_cluster.cc
    mirror/mirror_kinds.cc mirror/mirror_programs.cc mirror/mirror_script.cc
  USES base raft_script sim datadir console platform node_runner fuzz course net net_server net_client etcd)

add_executable(orrery
  arguments/main.cc arguments/help_format.cc
  arguments/lab_arguments.cc arguments/storage_arguments.cc arguments/serve_arguments.cc)
orrery_unity(orrery)
target_link_libraries(orrery PRIVATE orrery_warnings orrery_cli CLI11::CLI11)
orrery_hot_first(orrery)
orrery_precompiled(orrery)
