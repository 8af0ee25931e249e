orrery_library(function_grader
  SOURCES
    catch_up_checks.cc checker.cc checker_main.cc commit_checks.cc compaction_checks.cc compiler.cc toolchain.cc
    log_repair_checks.cc raft_fixture.cc range_search_checks.cc submission.cc task.cc unmodified_starter.cc verdict.cc
    countdown_checks.cc permission_checks.cc restore_checks.cc save_index_checks.cc vote_checks.cc exercise_source.cc
    earlier_form.cc
    memory_errors.cc saved_failure.cc bridge/raft_bridges.cc bridge/runner.cc bridge/service_bridges.cc bridge/store_bridges.cc
    bridge/checker_process.cc bridge/line_recorder.cc bridge/recording_wire.cc bridge/serve_calls.cc
  USES base raft mvcc watch lease auth server sim invariants narration why console fuzz platform course)

# A debugger reaches a student's function through the linker's --wrap, for the symbols that bridge/hooks.cc spells out.
include(CheckCXXSymbolExists)
include(CheckLinkerFlag)
check_cxx_symbol_exists(__GLIBCXX__ version ORRERY_HAS_LIBSTDCXX)
check_linker_flag(CXX LINKER:--wrap=orrery ORRERY_LINKER_WRAPS)
if(CMAKE_SYSTEM_NAME STREQUAL Linux AND CMAKE_SIZEOF_VOID_P EQUAL 8 AND ORRERY_HAS_LIBSTDCXX AND ORRERY_LINKER_WRAPS)
  file(READ bridge/hooks.cc hooks)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS bridge/hooks.cc)
  string(REGEX REPLACE "\"\n +\"" "" hooks "${hooks}")
  string(REGEX MATCHALL "_ZN[A-Za-z0-9_]+" symbols "${hooks}")
  foreach(symbol IN LISTS symbols)
    # GNU ld reads this archive before the core's, and would not come back to it for the hooks.
    target_link_options(orrery_function_grader INTERFACE LINKER:--wrap=${symbol},--undefined=__wrap_${symbol})
  endforeach()
  target_sources(orrery_function_grader PRIVATE bridge/hooks.cc)
  set_source_files_properties(bridge/hooks.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  target_compile_definitions(orrery_function_grader PRIVATE ORRERY_REDIRECTS_CALLS)
else()
  message(STATUS "The debugger will not run students' C++ functions: that needs 64-bit Linux, libstdc++ and ld --wrap")
endif()

orrery_add_on(function_grader EXTENDS gui SOURCES add_on/function_grader_add_on.cc USES function_grader)
