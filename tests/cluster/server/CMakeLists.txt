orrery_test(server
  SOURCES alarm_test.cc apply_test.cc auth_test.cc bootstrap_test.cc errors_test.cc frames_test.cc handler_test.cc
          http2_test.cc interleaving_test.cc lease_test.cc membership_test.cc v2_watch_test.cc
          held_read_test.cc worked_examples_test.cc plan_test.cc ../compat/bug_switches_test.cc
          monitor_test.cc raft_lane_test.cc read_test.cc reset_test.cc rules_test.cc rights_test.cc snapshot_test.cc settings_test.cc
          stop_reason_test.cc rare_transitions_test.cc
  USES sim)
