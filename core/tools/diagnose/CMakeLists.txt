orrery_library(diagnose
  SOURCES
    agreement_groups.cc diagnosis.cc directory_scan.cc divergence_report.cc identity_check.cc key_differences.cc
    key_states.cc log_changes.cc log_comparison.cc repair_advice.cc
  USES datadir)
