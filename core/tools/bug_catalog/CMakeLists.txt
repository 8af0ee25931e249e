orrery_library(bug_catalog
  SOURCES
    museum_page.cc museum_scripts.cc symptoms.cc
  USES compat platform)
