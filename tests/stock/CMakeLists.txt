# Side by side with Debian's etcd 3.4.23: skipped, with a message, where its packages cannot be had.
orrery_test(stock
  SOURCES answers_test.cc eject_test.cc flags_test.cc gateway.cc gateway_json.cc load_test.cc ours.cc quirks_test.cc records_test.cc
          services_test.cc side_by_side_test.cc snapshot_test.cc stock.cc
  USES base disk wal backend mvcc datadir server model sim console platform cli)
target_compile_definitions(stock_test PRIVATE
  ORRERY_PROGRAM="$<TARGET_FILE:orrery>" ORRERY_STOCK_FOLDER="${PROJECT_BINARY_DIR}/stock")
add_dependencies(stock_test orrery)

# The short comparison. The label `sweep` makes CI run it.
add_test(NAME Upstream.responses_and_files COMMAND stock_test --gtest_filter=Answers.*:Snapshot.*:DeadMember.*)
add_test(NAME Upstream.auth_scripts
  COMMAND ${ORRERY_TEST_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/model_oracle.py $<TARGET_FILE:orrery>
          --debian ${PROJECT_BINARY_DIR}/stock --count 4 --jobs 2)
set_tests_properties(Upstream.responses_and_files Upstream.auth_scripts
  PROPERTIES LABELS "upstream;sweep" TIMEOUT 900 SKIP_RETURN_CODE 3 SKIP_REGULAR_EXPRESSION "\\[  SKIPPED \\]"
  DISABLED $<NOT:$<BOOL:${ORRERY_SWEEPS}>>)
