orrery_library(bug_catalog
  SOURCES
    museum_page.cc symptoms.cc
  USES compat platform)
