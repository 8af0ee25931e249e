orrery_test(fuzzer SOURCES swarm_features_test.cc fuzzer_test.cc script_test.cc scenario_player_test.cc
  scenario_shrink_test.cc ../outcomes/goal_reading_test.cc USES fuzz outcomes)
