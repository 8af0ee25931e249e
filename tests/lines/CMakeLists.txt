# check.py needs this program from a build with probes, and from one without them that has gcov's counters.
orrery_program(line_driver EXCLUDE_FROM_ALL line_driver.cc ../sim/log_model.cc ../sim/random_clients.cc ../sim/random_end.cc
  ../sim/random_run.cc USES sim invariants model LINKS GTest::gmock)
set_source_files_properties(line_driver.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
orrery_unity(line_driver)
if(CMAKE_CXX_FLAGS MATCHES "--coverage")
  target_compile_definitions(line_driver PRIVATE ORRERY_HAS_GCOV)
else()
  target_link_libraries(line_driver PRIVATE orrery_code_outline orrery_console)
endif()
