orrery_library(why
  SOURCES
    answer_chain.cc answer_format.cc ask_why.cc counterfactual.cc fault_comparison.cc fault_verdicts.cc flaw_search.cc
    function_failure.cc handler_history.cc handler_rules_clients.cc handler_rules_elections.cc handler_rules_log.cc
    answer_json.cc fact_choice.cc other_run.cc
    link_evidence.cc markdown.cc program_failure.cc remedy_search.cc remedy_trial.cc
    short_answer.cc state_difference.cc state_names.cc step_link.cc visible_effect.cc why_job.cc
  USES base proto raft external_node mvcc compat server client sim invariants narration trace result flow step_why question replay)
