orrery_library(narration
  SOURCES
    branch_summary.cc durable_entries.cc message_summary.cc naming.cc narration.cc recent_sentences.cc step_context.cc
    step_granularity.cc sentences/background_work.cc sentences/clients.cc sentences/elections.cc
    sentences/external_nodes.cc sentences/links.cc sentences/log.cc sentences/log_lanes.cc
    sentences/message_arrivals.cc sentences/store.cc sentences/user_actions.cc sentences/watches.cc
    why/causal_chain.cc why/causal_chain_clients.cc why/causal_chain_external_nodes.cc why/causal_chain_lanes.cc
    why/direct_cause.cc why/error_explanations.cc why/obstacles.cc why/why.cc
  USES base proto raft datadir server client sim invariants)
