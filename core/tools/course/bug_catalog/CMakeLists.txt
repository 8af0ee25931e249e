orrery_library(bug_catalog
  SOURCES
    catalog.cc confirmations.cc descriptions.cc log_clues.cc museum_page.cc museum_scripts.cc search.cc
    story_files.cc symptoms.cc log_messages.cc
  USES compat language platform)
