# The class in browsers: in Python, as the server itself. What is missing is said, and the test left out.
foreach(test parts living members classroom earlier_release versions joining graded)
  orrery_check(classroom_${test} ${ORRERY_TEST_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/${test}_test.py
    PROPERTIES TIMEOUT 600 LABELS classroom)
endforeach()
set_tests_properties(classroom_graded PROPERTIES ENVIRONMENT ORRERY=$<TARGET_FILE:orrery>)
