# Adds probes to copies of the reference implementation, so that the debugger can step through it line by line
# (core/base/probes/probe.h). Targets list the checked-in files, and compile_probed gives the compiler the copies in
# their place. So compile_commands.json, and with it clangd and clang-tidy, never sees a copy.
option(ORRERY_PROBES "Let the debugger step through the member's code" ON)

# Every file in these folders gets probes, and so do these files of the simulator.
set(probed_paths
  "cluster/(raft|wal|backend|mvcc|watch|lease|auth|server)/"
  "base/containers/(interval_tree.h|range_search.cc)$"
  "sim/(clock|event_queue|inject_faults|member_join|replace_disk|send_packets|world|external_node/node)\\.cc$"
  "sim/client/(connections|streams)/.*\\.cc$"
  "sim/client/(client|open_calls|process|v2_watch|concurrency/lock_program|etcdctl/command|programs/programs)\\.cc$")
# Ciphers and the encodings of pages and keys work byte by byte, and no step runs the checks of invariants.
set(unprobed_paths "/(bcrypt|blowfish|blowfish_constants|page|page_search|buffer_key|index_key|revision)\\.[ch]+$" "/invariants[/.]")
list(JOIN probed_paths "|" probed_paths)
list(JOIN unprobed_paths "|" unprobed_paths)

set(ORRERY_PROBED ${PROJECT_BINARY_DIR}/probed)
file(GLOB_RECURSE candidates RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS
  core/base/containers/*.h core/base/containers/*.cc core/cluster/*.h core/cluster/*.cc core/sim/*.cc)
set(list "")
set(originals "")
set(copies "")
foreach(path IN LISTS candidates)
  if(path MATCHES "^core/(${probed_paths})" AND NOT path MATCHES "${unprobed_paths}")
    string(APPEND list "probed ${path}\n")
    list(APPEND copies ${ORRERY_PROBED}/${path})
  elseif(path MATCHES "^core/cluster/.*\\.cc$")
    string(APPEND list "marked ${path}\n")
    list(APPEND copies ${ORRERY_PROBED}/${path})
  elseif(path MATCHES "^core/cluster/")
    string(APPEND list "plain ${path}\n")
  else()
    continue()
  endif()
  list(APPEND originals ${PROJECT_SOURCE_DIR}/${path})
endforeach()
include(${CMAKE_CURRENT_LIST_DIR}/exercises.cmake)
orrery_list_exercises(cuts cut_copies)
list(APPEND copies ${cut_copies})
file(CONFIGURE OUTPUT ${ORRERY_PROBED}/files.txt CONTENT "${list}${cuts}")

# The copy of a file that has lost its probes would hide the original.
file(GLOB_RECURSE stale ${ORRERY_PROBED}/core/* ${ORRERY_PROBED}/plain/*)
list(REMOVE_ITEM stale ${copies})
if(stale)
  file(REMOVE ${stale})
endif()

if(CMAKE_CROSSCOMPILING)
  find_program(ORRERY_HOST_COMPILER NAMES g++ clang++-22 clang++ c++ REQUIRED NO_CMAKE_FIND_ROOT_PATH)
else()
  set(ORRERY_HOST_COMPILER ${CMAKE_CXX_COMPILER})
endif()
file(GLOB tool_sources CONFIGURE_DEPENDS core/debugger/code_outline/*.h core/debugger/code_outline/*.cc)
add_custom_command(OUTPUT ${ORRERY_PROBED}/add_probes
  COMMAND ${ORRERY_HOST_COMPILER} -std=c++23 -O1 -I${PROJECT_SOURCE_DIR}/core
          ${PROJECT_SOURCE_DIR}/core/debugger/code_outline/add_probes.cc -o ${ORRERY_PROBED}/add_probes
  DEPENDS ${tool_sources} VERBATIM)

if(ORRERY_STRICT)
  set(strict --strict)
endif()
# With a relative path in the copies, clones in other places share ccache's store.
file(RELATIVE_PATH relative_root ${CMAKE_BINARY_DIR} ${PROJECT_SOURCE_DIR}/core/..)
string(REGEX REPLACE "/$" "" relative_root "./${relative_root}")
add_custom_command(OUTPUT ${ORRERY_PROBED}/stamp BYPRODUCTS ${copies} ${ORRERY_PROBED}/embedded_sources.cc ${ORRERY_PROBED}/changed_core.cc
  COMMAND ${ORRERY_PROBED}/add_probes ${relative_root} ${ORRERY_PROBED} ${ORRERY_PROBED}/files.txt ${strict}
  COMMAND bash ${CMAKE_CURRENT_LIST_DIR}/note_changed_core ${PROJECT_SOURCE_DIR} ${ORRERY_PROBED}/changed_core.cc
  COMMAND ${CMAKE_COMMAND} -E touch ${ORRERY_PROBED}/stamp
  DEPENDS ${ORRERY_PROBED}/add_probes ${ORRERY_PROBED}/files.txt ${originals}
  WORKING_DIRECTORY ${CMAKE_BINARY_DIR} COMMENT "Adding probes" VERBATIM)
add_custom_target(orrery_probes DEPENDS ${ORRERY_PROBED}/stamp)
# Every target links this one.
add_dependencies(orrery_warnings orrery_probes)

set(mode ${strict})
if(NOT ORRERY_PROBES)
  set(mode --plain)
endif()
list(PREPEND CMAKE_CXX_COMPILER_LAUNCHER bash ${CMAKE_CURRENT_LIST_DIR}/compile_probed ${mode} ${PROJECT_SOURCE_DIR} ${ORRERY_PROBED})
