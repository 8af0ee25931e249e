find_package(CLI11 REQUIRED)
orrery_library(cli
  SOURCES
    console.cc conversation.cc monitor.cc monitor_round.cc play.cc replay.cc scenes.cc serve.cc storage.cc sweep.cc
    course/apart.cc course/ask.cc course/classroom.cc course/grade.cc course/grade_class.cc
    course/grade_code.cc course/hand_in.cc course/lab.cc course/lab_tools.cc
    files/check_history.cc files/export.cc files/join.cc files/open.cc files/share.cc
    mirror/mirror_cluster.cc mirror/mirror_kinds.cc mirror/mirror_programs.cc mirror/mirror_script.cc
    museum/quirks.cc museum/symptoms.cc
    search/client_hunt.cc search/client_trial.cc search/hunt.cc search/hunt_merge.cc search/seed.cc
  USES base raft sim datadir console host programs hunt lab door door_net door_client etcd)

add_executable(orrery program/main.cc program/lab_arguments.cc program/storage_arguments.cc program/serve_arguments.cc)
orrery_unity(orrery)
orrery_hot_first(orrery)
target_link_libraries(orrery PRIVATE orrery_warnings orrery_cli CLI11::CLI11)
