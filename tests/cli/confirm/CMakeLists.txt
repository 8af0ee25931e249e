# None of these needs a real etcd. tests/stock/confirm_museum.py runs against real releases.
orrery_test(confirm SOURCES command_test.cc ../../host/confirm/peer_proxy_test.cc ../../host/confirm/plan_test.cc
  USES base platform confirm)
target_compile_definitions(confirm_test PRIVATE
  ORRERY_PROGRAM="$<TARGET_FILE:orrery>" ORRERY_STOCK_FOLDER="${PROJECT_BINARY_DIR}/stock")
add_dependencies(confirm_test orrery)
