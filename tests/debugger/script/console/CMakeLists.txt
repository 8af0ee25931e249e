orrery_test(console
  SOURCES
    commands_test.cc conditions_test.cc debugger_test.cc expected_output_comparison_test.cc workload_test.cc reconcile_test.cc
    interpreter_test.cc join_runs_test.cc lab_commands_test.cc like_etcd_test.cc passages_test.cc password_prompt_test.cc
    run_file_test.cc saved_run_test.cc search_test.cc secrets_test.cc settle_test.cc show_test.cc
    term_mistakes_test.cc line_debugger_test.cc ../../code_outline/outline_test.cc line_variables_test.cc
    history_terms_test.cc
  USES console terminal)
