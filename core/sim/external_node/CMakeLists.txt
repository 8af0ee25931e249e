orrery_library(external_node
  SOURCES
    client_calls.cc dispatch.cc event_encoding.cc event_summary.cc node.cc reply_parser.cc reported_state.cc
  USES base proto raft disk server)
