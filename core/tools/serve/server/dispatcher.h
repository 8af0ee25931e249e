// Dispatcher routes requests from the endpoints to their handlers, and responses back to the callers. Most requests
// go to the world. The Lock and Election services and the health probes make internal calls, whose responses are
// consumed here.
//   from: etcd server/etcdserver/api/v3rpc/interceptor.go (monitorLeader)
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "platform/disk_mirror/fsync_thread_pool.h"
#include "serve/api/kv_operation_metrics.h"
#include "serve/api/rpc_events.h"
#include "serve/api/version_metrics_pages.h"
#include "serve/server/endpoints.h"
#include "serve/server/health_probes.h"
#include "serve/server/jwt_translation.h"
#include "serve/server/lock_election_services.h"
#include "sim/world.h"

namespace orrery::net {

class Dispatcher {
 public:
  explicit Dispatcher(Endpoints& endpoints) : endpoints_(&endpoints) {}

  // Makes clients send and receive JWTs signed with this key, instead of the simulator's own (jwt_translation.h).
  void exchange_tokens(std::shared_ptr<const TokenKey> key) {
    tokens_ = JwtTranslation(std::move(key));
  }

  // Includes this pool's fsync times in the metrics. The pool must outlive the dispatcher.
  void show_syncs(const platform::SyncPool& pool) { syncs_ = &pool; }

  // Includes the traffic to members in other processes in the metrics.
  void show_others(std::function<FiguresByPeer()> figures) { others_ = std::move(figures); }

  // Returns the events to submit to the world: the clients' requests and the next calls of the Lock and Election
  // services. Read-only HTTP pages are answered at once. `now` is the host's time.
  std::vector<RpcEvent> dispatch(std::vector<Incoming> incoming, const sim::World& world,
                                 Nanos now);
  void on_response(const client::ExternalClientResponse& response, const sim::World& world);
  // Sends all queued responses.
  void send();
  // Sends call responses at once. Watch events follow with the next Endpoints::take().
  void send_answers();
  // Ends streams on members that have had no leader for three checks, made once per simulated election timeout.
  void end_leaderless_streams(const sim::World& world);
  // Updates the operation counts for /metrics. Call it after each step.
  void count_operations(const sim::World& world) { operations_.see(world); }
  // Reports whether the Lock and Election services have further calls to dispatch.
  bool has_more() const { return !follow_ups_.empty(); }

 private:
  RpcResponse response_to(const client::ExternalClientResponse& client_response);
  // The leader changes observed for one member.
  struct LeaderChanges {
    NodeId by;
    std::uint64_t changes = 0;

    void see(NodeId leader) {
      if (leader != NodeId(0) && leader != by) ++changes;
      by = leader;
    }
  };

  void forward(RpcEvent event, std::vector<RpcEvent>& events);
  void serve_page(const HttpRequest& request, const sim::World& world, Nanos now,
                  std::vector<RpcEvent>& events);

  Endpoints* endpoints_;
  const platform::SyncPool* syncs_ = nullptr;  // null if no member has a data directory
  std::function<FiguresByPeer()> others_;      // empty if all members are in this process
  JwtTranslation tokens_;
  Probes probes_;
  LockElectionServices recipes_;
  std::vector<RpcEvent> follow_ups_;  // the next calls of Lock and Election
  std::vector<RpcResponse> responses_;
  std::map<std::uint32_t, LeaderChanges> leaders_;
  OperationCount operations_;
  std::map<std::uint32_t, Nanos> ends_;  // members without a leader: when their streams end
  // The watchers of a key get equal responses one after another, so these are encoded once.
  std::optional<rpc::WatchResponse> last_watch_response_;
  Bytes last_watch_message_;
};

}  // namespace orrery::net
