orrery_library(diagnose
  SOURCES
    agreement_groups.cc diagnosis.cc directory_scan.cc divergence_report.cc identity_check.cc key_differences.cc
    differing_key_scan.cc log_entry_key_changes.cc log_comparison.cc record_differences.cc repair_advice.cc
    zombie_members.cc directory_damage.cc forecast.cc member_list.cc misplaced_files.cc rebuild_source.cc
    repair_steps.cc start_check.cc headline.cc log_replay.cc swapped_volumes.cc trial_start.cc dropped_data.cc
    repair_trial.cc store_repair.cc stray_folders.cc trial_cluster.cc
  USES datadir compat server)
