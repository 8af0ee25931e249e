orrery_library(authoring
  SOURCES
    text_checks.cc check_lab.cc mistake_checks.cc new_lab.cc starter_package.cc zip_writer.cc github_workflow.cc
    outcome_checks.cc shortcut_search.cc exercise_checks.cc side_effect_search.cc
    lazy_attempts.cc single_faults.cc
  USES base narration console outcomes platform course function_grader raft_grader)
