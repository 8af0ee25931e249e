# These tests read the checkout, not the program: one build of them is enough.
if(ORRERY_SANITIZE)
  return()
endif()

orrery_test(tidy
  SOURCES tree.cc invariants_test.cc code_test.cc comment_test.cc document_test.cc switch_test.cc operand_test.cc
          link_graph_test.cc ../debugger/plain_code/plain_code_test.cc wording_test.cc writing_test.cc
          ../debugger/code_outline/marked_conditions_test.cc
  USES base plain_code code_outline)

# Sets `result` to one line for each library in the folder and below it: "NAME FOLDER LINKED...".
function(orrery_link_graph folder result)
  set(lines "")
  file(RELATIVE_PATH relative ${PROJECT_SOURCE_DIR} ${folder})
  get_directory_property(targets DIRECTORY ${folder} BUILDSYSTEM_TARGETS)
  foreach(target IN LISTS targets)
    get_target_property(type ${target} TYPE)
    if(type MATCHES "_LIBRARY$" AND relative MATCHES "^(core|gui)")
      get_property(own TARGET ${target} PROPERTY LINK_LIBRARIES)
      get_property(passed_on TARGET ${target} PROPERTY INTERFACE_LINK_LIBRARIES)
      # Without the links that orrery_merge() adds, because it has moved code.
      string(REGEX REPLACE "BUILD_INTERFACE:orrery_[a-z0-9_]+" "" declared "${own};${passed_on}")
      string(REGEX MATCHALL "orrery_[a-z0-9_]+" linked "${declared}")
      list(REMOVE_DUPLICATES linked)
      list(JOIN linked " " linked)
      string(APPEND lines "${target} ${relative} ${linked}\n")
    endif()
  endforeach()
  get_directory_property(children DIRECTORY ${folder} SUBDIRECTORIES)
  foreach(child IN LISTS children)
    orrery_link_graph(${child} below)
    string(APPEND lines "${below}")
  endforeach()
  set(${result} "${lines}" PARENT_SCOPE)
endfunction()

orrery_link_graph(${PROJECT_SOURCE_DIR} graph)
file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/link_graph.txt "${graph}")
target_compile_definitions(tidy_test PRIVATE ORRERY_LINK_GRAPH="${CMAKE_CURRENT_BINARY_DIR}/link_graph.txt")
