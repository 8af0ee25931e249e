orrery_test(etcd
  SOURCES etcd_flags_test.cc etcd_program_test.cc flags_page_test.cc live_console_test.cc
  USES base platform etcd)
target_compile_definitions(etcd_test PRIVATE
  ORRERY_PROGRAM="$<TARGET_FILE:orrery>" ORRERY_STOCK_FOLDER="${PROJECT_BINARY_DIR}/stock")
add_dependencies(etcd_test orrery)
