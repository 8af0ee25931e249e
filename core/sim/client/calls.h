// Call is the history's record of one call: what was asked, by whom, and what came of it. The invariants and the
// debugger read it long after the call has ended.
//
// While the call is open, the record also holds the variables of the two loops that work on it. Each has a struct of
// its own, and the first of them sees nothing else:
//
//   UnaryCall      connections/unary_call.h   clientv3's attempts to get one request through
//   CommandState   etcdctl/command_state.h    etcdctl's way through a command of several requests
//
//   invariant: a call's timestamps and response never change once it has returned.
//   in: legacy/digests.cc
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/containers/sequence.h"
#include "base/digest.h"
#include "proto/rpc/rpc.h"
#include "server/simulator/packet.h"
#include "sim/client/connections/unary_call.h"
#include "sim/client/etcdctl/command_state.h"
#include "sim/client/print_style.h"

namespace orrery::client {

struct Call : UnaryCall, CommandState {
  // -- What was asked
  std::string line;  // the command as it was typed
  rpc::Request request;
  PrintStyle style;
  std::vector<std::uint32_t> endpoints;  // those that it was given; empty = all
  bool fixed_via = false;                // it was given only `via`

  // -- By whom. A call with none of the last three is a command of the user's.
  std::uint64_t process = 0;
  std::uint64_t program = 0;          // the program that gets the result
  bool is_keep_alive = false;         // that program passes it on to its keep-alive stream
  std::uint64_t login_for_watch = 0;  // the watch that waits for this login

  // -- What came of it
  std::optional<Nanos> returned;
  std::optional<server::CallAnswer> answer;  // set together with `returned`
  Sequence<Blob> chunks;                     // those of a snapshot, which come before the answer

  bool hashes_all = false;  // not state: see digests_omit_client_progress()

  // The request that the call is busy with, once it has logged in.
  const rpc::Request& pending_request() const {
    return auxiliary.empty() ? request : auxiliary.front();
  }
  // Whether it goes to each endpoint in turn and is at one of them now, so that no other will do.
  bool is_at_own_endpoint() const {
    const bool logs_in_once = auth.is_pending && plan.logins == CallPlan::Logins::Once;
    return each && plan.lists_members_at.empty() && !logs_in_once;
  }

  template <class F>
  void fields(F&& f) const {
    f("line", line), f("request", request), f("endpoints", endpoints), f("fixed_via", fixed_via);
    f("process", process), f("program", program), f("is_keep_alive", is_keep_alive);
    f("login_for_watch", login_for_watch);
    UnaryCall::fields(f), CommandState::fields(f);
    f("returned", returned), f("answer", answer), f("chunks", chunks);
  }
  Digest digest() const;
  friend bool operator==(const Call&, const Call&) = default;
};

}  // namespace orrery::client
