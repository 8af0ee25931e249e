orrery_find_package(nlohmann_json nlohmann_json::nlohmann_json)
orrery_library(base
  SOURCES
    blob.cc assert.cc containers/contiguous_blobs.cc containers/btree_edit.cc containers/btree_node.cc containers/range_search.cc
    digest.cc condition_trace.cc json.cc json_string.cc allocator.cc orrery_version.cc result.cc hashes/crc32c.cc hashes/sha.cc
    probes/live_variables.cc probes/value_walk.cc
    probes/condition_probe.cc probes/probe.cc probes/recording.cc switches/bug_recorder.cc text.cc strings/excerpt.cc strings/go_duration.cc strings/markup.cc strings/plural.cc
    strings/search_terms.cc strings/shell_quote.cc strings/split.cc strings/wide_text.cc
  LINKS fmt::fmt nlohmann_json::nlohmann_json)
# Large: in a unit with the others it would change what g++ inlines in the B-tree.
set_source_files_properties(json.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# Only programs call it. As an object of its own, it does not make the public library need mimalloc.
set_source_files_properties(allocator.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_compile_definitions(orrery_base PRIVATE ORRERY_RELEASE="${PROJECT_VERSION}" ORRERY_PROBES=$<BOOL:${ORRERY_PROBES}>)

# Memory for every program; a sanitizer watches the library's own instead, and a browser's build has none but that.
# A library leaves the choice to the program that links it, and the core build needs as few packages as possible.
if(NOT ORRERY_SANITIZE AND NOT ORRERY_PAGE AND NOT ORRERY_LIBRARY_ONLY AND NOT ORRERY_CORE_ONLY)
  find_package(mimalloc REQUIRED)
  target_link_libraries(orrery_base PUBLIC mimalloc)
  target_compile_definitions(orrery_base PRIVATE ORRERY_MIMALLOC)
endif()
