# The lab player. The graders, the gradebook and the authoring tools are libraries of their own, above it.
orrery_library(course
  SOURCES
    crash_sweep.cc faq.cc grade.cc lab_catalog.cc lab_progress.cc lab_record.cc lab_record_format.cc record_file.cc
    faulty_line.cc lab_editions.cc lab_parts.cc scoring/answer_form.cc lab_review.cc
    record_integrity.cc script_output_format.cc student_invariants.cc
    task_limits.cc tracks.cc failure_replay.cc scoring/failure_text.cc scoring/goal_text.cc
    question_scores.cc lab_completion.cc task_starts.cc open_goal.cc
    scoring/goal_facts.cc dead_end.cc fair_play.cc lab_heading.cc
    withheld_points.cc record_combining.cc
    lesson/attempt_recorder.cc lesson/lesson.cc lesson/lesson_questions.cc lesson/lesson_task.cc
  USES file_session bug_catalog)
