// CallTable tracks the open calls of external clients by connection and turns each of their events into a world
// action. All calls on one connection belong to one simulated client, because they share its flow-control windows.
// Clients are numbered from 101, and numbers are never reused, so a name in a history identifies one caller. Clients
// of closed connections are removed when a new one arrives, which bounds the world's size but leaves the last one
// available for inspection. From etcd 3.5 on, no password enters the world.
//   invariant: a call is open from its first request until its last response or its cancellation.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/result.h"
#include "serve/api/rpc_events.h"
#include "sim/action.h"
#include "sim/world.h"

namespace orrery::net {

inline constexpr std::uint32_t kFirstExternalClientId = 101;

class CallTable {
 public:
  // Returns nothing if no action is needed, as for a cancel after the last response. An error is sent to the caller.
  Result<std::optional<sim::Action>> action_for(const RpcEvent& event, const sim::World& world);
  // Returns the actions that remove the simulated clients of closed connections. Call it after action_for().
  std::vector<sim::Action> departures(const sim::World& world);
  // Must be called with every response that the world produces for an external client.
  void on_response(const client::ExternalClientResponse& response);

  // Extracts the response to a member's own internal call, which leaves the world like a reply to a peer. Returns
  // nothing for other packets.
  std::optional<client::ExternalClientResponse> own_answer(const server::Packet& packet);

  std::size_t open() const { return client_by_call_.size(); }
  // Returns the client of an open call, or 0 if there is no such call.
  std::uint32_t client_of(CallId call_id) const;
  // Drops all open calls. Connections keep their client names.
  void forget_calls() { client_by_call_.clear(), own_.clear(); }

 private:
  struct Connection {
    std::uint32_t client = 0;
    std::optional<std::weak_ptr<const bool>> presence;  // none for the server's own calls
  };

  using MaybeAction = Result<std::optional<sim::Action>>;

  MaybeAction on(const RpcRequest& call, const sim::World& world);
  MaybeAction on(const RpcWatchRequest& call, const sim::World& world);
  MaybeAction on(const RpcBytesRead& read, const sim::World& world);
  MaybeAction on(const RpcCancelled& cancelled, const sim::World& world);
  std::uint32_t client_for(CallId call_id, const Caller& caller, const sim::World& world);

  std::map<std::string, Connection> connections_;   // by the transport's name
  std::map<CallId, std::uint32_t> client_by_call_;  // the open calls
  std::set<CallId> own_;                            // calls that members make themselves
  std::uint32_t next_ = kFirstExternalClientId;
  bool has_newcomer_ = false;  // a connection was added since the last departures()
};

}  // namespace orrery::net
