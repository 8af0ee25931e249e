find_package(Protobuf REQUIRED MODULE)
orrery_test(net STARTS_PROGRAMS
  SOURCES external_clients_test.cc live_world_test.cc recipes_test.cc etcdctl_test.cc
          metrics_test.cc paused_test.cc permission_test.cc tls_test.cc grpc_connection_test.cc limits_test.cc jwt_test.cc
          reflection_test.cc json_test.cc api/range_parts_test.cc clients_test.cc ../real_etcd/mirror/mirror_test.cc
          peer/message_stream_test.cc peer/discovery_test.cc peer/others_test.cc peer/secure_test.cc peer/url_discovery_test.cc
          operators_test.cc pages_test.cc server/surroundings_test.cc
          storm_test.cc storm_history.cc
          api/kv_operation_metrics_test.cc transport/connections_test.cc transport/listeners_test.cc tls/terminator_test.cc
          peer/incoming_line_test.cc peer/transport_test.cc server/live_server_test.cc server/learner_rows_test.cc
          ../../stock/stock.cc
  USES base proto auth client server sim console platform net net_server net_live net_client cli
  LINKS ${NGHTTP2_LIBRARY} protobuf::libprotobuf)
target_compile_definitions(net_test PRIVATE ORRERY_NPM_FOLDER="${PROJECT_BINARY_DIR}/npm" ORRERY_JAVA_FOLDER="${PROJECT_BINARY_DIR}/java")
