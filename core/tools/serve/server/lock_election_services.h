// Implements the Lock and Election gRPC services. As in etcd, each call runs the client-side recipe on the server,
// using ordinary KV, lease and watch calls under the caller's token, so the world and its recording see only those
// calls. Each recipe is a state machine, and its owner feeds it the responses. A lease that a recipe grants is not
// kept alive (Session.Orphan).
//   from: etcd server/etcdserver/api/v3lock/lock.go, v3election/election.go; clientv3/concurrency/mutex.go,
//         election.go, key.go
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "serve/api/lock_election_messages.h"
#include "serve/api/rpc_events.h"

namespace orrery::net {

class LockElectionServices {
 public:
  // Where a recipe puts the calls that it makes next, and the responses to its caller.
  struct Output {
    std::vector<RpcEvent>& events;
    std::vector<RpcResponse>& responses;
  };

  void begin(Output output, const RecipeRequest& request);
  // Continues the recipe that made this call. Returns false if no recipe did.
  bool on_response(Output output, const client::ExternalClientResponse& client_response);
  // Cancels the recipe of a caller that has left. Returns false if the call has no recipe.
  bool cancel(Output output, CallId call_id);

  std::size_t size() const { return recipes_.size(); }

 private:
  enum class Phase : std::uint8_t {
    Grant,       // grant a lease, if the caller gave none
    Try,         // create the caller's key unless it exists
    FindOwner,   // find the newest key older than the caller's
    AwaitOwner,  // until that key is deleted
    Confirm,     // check that the caller's key still exists
    Simple,      // one request, whose response ends the call
    FindLeader,  // Observe: read the current leader's key
    AwaitLeader,
    FollowLeader
  };
  struct Recipe {
    CallId call_id = 0;  // the caller's
    Caller caller;
    ExtraMethod method = ExtraMethod::Lock;
    ExtraRequest request;
    Phase phase = Phase::Simple;
    CallId awaited = 0;  // the pending internal call; 0 = none
    Blob key;
    std::int64_t revision = 0;  // the revision that created the caller's key
    rpc::ResponseHeader header;
  };

  void call(Output output, Recipe& recipe, rpc::Request request);
  void watch(Output output, Recipe& recipe, rpc::WatchCreateRequest request);
  void unwatch(Output output, Recipe& recipe);
  // An empty `answer` ends the call without a response.
  void end(Output output, Recipe& recipe, Result<std::optional<Bytes>> answer);
  void start(Output output, Recipe& recipe);
  void try_to_acquire(Output output, Recipe& recipe);
  void find_owner(Output output, Recipe& recipe);
  void acquired(Output output, Recipe& recipe);
  void on_answer(Output output, Recipe& recipe, const rpc::Response& response);
  void on_txn(Output output, Recipe& recipe, const rpc::TxnResponse& txn);
  void on_range(Output output, Recipe& recipe, const rpc::RangeResponse& range);
  void on_simple(Output output, Recipe& recipe, const rpc::Response& response);
  void on_watch(Output output, Recipe& recipe, const rpc::WatchResponse& response);
  void observe(Output output, Recipe& recipe);

  std::map<CallId, Recipe> recipes_;         // by the caller's call ID
  std::map<CallId, CallId> recipe_by_call_;  // maps an internal call to its caller's call ID
};

}  // namespace orrery::net
