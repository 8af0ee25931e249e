orrery_test(course SOURCES authoring/author_test.cc authoring/starter_test.cc course_test.cc ../../debugger/anonymize/anonymize_test.cc every_feature_test.cc ../real_etcd/importer/importer_test.cc lab_test.cc
  gradebook/gradebook_test.cc scoring_test.cc questions_test.cc revealed_test.cc ../session/session_test.cc ../session/shared_page_test.cc sweep_test.cc
  ../real_etcd/robustness/report_test.cc lab_text_test.cc missing_rule_test.cc tracks_test.cc gradebook/class_report_test.cc
  lab_goals_test.cc teaching_test.cc raft_grader/traffic_budget_test.cc trials_test.cc goal_text_test.cc
  student_function_test.cc goal_facts_test.cc ../session/source_text_test.cc lab_rules_test.cc gradebook/roster_test.cc
  authoring/lazy_attempts_test.cc dead_end_test.cc
  USES anonymize course function_grader raft_grader gradebook authoring)
orrery_test(lab_record SOURCES record_combining_test.cc record_spelling_test.cc record_test.cc old_records_test.cc grade_test.cc USES course authoring)
orrery_test(bug_catalog SOURCES bug_catalog/bug_page.cc bug_catalog/bug_pages_test.cc
  bug_catalog/museum_test.cc bug_catalog/search_test.cc bug_catalog/symptoms_test.cc
  bug_catalog/log_messages_test.cc
  USES bug_catalog course why plain_code)
orrery_test(raft_grader SOURCES raft_grader/raft_grader_test.cc USES raft_grader)

# The judge of lab 11 starts real clients: the mended agent misses nothing, and one with a gap loses a point for it.
set(judge ${CMAKE_COMMAND} -E env ORRERY=$<TARGET_FILE:orrery> ${ORRERY_TEST_PYTHON} ${CMAKE_SOURCE_DIR}/labs/11-agent/judge)
orrery_check(lab_agent_mended ${judge} ${CMAKE_SOURCE_DIR}/labs/11-agent/key/agent.py PROPERTIES TIMEOUT 200)
orrery_check(lab_agent_with_a_gap ${judge} ${CMAKE_SOURCE_DIR}/labs/11-agent/key/wrong/no_revision.py
  PROPERTIES TIMEOUT 200 PASS_REGULAR_EXPRESSION "4 of 5 points")
# Members of students' own: what is handed out elects a leader, the key loses nothing, a typical mistake its rule, and
# who does nothing has nothing, and what a later lab asks for costs nothing before.
# lab_program_test(NAME SCRIPT ARGUMENT...)
function(lab_program_test name script)
  orrery_check(${name} ${ORRERY_TEST_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/programs/${script} $<TARGET_FILE:orrery> ${ARGN}
    PROPERTIES TIMEOUT 600)
endfunction()
lab_program_test(lab_ladder ladder.py 22-single)
lab_program_test(lab_idle_programs idle.py 21)
lab_program_test(lab_programs_not_yet not_yet.py 22)
lab_program_test(lab_starter_points starter_points.py 21)
lab_program_test(lab_independent_program independent.py "forward beat=15")
lab_program_test(teaching_examples teaching_examples.py Quick)
# The same for more labs, languages and programs.
lab_program_test(lab_hand_outs hand_outs.py)
lab_program_test(lab_ladder_sweep ladder.py key 23-vote 23-saved 24-order-by-any-log 24-order-by-length)
lab_program_test(lab_idle_programs_sweep idle.py 23)
lab_program_test(lab_programs_not_yet_sweep not_yet.py 25)
lab_program_test(lab_starter_points_sweep starter_points.py)
lab_program_test(lab_independent_programs_sweep independent.py)
lab_program_test(teaching_examples_sweep teaching_examples.py Slow)
set_tests_properties(teaching_examples_sweep lab_hand_outs lab_ladder_sweep lab_idle_programs_sweep lab_programs_not_yet_sweep
  lab_starter_points_sweep lab_independent_programs_sweep PROPERTIES LABELS sweep DISABLED $<NOT:$<BOOL:${ORRERY_SWEEPS}>>)
set_tests_properties(lab_ladder PROPERTIES LABELS short)
set_tests_properties(lab_independent_programs_sweep PROPERTIES TIMEOUT 3600)
# It takes two minutes in a release build, and several times as long in a debug build.
set_tests_properties(teaching_examples PROPERTIES TIMEOUT 3000)
