orrery_library(flow
  SOURCES backlogs.cc cargo.cc causes.cc flow_text.cc goroutines.cc queues.cc run_flow.cc step_flow.cc trail.cc
  USES base proto raft mvcc watch server client sim narration trace)
