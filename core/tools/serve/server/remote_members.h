// RemoteMembers connects a live world to the cluster members that run in other processes. Outgoing messages use etcd's
// peer protocol, and incoming ones become world actions, so a recording is enough to replay the run. It runs on the
// world's thread; the transport has its own.
//   from: etcd server/etcdserver/api/rafthttp, api/etcdhttp/peer.go
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "serve/peer/peer_transport.h"
#include "serve/tls/tls_terminator.h"
#include "serve/transport/acceptor.h"
#include "sim/world.h"

namespace orrery::net {

class RemoteMembers {
 public:
  using OnWarning = std::function<void(const PeerWarning& warning)>;

  // Binds the addresses but accepts nothing until open(). Fails with Unavailable for an address.
  static Result<std::unique_ptr<RemoteMembers>> listen(const std::vector<SocketAddress>& places,
                                                       std::shared_ptr<PeerTls> tls,
                                                       OnWarning on_error);

  // Up to 3.5 the peer port also serves gRPC; such connections are passed to this callback, on any thread. Set it
  // before open(). Fails with InvalidArgument for a bad certificate.
  using OnCaller = std::function<void(int descriptor)>;
  Result<void> let_in_callers(OnCaller on_caller, const TlsOptions& tls);
  // Starts exchanging messages between the world's first member and its peers. `on_event` is called on another thread
  // when there is something to take().
  void open(const sim::World& world, const std::vector<std::string>& urls,
            std::function<void()> on_event);
  PeerTls* tls() const { return tls_.get(); }
  // Takes the messages that have arrived.
  std::vector<sim::Arrive> take(const sim::World& world);
  // Sends the messages that the world's last action addressed to remote members.
  void send(const sim::World& world);
  FiguresByPeer figures() const {
    return transport_ == nullptr ? FiguresByPeer() : transport_->figures();
  }
  // Updates the peers to the cluster's current members.
  void follow(const sim::World& world);

 private:
  // A request or a snapshot that this member has sent to a peer.
  struct PendingRequest {
    NodeId whom;
    std::uint64_t number = 0;  // the member's number for the call or the transfer
    rpc::Request request;
    bool is_snapshot = false;
  };

  RemoteMembers() = default;

  Acceptor::Handlers handlers(bool is_secure);

  void send(const sim::World& world, const server::Packet& packet);
  void ask(NodeId whom, const server::CallRequest& call);
  void post(NodeId whom, const server::SnapshotPost& post);
  // Returns nothing if the request has been answered directly.
  std::optional<sim::Arrive> arrival_of(const PeerEvents::Page& page, const sim::World& world);
  std::optional<sim::Arrive> arrival_of(const PeerEvents::Answer& answer);

  // A peer listen address.
  struct PeerEntrance {
    std::unique_ptr<Acceptor> acceptor;
    bool is_secure = false;
  };

  std::shared_ptr<PeerTls> tls_;
  OnWarning on_error_;
  std::unique_ptr<PeerTransport> transport_;    // null before open()
  OnCaller on_caller_;                          // if empty, only members are accepted
  std::unique_ptr<TlsTerminator> callers_tls_;  // null if peers connect without TLS
  std::vector<PeerEntrance> entrances_;
  server::Membership known_;                  // as of the last follow()
  std::map<CallId, PendingRequest> pending_;  // requests that await an answer
  std::map<CallId, PeerRequest> to_answer_;   // peers' requests that await this member's response
};

}  // namespace orrery::net
