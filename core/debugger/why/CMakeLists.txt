orrery_library(why
  SOURCES
    answer_chart.cc answer_format.cc answer_json.cc answer_notes.cc answer_parts.cc ask_why.cc chart_text.cc
    counterfactual.cc fact_choice.cc fact_evidence.cc fault_comparison.cc fault_verdicts.cc flaw_search.cc
    function_failure.cc handler_facts.cc handler_history.cc handler_rules_clients.cc handler_rules_elections.cc
    handler_rules_log.cc markdown.cc member_roles.cc other_run.cc program_failure.cc remedy_search.cc remedy_trial.cc
    state_difference.cc state_names.cc step_link.cc violation_facts.cc why_job.cc
  USES base proto raft external_node mvcc compat server client sim invariants narration trace result flow question replay)
