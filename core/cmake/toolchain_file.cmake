# Writes core/toolchain.txt, which tells `orrery grade` what this build uses from outside /usr, so that a student's
# function is built the same way (core/tools/course/function_grader/toolchain.h). Each line is "compiler PATH",
# "headers FOLDER" or "libraries FOLDER". A relative path starts at the build folder.
find_package(nlohmann_json REQUIRED)
set(lines "compiler ${CMAKE_CXX_COMPILER}")
foreach(target fmt::fmt nlohmann_json::nlohmann_json)
  get_target_property(folders ${target} INTERFACE_INCLUDE_DIRECTORIES)
  list(TRANSFORM folders PREPEND "headers ")
  list(APPEND lines ${folders})
endforeach()
foreach(library ${fmt_DIR} ${mimalloc_DIR} ${ORRERY_EDITLINE} ${ORRERY_SECCOMP} ${LibArchive_LIBRARY} ${ZLIB_LIBRARY_RELEASE})
  # Either LIB/cmake/NAME or LIB/FILE.
  string(REGEX REPLACE "(/cmake)?/[^/]*$" "" folder ${library})
  list(APPEND lines "libraries ${folder}")
endforeach()
list(FILTER lines INCLUDE REGEX "^[a-z]+ /")
list(FILTER lines EXCLUDE REGEX "^[a-z]+ /(usr/)?(bin|include|lib|lib64)(/|$)")
list(REMOVE_DUPLICATES lines)
list(JOIN lines "\n" lines)
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/core/toolchain.txt CONTENT "@lines@\n" @ONLY)
install(FILES ${PROJECT_BINARY_DIR}/core/toolchain.txt DESTINATION lib/orrery/core)
