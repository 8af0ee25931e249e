orrery_library(robustness
  SOURCES
    client_files.cc linearization.cc merged_log.cc model_adapter.cc recorded_history.cc report_check.cc
    report_text.cc report_timeline.cc unknown_outcomes.cc watch_guarantees.cc
  USES diagnose model)
