orrery_test(explain SOURCES known_remedies_test.cc late_and_refused_test.cc remedies_test.cc
  ../replay/counterfactual_test.cc museum_test.cc own_raft_test.cc plain_names_test.cc why_job_test.cc USES why console)
orrery_check(explain_true_facts ${CMAKE_CURRENT_SOURCE_DIR}/truth/check.py $<TARGET_FILE:orrery> --first 7 --runs 2 --staged 40)
orrery_check(explain_worded_questions ${CMAKE_CURRENT_SOURCE_DIR}/worded_questions.py $<TARGET_FILE:orrery>
  ${CMAKE_CURRENT_SOURCE_DIR}/worded_questions.txt)
orrery_check(explain_subjects ${CMAKE_CURRENT_SOURCE_DIR}/subject_test.py $<TARGET_FILE:orrery>)
orrery_check(explain_two_runs ${CMAKE_CURRENT_SOURCE_DIR}/two_runs_test.py $<TARGET_FILE:orrery> --count 18)
orrery_check(explain_experiments ${CMAKE_CURRENT_SOURCE_DIR}/experiments_test.py $<TARGET_FILE:orrery> --count 6)
orrery_check(explain_margins ${CMAKE_CURRENT_SOURCE_DIR}/margins_test.py $<TARGET_FILE:orrery> --count 6)
orrery_check(explain_answers ${CMAKE_CURRENT_SOURCE_DIR}/answers_test.py $<TARGET_FILE:orrery>)
# Seed 5 has three puts in one batch.
orrery_check(explain_band_oracle ${CMAKE_CURRENT_SOURCE_DIR}/truth/band_oracle.py $<TARGET_FILE:orrery> --first 3 --runs 3)
set_tests_properties(explain_true_facts explain_band_oracle explain_experiments
  PROPERTIES ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)
