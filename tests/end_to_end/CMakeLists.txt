# These tests compile nothing, so they are how the short run of tests/run reaches the upper layers.
set(programs ORRERY=$<TARGET_FILE:orrery>)
set(suites terminal typed_text pasted_text line_meaning etcd_behavior timed_faults searches teaching manual)
if(ORRERY_GUI)
  list(APPEND programs ORRERY_GUI=$<TARGET_FILE:orrery-gui>)
  list(APPEND suites window)
endif()
foreach(suite IN LISTS suites)
  orrery_check(EndToEnd.${suite} ${ORRERY_TEST_PYTHON} -B -m pytest -q -p no:cacheprovider ${CMAKE_CURRENT_SOURCE_DIR}/${suite}_test.py
    PROPERTIES LABELS end_to_end ENVIRONMENT "${programs}" COST 60)
  if(suite MATCHES "terminal|window|typed_text")
    set_property(TEST EndToEnd.${suite} APPEND PROPERTY LABELS short)
  endif()
endforeach()
