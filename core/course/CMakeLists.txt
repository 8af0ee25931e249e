orrery_library(course
  SOURCES
    crash_sweep.cc faq.cc file_session.cc grade.cc lab_catalog.cc lab_progress.cc lab_record.cc lab_record_format.cc
    faulty_line.cc lab_editions.cc lab_parts.cc authoring/text_checks.cc scoring/answer_form.cc
    lab_review.cc program_gate.cc record_integrity.cc script_files.cc
    script_output_format.cc script_player.cc shared_page.cc student_invariants.cc student_variant.cc task_limits.cc
    tracks.cc gradebook/class_report.cc gradebook/course_gradebook.cc
    authoring/check_lab.cc authoring/mistake_checks.cc authoring/new_lab.cc authoring/starter_package.cc
    authoring/zip_writer.cc function_grader/catch_up_checks.cc function_grader/checker.cc
    function_grader/checker_main.cc function_grader/commit_checks.cc function_grader/compaction_checks.cc
    function_grader/compiler.cc function_grader/toolchain.cc function_grader/failure_replay.cc function_grader/log_repair_checks.cc
    function_grader/raft_fixture.cc function_grader/range_search_checks.cc function_grader/submission.cc
    function_grader/task.cc function_grader/unmodified_starter.cc function_grader/verdict.cc
    function_grader/vote_checks.cc gradebook/class_table.cc gradebook/feedback.cc gradebook/gradebook.cc
    authoring/github_workflow.cc gradebook/folder_layout.cc gradebook/reference_solution.cc gradebook/test_reports.cc
    gradebook/lms_file_names.cc gradebook/plagiarism.cc gradebook/submissions.cc raft_grader/crash_sweeps.cc
    raft_grader/delayed_messages.cc raft_grader/election_scenarios.cc raft_grader/recovery_scenarios.cc
    raft_grader/replication_scenarios.cc raft_grader/scenario_steps.cc raft_grader/snapshot_scenarios.cc
    raft_grader/store_scenarios.cc raft_grader/timing.cc
    raft_grader/determinism_check.cc raft_grader/fuzz_runs.cc raft_grader/grade.cc
    raft_grader/first_fault.cc raft_grader/grade_processes.cc raft_grader/scoresheet.cc
    raft_grader/safety_monitor.cc raft_grader/scenario.cc raft_grader/shrink.cc raft_grader/stages.cc
    raft_grader/test_cluster.cc raft_grader/traffic_budget.cc scoring/failure_text.cc scoring/goal_text.cc question_scores.cc
    lab_completion.cc task_starts.cc
  USES datadir server console sim invariants narration platform node_runner fuzz exporter importer anonymize bug_catalog)
