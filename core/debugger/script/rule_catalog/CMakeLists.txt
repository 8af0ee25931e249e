# The counterexamples and the rules' source lines are compiled in, so that they need no files at run time.
file(GLOB counterexamples CONFIGURE_DEPENDS counterexamples/*.crank)
file(GLOB_RECURSE rule_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/core/cluster/*.cc)
set(embedded ${CMAKE_CURRENT_BINARY_DIR}/embedded_rules.cc)
add_custom_command(OUTPUT ${embedded}
  COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DTO=${embedded} -P ${CMAKE_CURRENT_SOURCE_DIR}/embed_rules.cmake
  DEPENDS ${counterexamples} ${rule_sources} embed_rules.cmake VERBATIM)

orrery_library(rule_catalog
  SOURCES
    ${embedded} rule_catalog.cc rules_page.cc
  USES base compat)
set_source_files_properties(${embedded} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
orrery_generate_early(orrery_rule_catalog ${embedded})
