# These tests compile nothing, so they are how the short run of tests/run reaches the upper layers.
set(programs ORRERY=$<TARGET_FILE:orrery>)
set(suites terminal)
if(ORRERY_GUI)
  list(APPEND programs ORRERY_GUI=$<TARGET_FILE:orrery-gui>)
  list(APPEND suites window)
endif()
foreach(suite IN LISTS suites)
  add_test(NAME EndToEnd.${suite}
    COMMAND ${ORRERY_TEST_PYTHON} -B -m pytest -q -p no:cacheprovider ${CMAKE_CURRENT_SOURCE_DIR}/${suite}_test.py)
  set_tests_properties(EndToEnd.${suite} PROPERTIES LABELS "short;end_to_end" ENVIRONMENT "${programs}" COST 60)
endforeach()
