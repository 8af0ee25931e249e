# What every target of the project shares: the language, the warnings, sanitizers, ccache, and
# orrery_library() / orrery_test(), the two lines a folder's CMakeLists.txt consists of.

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)

configure_file(${CMAKE_CURRENT_LIST_DIR}/source_dir.h.in
  ${PROJECT_BINARY_DIR}/generated/source_dir.h @ONLY)

find_program(ORRERY_CCACHE ccache)
if(ORRERY_CCACHE)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${ORRERY_CCACHE})
endif()

# Links each of the many programs in a tenth of the time.
find_program(ORRERY_LLD ld.lld)
if(ORRERY_LLD)
  add_link_options(-fuse-ld=lld)
endif()

add_library(orrery_warnings INTERFACE)
target_compile_options(orrery_warnings INTERFACE
  -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wsign-conversion -Wold-style-cast -Wswitch-enum
  -Wmissing-declarations -Wnon-virtual-dtor -Woverloaded-virtual -Wdouble-promotion
  $<$<BOOL:${ORRERY_STRICT}>:-Werror>
  $<$<CXX_COMPILER_ID:GNU>:-Wduplicated-cond -Wlogical-op -Wsuggest-override>
  # clang++ 19 warns of the insides of libstdc++ 12's std::stable_sort.
  $<$<CXX_COMPILER_ID:Clang>:-Wno-deprecated-declarations>
  # Sizes of files have 64 bits everywhere, those of memory 32 in a browser.
  $<$<BOOL:${ORRERY_PAGE}>:-Wno-shorten-64-to-32>
  # g++ 12 warns of the insides of its own std::string ("x" + string).
  $<$<CXX_COMPILER_ID:GNU>:-Wno-restrict>
  # g++ believes that a OneOf that is moved is read as what it does not hold.
  $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)

if(ORRERY_SANITIZE)
  add_compile_options(-fsanitize=${ORRERY_SANITIZE} -fno-omit-frame-pointer
    -fno-sanitize-recover=all -D_GLIBCXX_ASSERTIONS)
  add_link_options(-fsanitize=${ORRERY_SANITIZE})
endif()

find_package(fmt REQUIRED)
find_package(tl-expected REQUIRED)

# What runs in every step of a world, and what tests/bench measures: optimised all the way. Elsewhere nobody would
# notice, and compiling takes half the time without.
set(ORRERY_HOT base proto raft disk wal backend mvcc watch lease auth server compat client sim linearizability invariants net)
list(TRANSFORM ORRERY_HOT PREPEND orrery_)

# Few large units instead of a unit a source: most of a unit's time goes to headers and to templates that it shares
# with its neighbours. Hence names in a folder's anonymous namespaces must differ.
function(orrery_unity target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD ${ORRERY_UNITY} UNITY_BUILD_BATCH_SIZE ${ORRERY_UNIT_SIZE})
  # g++ needs a third less time for -Og than for -O1, and less than for -O0, which inlines nothing.
  if(NOT ORRERY_FAST OR target MATCHES "_test$")
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:$<IF:$<CXX_COMPILER_ID:GNU>,-Og,-O1>>)
  elseif(NOT target IN_LIST ORRERY_HOT)
    # A page is as large as its code.
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:$<IF:$<BOOL:${ORRERY_PAGE}>,-Os,-O1>>)
  endif()
endfunction()

# In a user's first build all units have the same flags, so common headers are read once for all of them: the standard
# library's with proto, and the world's with check for those that stand on a world. One to two seconds less for each unit.
# Developers have ccache instead, which keeps no unit that is compiled so.
function(orrery_precompiled target)
  set(standard <algorithm> <array> <charconv> <chrono> <functional> <map> <memory> <optional> <set> <span> <string> <variant>
    <vector> <fmt/core.h> <tl/expected.hpp>)
  if(ORRERY_FAST OR NOT ORRERY_UNITY OR target STREQUAL orrery_base)
    return()
  elseif(target STREQUAL orrery_proto)
    target_precompile_headers(${target} PRIVATE ${standard})
  elseif(target STREQUAL orrery_invariants)
    target_precompile_headers(${target} PRIVATE ${standard} ${PROJECT_SOURCE_DIR}/core/sim/timeline.h)
  elseif(target MATCHES "^orrery_(narration|export|console|node_runner|net|net_server|etcd|fuzz|importer|anonymize|course|cli|scene)$")
    target_precompile_headers(${target} REUSE_FROM orrery_invariants)
  else()
    target_precompile_headers(${target} REUSE_FROM orrery_proto)
  endif()
