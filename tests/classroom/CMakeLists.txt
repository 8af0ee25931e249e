# The class in browsers: in Python, as the server itself. What is missing is said, and the test left out.
foreach(test parts living members classroom earlier_release)
  add_test(NAME classroom_${test} COMMAND ${ORRERY_TEST_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/${test}_test.py)
  set_tests_properties(classroom_${test} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS classroom)
endforeach()
add_test(NAME classroom_graded COMMAND ${ORRERY_TEST_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/graded_test.py)
set_tests_properties(classroom_graded PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS classroom
  ENVIRONMENT ORRERY=$<TARGET_FILE:orrery>)
