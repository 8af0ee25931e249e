# Side by side with Debian's etcd 3.4.23: skipped, with a message, where its packages cannot be had.
orrery_test(stock STARTS_PROGRAMS
  SOURCES answers_test.cc eject_test.cc flags_test.cc gateway.cc gateway_json.cc load_test.cc ours.cc quirks_test.cc records_test.cc
          services_test.cc side_by_side_test.cc snapshot_test.cc stock.cc
  USES base disk wal backend mvcc datadir server model sim console platform cli)

# The short comparison, which CI runs.
orrery_check(Upstream.responses_and_files stock_test --gtest_filter=Answers.*:Snapshot.*:DeadMember.*)
orrery_check(Upstream.auth_scripts ${ORRERY_TEST_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/model_oracle.py $<TARGET_FILE:orrery>
  --debian ${PROJECT_BINARY_DIR}/stock --count 4 --jobs 2)
set_tests_properties(Upstream.responses_and_files Upstream.auth_scripts
  PROPERTIES LABELS upstream TIMEOUT 900 SKIP_RETURN_CODE 3 SKIP_REGULAR_EXPRESSION "\\[  SKIPPED \\]"
  DISABLED $<NOT:$<BOOL:${ORRERY_SWEEPS}>>)