endfunction()

# Functions that students write: each source is an object of its own in its library, so that the linker takes a student's
# instead of it (core/course/function_grader).
function(orrery_replaceable)
  set_source_files_properties(${ARGN} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()

# For a target of several folders: a unit a folder, two for a large one. No unit holds sources of two folders, so names need
# differ in a folder alone, and a new file makes only its own folder's units anew.
function(orrery_unity_by_folder target)
  orrery_unity(${target})
  set(size 16)
  get_target_property(sources ${target} SOURCES)
  foreach(source IN LISTS sources)
    get_filename_component(folder ${source} DIRECTORY)
    string(REPLACE "/" "_" folder "${folder}")
    list(APPEND sources_of_${folder} ${source})
    list(LENGTH sources_of_${folder} count)
    math(EXPR unit "(${count} - 1) / ${size}")
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${folder}_${unit})
  endforeach()
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
endfunction()

# Of a template that two folders use a program has one copy: that of the object which comes first. Let it be the fast one.
function(orrery_hot_first program)
  foreach(library IN LISTS ORRERY_HOT)
    target_sources(${program} PRIVATE $<TARGET_OBJECTS:${library}>)
  endforeach()
endfunction()

# For what is counted in instructions: g++ inlines less in what it holds for a large unit.
function(orrery_inlines_freely target)
  target_compile_options(${target} PRIVATE
    $<$<AND:$<BOOL:${ORRERY_UNITY}>,$<CXX_COMPILER_ID:GNU>>:--param=large-unit-insns=1000000>)
endfunction()

# orrery_library(NAME SOURCES a.cc ... USES base raft ...): the static library of the folder NAME. Includes start
# at core/, except those of the reference implementation, which start at core/cluster/ as the starter files spell them.
function(orrery_library name)
  cmake_parse_arguments(ARG "" "" "SOURCES;USES;LINKS" ${ARGN})
  add_library(orrery_${name} STATIC ${ARG_SOURCES})
  target_include_directories(orrery_${name} PUBLIC ${PROJECT_SOURCE_DIR}/core ${PROJECT_SOURCE_DIR}/core/cluster)
  target_link_libraries(orrery_${name} PRIVATE orrery_warnings)
  foreach(used IN LISTS ARG_USES)
    target_link_libraries(orrery_${name} PUBLIC orrery_${used})
  endforeach()
  target_link_libraries(orrery_${name} PUBLIC ${ARG_LINKS})
  orrery_unity(orrery_${name})
  orrery_precompiled(orrery_${name})
endfunction()

# orrery_test(NAME SOURCES a_test.cc ... USES raft ...): one gtest program NAME_test, its tests known to ctest.
function(orrery_test name)
  cmake_parse_arguments(ARG "" "" "SOURCES;USES;LINKS" ${ARGN})
  add_executable(${name}_test ${ARG_SOURCES})
  target_include_directories(${name}_test
    PRIVATE ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/generated)
  target_link_libraries(${name}_test PRIVATE orrery_warnings GTest::gmock GTest::gtest_main ${ARG_LINKS})
  foreach(used IN LISTS ARG_USES)
    target_link_libraries(${name}_test PRIVATE orrery_${used})
  endforeach()
  orrery_unity(${name}_test)
  gtest_discover_tests(${name}_test DISCOVERY_TIMEOUT 60 PROPERTIES LABELS ${name})
endfunction()
