orrery_library(importer
  SOURCES
    find_data_dirs.cc import_cluster.cc import_report.cc
  USES diagnose robustness console platform)
orrery_add_on(importer EXTENDS file_session SOURCES importer_add_on.cc USES importer file_session)
