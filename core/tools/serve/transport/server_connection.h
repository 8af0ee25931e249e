// ServerConnection is the interface of one client connection, implemented for gRPC (grpc_connection.h) and the JSON
// gateway (json_connection.h). Its calls are GrpcCalls in either case. Callers must hold the server's mutex.
#pragma once

#include <cstdint>
#include <string_view>

#include "serve/transport/grpc_call.h"

namespace orrery::net {

class ServerConnection {
 public:
  ServerConnection() = default;
  virtual ~ServerConnection() = default;
  ServerConnection(const ServerConnection&) = delete;
  ServerConnection& operator=(const ServerConnection&) = delete;

  // Returns false on a protocol error, after which the connection must be closed.
  virtual bool receive(std::string_view bytes, HostTime now) = 0;
  // Called when one of the connection's calls has output.
  virtual void on_output(std::int32_t stream) = 0;
  // The next bytes to be sent, empty = nothing now. Valid until the next call.
  virtual std::string_view next_bytes() = 0;
  // Reports whether both sides have finished.
  virtual bool is_over() const = 0;
  // Reports whether the client has been silent for too long.
  virtual bool has_timed_out(HostTime now) = 0;
  // Ends the streams that require a leader. Called when the member has none.
  virtual void end_leaderless() = 0;
  // Stops accepting new calls.
  virtual void go_away() = 0;
};

}  // namespace orrery::net
