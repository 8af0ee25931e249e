orrery_test(trace
  SOURCES error_causes_test.cc event_index_test.cc id_names_test.cc random_traces_test.cc request_trace_test.cc
          ../narration/wild.cc
  USES trace question console fuzz)
