orrery_test(course SOURCES authoring/author_test.cc course_test.cc ../host/anonymize/anonymize_test.cc every_feature_test.cc ../host/importer/importer_test.cc grade_test.cc lab_test.cc
  gradebook/gradebook_test.cc scoring_test.cc questions_test.cc record_test.cc revealed_test.cc session_test.cc shared_page_test.cc sweep_test.cc
  ../analysis/robustness/report_test.cc lab_text_test.cc missing_rule_test.cc tracks_test.cc gradebook/class_report_test.cc
  lab_goals_test.cc old_records_test.cc teaching_test.cc raft_grader/traffic_budget_test.cc trials_test.cc goal_text_test.cc
  USES anonymize course function_grader raft_grader gradebook authoring)
orrery_test(bug_catalog SOURCES ../host/bug_catalog/bug_page.cc ../host/bug_catalog/bug_pages_test.cc
  ../host/bug_catalog/museum_test.cc ../host/bug_catalog/search_test.cc ../host/bug_catalog/symptoms_test.cc
  USES bug_catalog course)
orrery_test(raft_grader SOURCES raft_grader/raft_grader_test.cc USES raft_grader)

# The judge of lab 11 starts real clients: the mended agent misses nothing, and one with a gap loses a point for it.
if(ORRERY_PYTHON3)
  set(judge ${CMAKE_COMMAND} -E env ORRERY=$<TARGET_FILE:orrery> ${ORRERY_PYTHON3} ${CMAKE_SOURCE_DIR}/labs/11-agent/judge)
  add_test(NAME lab_agent_mended COMMAND ${judge} ${CMAKE_SOURCE_DIR}/labs/11-agent/key/agent.py)
  add_test(NAME lab_agent_with_a_gap COMMAND ${judge} ${CMAKE_SOURCE_DIR}/labs/11-agent/key/wrong/no_revision.py)
  # Members of students' own: what is handed out elects a leader, the key loses nothing, a typical mistake its rule, and
  # who does nothing has nothing, and what a later lab asks for costs nothing before.
  set(programs ${CMAKE_CURRENT_SOURCE_DIR}/programs)
  add_test(NAME lab_hand_outs COMMAND ${ORRERY_PYTHON3} ${programs}/hand_outs.py $<TARGET_FILE:orrery>)
  add_test(NAME lab_ladder COMMAND ${ORRERY_PYTHON3} ${programs}/ladder.py $<TARGET_FILE:orrery> key 22-single 23-vote 23-saved)
  add_test(NAME lab_idle_programs COMMAND ${ORRERY_PYTHON3} ${programs}/idle.py $<TARGET_FILE:orrery> 21 23)
  add_test(NAME lab_programs_not_yet COMMAND ${ORRERY_PYTHON3} ${programs}/not_yet.py $<TARGET_FILE:orrery> 22 25)
  add_test(NAME lab_starter_points COMMAND ${ORRERY_PYTHON3} ${programs}/starter_points.py $<TARGET_FILE:orrery>)
  add_test(NAME lab_independent_programs COMMAND ${ORRERY_PYTHON3} ${programs}/independent.py $<TARGET_FILE:orrery>)
  set_tests_properties(lab_independent_programs PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 3600)
  set_tests_properties(lab_starter_points PROPERTIES TIMEOUT 600)
  set_tests_properties(lab_hand_outs lab_ladder lab_idle_programs lab_programs_not_yet PROPERTIES TIMEOUT 600)
  set_tests_properties(lab_agent_mended lab_agent_with_a_gap PROPERTIES TIMEOUT 200)
  set_tests_properties(lab_agent_with_a_gap PROPERTIES PASS_REGULAR_EXPRESSION "4 of 5 points")
endif()
