# The programs that only labs/projects/check builds. Each is another program with other objects for the student's files,
# which the linker takes in place of those in the libraries.
set(ORRERY_STUDENT_FILES "" CACHE STRING "The sources that a student writes, in a project's working copy")

function(orrery_relink program name)
  add_executable(${name} EXCLUDE_FROM_ALL ${ARGN} $<TARGET_OBJECTS:${program}>)
  add_dependencies(${name} ${program})
  get_target_property(links ${program} LINK_LIBRARIES)
  target_link_libraries(${name} PRIVATE ${links})
  orrery_optimize_lightly(${name})
endfunction()

if(ORRERY_STUDENT_FILES AND TARGET orrery)
  # A verdict must not depend on the probes, which the launcher adds.
  find_package(CLI11 REQUIRED)
  orrery_relink(orrery orrery-plain ${ORRERY_STUDENT_FILES})
  set_target_properties(orrery-plain PROPERTIES CXX_COMPILER_LAUNCHER "")
elseif(ORRERY_STUDENT_FILES)
  # The modules' tests are built without probes. MODULE_trace has them in the student's files alone.
  find_package(GTest REQUIRED)
  add_library(call_listener OBJECT EXCLUDE_FROM_ALL tests/projects/call_listener.cc)
  target_link_libraries(call_listener PUBLIC orrery_warnings orrery_code_outline GTest::gtest)
  string(REGEX MATCHALL "core/cluster/[^/]+" folders "${ORRERY_STUDENT_FILES}")
  list(REMOVE_DUPLICATES folders)
  foreach(folder IN LISTS folders)
    cmake_path(GET folder FILENAME module)
    list(TRANSFORM ORRERY_STUDENT_FILES PREPEND ${ORRERY_PROBED}/ OUTPUT_VARIABLE probed_files)
    list(FILTER probed_files INCLUDE REGEX "/probed/(core/base|${folder})/")
    orrery_relink(${module}_test ${module}_trace ${probed_files})
    target_link_libraries(${module}_trace PRIVATE call_listener)

    # MODULE_sanitized has AddressSanitizer in those files. Their copies of the containers' templates come first.
    set(files ${ORRERY_STUDENT_FILES})
    list(FILTER files INCLUDE REGEX "^(core/base|${folder})/")
    orrery_relink(${module}_test ${module}_sanitized ${files})
    target_compile_options(${module}_sanitized PRIVATE -fsanitize=address)
    target_link_options(${module}_sanitized PRIVATE -fsanitize=address)
  endforeach()
endif()
