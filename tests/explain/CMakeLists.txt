orrery_test(explain SOURCES known_remedies_test.cc remedies_test.cc
  counterfactual_test.cc museum_test.cc own_raft_test.cc plain_names_test.cc why_job_test.cc USES explain console)
