orrery_test(base
  SOURCES blob_row_test.cc go_compatible_sort_test.cc hash_map_test.cc interval_tree_test.cc ordered_map_test.cc
    sequence_test.cc slots_test.cc values_test.cc words_test.cc
  USES base)
if(NOT ORRERY_CORE_ONLY)
  find_package(OpenSSL REQUIRED COMPONENTS Crypto)
  target_sources(base_test PRIVATE sha_test.cc)
  target_link_libraries(base_test PRIVATE OpenSSL::Crypto)
endif()

# Each of the two has its own helpers of the same names.
set_source_files_properties(ordered_map_test.cc sequence_test.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
