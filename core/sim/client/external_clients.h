// ExternalClients represents, inside the world, the real clients that call the API server. Their requests,
// flow-control credit and disconnects enter as actions, so they are recorded and can be replayed. Responses leave as
// ExternalClientResponse, and a completed call leaves no state behind. An external client stays with one member,
// because failover is the real program's job. In a saved run its commands look like this: `guest 17 n1 ask
// /etcdserverpb.KV/Put BASE64 [TOKEN]` makes a unary call.
// `guest 18 n1 watch BASE64 [TOKEN]` sends a request on a watch stream; the first one opens it.
// `guest 18 read 16389` reports that the program has read that many bytes of the stream.
// `guest 18 end` cancels the call or closes the stream.
// `guest left` closes the connection and removes its client.
//   also in: external_client_text.cc
//   from: grpc-go internal/transport flowcontrol.go (inFlow): credit for what was read
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/containers/ordered_map.h"
#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "proto/rpc/rpc.h"
#include "server/simulator/effects.h"
#include "server/simulator/packet.h"

namespace orrery::client {

// The API server's ID for a call or stream. It is never reused.
using CallId = std::uint64_t;

struct ExternalClientRequest {
  CallId ticket = 0;
  std::uint32_t via = 1;  // the member whose endpoint the client is connected to
  rpc::Request request;
  std::string token;

  ORRERY_FIELDS(ticket, via, request, token);
  friend bool operator==(const ExternalClientRequest&, const ExternalClientRequest&) = default;
};

struct ExternalClientWatch {
  CallId ticket = 0;
  std::uint32_t via = 1;
  rpc::WatchRequest request;
  std::string token;  // used only by the request that opens the stream

  ORRERY_FIELDS(ticket, via, request, token);
  friend bool operator==(const ExternalClientWatch&, const ExternalClientWatch&) = default;
};

struct ExternalClientRead {
  CallId ticket = 0;
  std::uint64_t bytes = 0;

  ORRERY_FIELDS(ticket, bytes);
  friend bool operator==(const ExternalClientRead&, const ExternalClientRead&) = default;
};

struct ExternalClientEnd {
  CallId ticket = 0;

  ORRERY_FIELDS(ticket);
  friend bool operator==(const ExternalClientEnd&, const ExternalClientEnd&) = default;
};

// Removes the client. The World handles this command itself, in sim/client_disconnect.cc.
struct ExternalClientLeft {
  template <class F>
  void fields(F&& /*f*/) const {}
  friend bool operator==(const ExternalClientLeft&, const ExternalClientLeft&) = default;
};

using ExternalClientCommand = OneOf<ExternalClientRequest, ExternalClientWatch, ExternalClientRead,
                                    ExternalClientEnd, ExternalClientLeft>;
// Formats the command as one line, in the syntax at the top of this file.
std::string to_text(const ExternalClientCommand& command);
// Parses the output of to_text(). Errors: Syntax.
Result<ExternalClientCommand> parse_external_client(std::string_view line);

// A response that a step produced for an external client.
struct ExternalClientResponse {
  CallId ticket = 0;
  OneOf<rpc::Response, rpc::WatchResponse> what = {};  // meaningless with an error
  std::optional<Error> error = {};
  bool is_last = true;  // it is the last response for this ticket
  // The size of a watch response's last frame, which must be read before new credit is granted.
  std::uint64_t bytes = 0;

  ORRERY_FIELDS(ticket, what, error, is_last, bytes);
  friend bool operator==(const ExternalClientResponse&, const ExternalClientResponse&) = default;
};

class ExternalClients {
 public:
  // A call that awaits its response.
  struct Call {
    std::uint32_t via = 0;
    rpc::Request request;
    Nanos asked;

    ORRERY_FIELDS(via, request, asked);
    friend bool operator==(const Call&, const Call&) = default;
  };

  struct Stream {
    std::uint32_t via = 0;
    std::uint64_t responses = 0;  // the number received so far
    std::uint64_t unread = 0;     // bytes received that the external client has not read yet

    ORRERY_FIELDS(via, responses, unread);
    friend bool operator==(const Stream&, const Stream&) = default;
  };

  bool empty() const { return calls_.empty() && streams_.empty() && taken_.empty(); }

  const OrderedMap<CallId, Call>& calls() const { return calls_; }

  const OrderedMap<CallId, Stream>& streams() const { return streams_; }

  void submit(server::Effects& effects, std::uint32_t client, const ExternalClientCommand& command);
  // Returns false if the packet is not for an external client. Appends outgoing responses to `responses`.
  bool receive(server::Effects& effects, const server::Packet& packet,
               std::vector<ExternalClientResponse>& responses);

  // Redirects the clients of n1's endpoint to this member.
  void stand_at(std::uint32_t member);

  ORRERY_FIELDS(calls_, streams_, taken_);
  friend bool operator==(const ExternalClients&, const ExternalClients&) = default;

 private:
  void begin(server::Effects& effects, std::uint32_t client, const ExternalClientRequest& ask);
  void begin(server::Effects& effects, std::uint32_t client, const ExternalClientWatch& watch);
  void begin(server::Effects& effects, std::uint32_t client, const ExternalClientRead& read);
  void begin(server::Effects& effects, std::uint32_t client, const ExternalClientEnd& end);
  void begin(server::Effects& /*step*/, std::uint32_t /*client*/,
             const ExternalClientLeft& /*left*/) {}
  void take_bytes(server::Effects& effects, const server::Packet& packet, std::uint64_t bytes);
  void lose(std::uint32_t via, std::vector<ExternalClientResponse>& responses);

  OrderedMap<CallId, Call> calls_;
  OrderedMap<CallId, Stream> streams_;
  // For each member's connection, the bytes received whose flow-control credit has not been returned yet.
  OrderedMap<std::uint32_t, std::uint64_t> taken_;
};

}  // namespace orrery::client
