// Detects a connection's protocol from its first bytes, so that one port can serve both gRPC and HTTP/1.
//   from: etcd server/embed/serve.go (cmux and the handlers behind it: one port for all)
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace orrery::net {

enum class Protocol : std::uint8_t {
  Unknown,  // too few bytes have arrived
  Grpc,     // HTTP/2
  Json,     // HTTP/1, for the gRPC JSON gateway
  Socket,   // the JSON gateway over a WebSocket
  Pages,    // any other HTTP/1 request, such as /health
  Tls       // a TLS handshake
};

// The protocols that a listen address serves.
enum class ListenerRole : std::uint8_t {
  All,
  Grpc,   // gRPC only, when HTTP has its own addresses
  Http,   // pages and JSON
  Health  // metrics and health
};

// The bytes needed to tell the protocols apart. No HTTP request is shorter.
constexpr std::size_t kSniffBytes = 8;

constexpr Protocol protocol_of(std::string_view received) {
  constexpr std::string_view kGrpc = "PRI * HT";
  constexpr std::string_view kJsonRequest = "POST /v3";
  constexpr std::string_view kSocket = "GET /v3";
  constexpr char kHandshake = 0x16;
  if (received.starts_with(kHandshake)) return Protocol::Tls;
  const std::string_view first = received.substr(0, kSniffBytes);
  const bool may_be_grpc = kGrpc.starts_with(first);
  const bool may_be_json = kJsonRequest.starts_with(first);
  const bool may_be_socket = first.starts_with(kSocket) || kSocket.starts_with(first);
  if (!may_be_grpc && !may_be_json && !may_be_socket) return Protocol::Pages;
  if (first.size() < kSniffBytes) return Protocol::Unknown;
  if (may_be_socket) return Protocol::Socket;
  return may_be_grpc ? Protocol::Grpc : Protocol::Json;
}

}  // namespace orrery::net
