// CallTable: the open calls from outside, by connection; makes an action of the world of each of their events.
//   used by: live_world.h, stepped_server.h    uses: rpc_events.h, sim, console (secrets)
//   ideas:   the callers of one connection are guests of one client of the world, as their streams share its windows.
//            Clients are numbered from 101 on. A connection keeps its number and no other gets it, so that in stories
//            and histories a name is one caller's. The clients of closed connections leave when a new one comes: the
//            last caller stays to be looked at, and the world doesn't grow. From 3.5 on no password passes.
//   invariant: a call is open from its first request until its last response, or its cancel.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/result.h"
#include "net/api/rpc_events.h"
#include "sim/action.h"
#include "sim/world.h"

namespace orrery::net {

inline constexpr std::uint32_t kFirstExternalClientClient = 101;

class CallTable {
 public:
  // None when there is nothing to be done: a cancel behind the last response. Errors: what the caller gets instead.
  Result<std::optional<sim::Action>> action_for(const RpcEvent& event, const sim::World& world);
  // To be asked behind these actions, and performed.
  std::vector<sim::Action> departures(const sim::World& world);
  // To be called with every response of the world's to a guest.
  void on_response(const client::ExternalClientNews& told);

  // What a member has asked itself leaves the world as an answer to another member does. None = it is none of these.
  std::optional<client::ExternalClientNews> own_answer(const server::Packet& packet);

  std::size_t open() const { return tickets_.size(); }
  // Of an open call; 0 = there is none.
  std::uint32_t client_of(Ticket ticket) const;
  // Nobody waits any more. Connections keep their names.
  void forget_calls() { tickets_.clear(), own_.clear(); }

 private:
  struct Connection {
    std::uint32_t client = 0;
    std::optional<std::weak_ptr<const bool>> presence;  // none: the door's own
  };

  using MaybeAction = Result<std::optional<sim::Action>>;

  MaybeAction on(const RpcRequest& call, const sim::World& world);
  MaybeAction on(const RpcWatchRequest& call, const sim::World& world);
  MaybeAction on(const RpcBytesRead& read, const sim::World& world);
  MaybeAction on(const RpcCancelled& cancelled, const sim::World& world);
  std::uint32_t client_for(Ticket ticket, const Caller& caller, const sim::World& world);

  std::map<std::string, Connection> connections_;  // by the transport's name
  std::map<Ticket, std::uint32_t> tickets_;        // of which client
  std::set<Ticket> own_;                           // of members that ask themselves
  std::uint32_t next_ = kFirstExternalClientClient;
  bool has_newcomer_ = false;  // since departures() was asked
};

}  // namespace orrery::net
