# Protobuf 22 and later need their own CMake package, which Debian's 3.21 lacks.
find_package(Protobuf CONFIG QUIET)
if(NOT Protobuf_FOUND)
  find_package(Protobuf REQUIRED)
endif()
find_package(gRPC CONFIG REQUIRED)
find_package(OpenSSL REQUIRED)
# Only Beast's headers are used, and conda-forge has Boost's CMake package only with the compiled libraries.
find_path(ORRERY_BOOST_INCLUDE boost/beast/version.hpp REQUIRED)
find_library(NGHTTP2_LIBRARY nghttp2 REQUIRED)

# What reflection tells: the descriptors of core/cluster/proto/services, as bytes in a source file.
set(services ${PROJECT_SOURCE_DIR}/core/cluster/proto/services)
set(described rpc.proto kv.proto auth.proto v3lock.proto v3election.proto
  grpc/health/v1/health.proto grpc/reflection/v1/reflection.proto
  grpc/reflection/v1alpha/reflection.proto)
list(TRANSFORM described PREPEND ${services}/ OUTPUT_VARIABLE described_files)
set(descriptors ${CMAKE_CURRENT_BINARY_DIR}/service_descriptors)
add_custom_command(OUTPUT ${descriptors}.cc
  COMMAND protobuf::protoc --descriptor_set_out=${descriptors}.bin -I${services} ${described}
  COMMAND ${CMAKE_COMMAND} -DFROM=${descriptors}.bin -DTO=${descriptors}.cc
          -P ${CMAKE_CURRENT_SOURCE_DIR}/transport/embed_bytes.cmake
  DEPENDS ${described_files} transport/embed_bytes.cmake VERBATIM)

# Without gRPC's library and without descriptors: what a world with callers needs, and what tests of it need.
orrery_library(net
  SOURCES
    ${descriptors}.cc api/debug_vars.cc api/lock_election_messages.cc api/go_formatting.cc api/http_access.cc
    api/version_metrics_pages.cc api/kv_operation_metrics.cc api/peer_metrics.cc api/placeholder_metrics.cc api/range_stream.cc
    api/rpc_events.cc server/open_client_calls.cc server/health_probes.cc server/live_world.cc
    server/lock_election_services.cc transport/grpc_call.cc transport/grpc_connection.cc transport/reflection.cc
  USES base proto client server sim console
  LINKS ${NGHTTP2_LIBRARY})
orrery_generate_early(orrery_net ${descriptors}.cc)

# What includes Boost.Beast. As a library of its own, it is never merged with files that are edited more often.
orrery_library(net_http SOURCES transport/http_reader.cc transport/websocket_stream.cc USES base)
# An assertion of Beast 1.74 fails on valid input: an empty chunked body that arrives byte by byte.
target_compile_definitions(orrery_net_http PRIVATE BOOST_DISABLE_ASSERTS)
target_include_directories(orrery_net_http SYSTEM PRIVATE ${ORRERY_BOOST_INCLUDE})

# JSON over HTTP/1: what needs the descriptors of messages.
orrery_library(net_json
  SOURCES
    transport/http_text.cc transport/json_connection.cc transport/json_messages.cc transport/json_values.cc
    transport/schema.cc
  USES base proto server net net_http
  LINKS protobuf::libprotobuf)

# Serves a world to real clients.
orrery_library(net_server
  SOURCES
    server/debugger_api_server.cc server/dispatcher.cc server/endpoints.cc server/jwt_translation.cc
    server/process_metrics.cc tls/address_check.cc tls/peer_tls.cc tls/tls_context.cc tls/tls_stream.cc
    tls/tls_terminator.cc tls/token_key.cc transport/acceptor.cc transport/grpc_server.cc transport/http_server.cc
    transport/sockets.cc transport/websocket_connection.cc
  USES base proto auth disk server client sim narration platform console net net_json
  LINKS OpenSSL::SSL protobuf::libprotobuf)

# Runs a world in real time, with real files and peers. The window needs none of it.
orrery_library(net_live
  SOURCES
    peer/clock_probe.cc peer/cluster_view.cc peer/dial.cc peer/incoming_connection.cc peer/message_stream.cc
    peer/outgoing_connection.cc peer/peer_calls.cc peer/peer_connection.cc peer/peer_identity.cc
    peer/peer_transport.cc peer/peer_warnings.cc server/defrag_space.cc server/live_server.cc
    server/live_server_peers.cc server/remote_members.cc server/start_without_wal.cc
    tls/self_signed.cc
  USES base proto auth datadir diagnose disk server client sim narration platform console net net_json net_server)

# Clients of any etcd. They alone need gRPC's own library, and the window needs none of them.
orrery_library(net_client
  SOURCES
    client/response_normalization.cc client/grpc_client.cc client/grpc_client_stream.cc
  USES base proto server net net_json
  LINKS gRPC::grpc++ protobuf::libprotobuf)

orrery_add_on(server EXTENDS gui SOURCES server/server_add_on.cc USES net_server file_session)
