# GoogleTest's cases are known only after the build, so CTest labels them. This folder must come after all others.
file(CONFIGURE OUTPUT choice.cmake CONTENT "set(ORRERY_SWEEPS ${ORRERY_SWEEPS})\n")
set_property(DIRECTORY PROPERTY TEST_INCLUDE_FILES ${CMAKE_CURRENT_BINARY_DIR}/choice.cmake
  ${CMAKE_CURRENT_SOURCE_DIR}/label.cmake ${CMAKE_CURRENT_SOURCE_DIR}/sweeps.cmake)
