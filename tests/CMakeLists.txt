# Mirrors core/ and gui/. Small folders share the test program of a neighbor, since each program costs compile time.
find_package(GTest REQUIRED)
include(GoogleTest)
# Tests set up their files without the replacement rule (platform/files.h).
add_compile_definitions(ORRERY_RAW_WRITES)

if(NOT ORRERY_ADD_ONS)
  add_subdirectory(gui)
  return()
endif()

# The member and the simulator, which is all that the preset "core" builds.
set(folders
  base
  cluster/proto cluster/raft cluster/disk cluster/wal cluster/backend cluster/mvcc cluster/datadir cluster/watch
  cluster/lease cluster/auth cluster/v2watch cluster/server
  sim/client sim/model sim sim/invariants lines comparison)
foreach(folder IN LISTS folders)
  add_subdirectory(${folder})
endforeach()
if(ORRERY_CORE_ONLY)
  add_subdirectory(sweeps)
  return()
endif()

# The first Python that has the tests' packages: tests/run installs them into build/venv, and a conda environment has its own.
function(orrery_has_pytest result python)
  execute_process(COMMAND ${python} -B -c "import pytest" RESULT_VARIABLE status OUTPUT_QUIET ERROR_QUIET)
  if(NOT status EQUAL 0)
    set(${result} FALSE PARENT_SCOPE)
  endif()
endfunction()
find_program(ORRERY_TEST_PYTHON python3 HINTS ${PROJECT_SOURCE_DIR}/build/venv/bin VALIDATOR orrery_has_pytest)
if(NOT ORRERY_TEST_PYTHON)
  set(ORRERY_TEST_PYTHON python3)
endif()

set(folders
  debugger/narration debugger/trace debugger/why/question debugger/why
  debugger/script/etcdctl debugger/script/language debugger/script/console debugger
  tools/search/fuzz tools/search/outcomes tools/api tools/platform tools/serve tools/serve/etcd tools/own_raft/node_runner
  tools/course tools/course/function_grader tools/cli tools/cli/confirm
  golden stock fuzz tidy bench gui/scene gui/session gui/figure gui classroom end_to_end sweeps)
foreach(folder IN LISTS folders)
  add_subdirectory(${folder})
endforeach()

# `tests/run FOLDER` looks up the folder's test programs here.
get_property(sources GLOBAL PROPERTY ORRERY_TEST_SOURCES)
file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/programs.txt "${sources}api tests/tools/api/\n")

orrery_check(skipped_suites ${ORRERY_TEST_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/skipped_suites_test.py)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  orrery_check(probes_keep_meaning ${CMAKE_COMMAND} -E env CXX=${CMAKE_CXX_COMPILER} ${ORRERY_TEST_PYTHON} -B
    ${CMAKE_CURRENT_SOURCE_DIR}/lines/same_meaning.py ${ORRERY_PROBED}/add_probes --functions 250)
endif()
orrery_check(start ${ORRERY_TEST_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/start_test.py)
orrery_check(probes_or_failure ${ORRERY_TEST_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/compile_probed_test.py)
orrery_check(projects ${ORRERY_TEST_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/projects/working_copy_test.py PROPERTIES LABELS projects)
if(TARGET orrery-sandbox)
  set_target_properties(orrery-sandbox PROPERTIES EXCLUDE_FROM_ALL OFF)
  orrery_check(project_submissions ${ORRERY_TEST_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/projects/submission_test.py
    PROPERTIES LABELS projects ENVIRONMENT "ORRERY_SANDBOX=$<TARGET_FILE:orrery-sandbox>;CXX=${CMAKE_CXX_COMPILER}")
endif()
