# Installs the CMake package for find_package(Orrery). A project that includes this one with add_subdirectory() or
# FetchContent gets Orrery::cluster from core/tools/api instead, and installs nothing of ours.
if(NOT PROJECT_IS_TOP_LEVEL)
  return()
endif()
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

# One archive holds the library and all of the core that it uses, so the package does not expose the core's folders.
# Of the core's dependencies, only fmt is not header-only.
orrery_linked_libraries(orrery_api parts)
list(REMOVE_ITEM parts orrery_warnings)
add_library(orrery_cluster STATIC)
foreach(part IN LISTS parts)
  target_sources(orrery_cluster PRIVATE $<TARGET_OBJECTS:${part}>)
endforeach()
add_dependencies(orrery_cluster ${parts})
set_target_properties(orrery_cluster PROPERTIES EXPORT_NAME cluster LINKER_LANGUAGE CXX)
target_compile_features(orrery_cluster INTERFACE cxx_std_17)
target_link_libraries(orrery_cluster PRIVATE fmt::fmt)
if(ORRERY_SANITIZE)
  target_link_options(orrery_cluster INTERFACE -fsanitize=${ORRERY_SANITIZE})
endif()
# Building the program is enough to install everything.
if(TARGET orrery)
  add_dependencies(orrery orrery_cluster)
endif()

set(package_folder ${CMAKE_INSTALL_LIBDIR}/cmake/Orrery)
write_basic_package_version_file(OrreryConfigVersion.cmake COMPATIBILITY AnyNewerVersion)
install(TARGETS orrery_cluster EXPORT Orrery ARCHIVE COMPONENT library INCLUDES DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})
install(DIRECTORY core/tools/api/include/ DESTINATION ${CMAKE_INSTALL_INCLUDEDIR} COMPONENT library)
install(EXPORT Orrery NAMESPACE Orrery:: FILE OrreryTargets.cmake DESTINATION ${package_folder} COMPONENT library)
install(FILES core/cmake/OrreryConfig.cmake ${PROJECT_BINARY_DIR}/OrreryConfigVersion.cmake
  DESTINATION ${package_folder} COMPONENT library)
