# An add-on registers itself before main() (core/tools/session/add_ons.h). Nothing refers to its registration, so
# the linker would leave it out of an archive. It is therefore an object, which goes into every program that links the
# library that it extends.

# orrery_add_on(NAME EXTENDS file_session SOURCES NAME_add_on.cc ... USES ...)
function(orrery_add_on name)
  cmake_parse_arguments(ARG "" EXTENDS "SOURCES;USES" ${ARGN})
  set(target orrery_${name}_add_on)
  add_library(${target} OBJECT EXCLUDE_FROM_ALL ${ARG_SOURCES})
  list(TRANSFORM ARG_USES PREPEND orrery_)
  target_link_libraries(${target} PUBLIC ${ARG_USES} PRIVATE orrery_warnings)
  orrery_unity(${target})
  # Qt's flags do not go with the shared header.
  if(NOT orrery_gui IN_LIST ARG_USES)
    orrery_precompiled(${target})
  endif()
  set_property(GLOBAL APPEND PROPERTY ORRERY_ADD_ONS_OF_orrery_${ARG_EXTENDS} ${target})
endfunction()

# Call it after linking.
function(orrery_link_add_ons program)
  orrery_linked_libraries(${program} linked)
  foreach(library IN LISTS linked)
    get_property(add_ons GLOBAL PROPERTY ORRERY_ADD_ONS_OF_${library})
    target_link_libraries(${program} PRIVATE ${add_ons})
  endforeach()
endfunction()
