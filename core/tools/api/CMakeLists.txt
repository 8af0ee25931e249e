# The public library. Its links are private, so that a user sees only include/ and none of the core's settings.
add_library(orrery_api STATIC cluster.cc)
target_include_directories(orrery_api PUBLIC include)
target_compile_features(orrery_api INTERFACE cxx_std_17)
target_link_libraries(orrery_api PRIVATE orrery_warnings orrery_console orrery_files)
orrery_optimize_lightly(orrery_api)
orrery_precompiled(orrery_api)
add_library(Orrery::cluster ALIAS orrery_api)
