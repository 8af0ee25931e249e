orrery_library(bug_catalog
  SOURCES
    log_clues.cc museum_page.cc museum_scripts.cc symptoms.cc
  USES compat language platform)
