orrery_library(explain
  SOURCES
    answer_chain.cc answer_format.cc markdown.cc ask_why.cc changed_replay.cc checked_world.cc client_difference.cc
    counterfactual.cc flaw_search.cc intervention.cc recovery.cc replay_source.cc state_difference.cc step_link.cc
    link_evidence.cc short_answer.cc state_names.cc trials.cc trigger_search.cc visible_effect.cc why_job.cc
    flag_spelling.cc remedy_requests.cc remedy_search.cc remedy_table.cc remedy_trial.cc side_effects.cc symptoms.cc
    handler_history.cc handler_rules_clients.cc handler_rules_elections.cc handler_rules_log.cc program_failure.cc
    function_failure.cc open_reads.cc fault_comparison.cc fault_verdicts.cc result_check.cc
    changed_replay_lines.cc request_events.cc run_events.cc scenario_edit.cc story.cc
  USES base proto raft external_node mvcc compat server client sim invariants narration trace why result question)
