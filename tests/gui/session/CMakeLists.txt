# The controller that both front ends share, tested without either.
orrery_test(controller
  SOURCES change_steps_test.cc attempt_test.cc armed_crash_test.cc play_pace_test.cc
          lab_points_test.cc notable_steps_test.cc open_runs_test.cc random_actions_test.cc saving_test.cc
          explainer_test.cc marks_test.cc headline_test.cc one_moment_test.cc program_failure_test.cc
          read_once_test.cc scenario_panels_test.cc side_by_side_test.cc
          evidence_test.cc named_items_test.cc sentence_check.cc stale_marks_test.cc step_plan_test.cc work_in_views_test.cc
          drawn_numbers_test.cc
  USES session raft_grader)
orrery_test(same_record SOURCES same_record_test.cc USES session STARTS_PROGRAMS)
orrery_test(legibility SOURCES legibility_test.cc sentence_check.cc USES session)
orrery_test(steady_views SOURCES steady_views_test.cc sentence_check.cc USES session)
