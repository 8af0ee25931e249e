orrery_library(step_why
  SOURCES
    blocking_faults.cc causal_chain.cc causal_chain_clients.cc causal_chain_external_nodes.cc causal_chain_lanes.cc
    deciding_fact.cc direct_cause.cc panic_explanations.cc why.cc
  USES base proto raft server client sim narration trace)
