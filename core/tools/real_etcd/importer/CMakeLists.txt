orrery_library(importer
  SOURCES
    find_data_dirs.cc import_cluster.cc import_report.cc run_to_script.cc
  USES diagnose robustness console platform)
