orrery_library(result
  SOURCES call_index.cc client_harm.cc client_result.cc result_comparison.cc run_witness.cc
  USES base proto server client sim invariants narration trace)
