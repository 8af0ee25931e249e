find_package(Protobuf REQUIRED)
find_package(gRPC CONFIG REQUIRED)
find_package(OpenSSL REQUIRED)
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
          -P ${CMAKE_CURRENT_SOURCE_DIR}/wire/embed_bytes.cmake
  DEPENDS ${described_files} wire/embed_bytes.cmake VERBATIM)

# Without gRPC's library and without descriptors: what a world with callers needs, and what tests of it need.
orrery_library(door
  SOURCES
    messages/operation_count.cc messages/debug_vars.cc messages/http_access.cc messages/http_pages.cc messages/extra_services.cc
    messages/go_words.cc messages/peer_metrics.cc messages/range_parts.cc messages/rpc_events.cc messages/unmeasured_names.cc
    wire/grpc_call.cc wire/grpc_connection.cc wire/reflection.cc
    world/live_world.cc world/call_table.cc world/probes.cc world/recipes.cc ${descriptors}.cc
  USES base proto client server sim console
  LINKS ${NGHTTP2_LIBRARY})

# JSON over HTTP/1: what needs the descriptors of messages.
orrery_library(door_json
  SOURCES
    wire/http_text.cc wire/json_messages.cc wire/json_values.cc wire/json_connection.cc wire/schema.cc
  USES base proto server door
  LINKS protobuf::libprotobuf)

orrery_library(door_net
  SOURCES
    peer/clock_page.cc peer/cluster_view.cc peer/dial.cc peer/incoming_line.cc peer/message_stream.cc
    peer/outgoing_line.cc peer/peer_calls.cc peer/peer_identity.cc peer/peer_line.cc peer/peer_transport.cc peer/trouble.cc
    tls/address_check.cc tls/peer_tls.cc tls/self_signed.cc tls/tls_context.cc tls/tls_stream.cc
    tls/tls_terminator.cc tls/token_key.cc
    wire/acceptor.cc wire/grpc_server.cc wire/http_server.cc wire/sockets.cc wire/websocket_connection.cc
    world/stepped_server.cc world/dispatcher.cc world/endpoints.cc world/live_others.cc world/live_server.cc world/lost_log.cc
    world/outside.cc world/process_facts.cc world/record_file.cc world/token_exchange.cc
  USES base proto auth datadir disk server client sim story host console door door_json
  LINKS OpenSSL::SSL protobuf::libprotobuf)

# Clients of any etcd. They alone need gRPC's own library, and the window needs none of them.
orrery_library(door_client
  SOURCES client/answer_lines.cc client/grpc_client.cc client/grpc_client_stream.cc
  USES base proto server door door_json
  LINKS gRPC::grpc++ protobuf::libprotobuf)
