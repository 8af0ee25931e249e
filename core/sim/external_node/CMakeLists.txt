orrery_library(external_node
  SOURCES
    client_calls.cc crash_cause.cc determinism_check.cc dispatch.cc event_encoding.cc event_summary.cc go_raft.cc
    go_raft_reports.cc line_numbers.cc lost_calls.cc node.cc reply_parser.cc reported_state.cc value_text.cc
  USES base proto raft disk server)

file(READ python_tracer.py tracer)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS python_tracer.py)
file(CONFIGURE OUTPUT python_tracer.cc @ONLY CONTENT [[
#include "sim/external_node/python_tracer.h"

std::string_view orrery::external_node::python_tracer() {
  return R"embedded(@tracer@)embedded";
}
]])
target_sources(orrery_external_node PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/python_tracer.cc)
set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/python_tracer.cc
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
