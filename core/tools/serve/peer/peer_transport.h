// PeerTransport implements etcd's rafthttp protocol, which connects a member to peers in other processes. Each member
// dials its peers and receives on two streams, one for appends and one for everything else; it sends on the streams
// that they have dialed. Until a stream exists, each message is sent as its own POST. One thread polls all sockets,
// and senders write directly when the socket has room.
// limits: the queue for a slow or unreachable peer is bounded, and further messages are dropped, as Raft allows.
//   from: etcd server/etcdserver/api/rafthttp transport.go, peer.go
#pragma once

#include <array>
#include <deque>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "platform/wake_pipe.h"
#include "serve/peer/incoming_connection.h"
#include "serve/peer/outgoing_connection.h"

struct pollfd;

namespace orrery::net {

class PeerTransport {
 public:
  // `on_event` is called by the transport's thread when there is something to take().
  PeerTransport(const PeerIdentity& self, std::shared_ptr<PeerTls> tls,
                std::function<void()> on_event);
  ~PeerTransport();
  PeerTransport(const PeerTransport&) = delete;
  PeerTransport& operator=(const PeerTransport&) = delete;

  // These methods may be called from any thread. Takes over an accepted connection to this member's peer address.
  void adopt(int descriptor, bool is_secure);
  // Updates the set of peers to the cluster's current members.
  void follow(const PeerTable& table);
  void send(NodeId to, const raftpb::Message& message);
  // The result arrives as an event with the same call ID.
  void post_snapshot(NodeId to, CallId call_id, const raftpb::Message& message, const Bytes& db);
  void ask(NodeId to, CallId call_id, const PeerRequest& request);
  // Replies to a peer that posted a snapshot or requested a page.
  void answer(CallId call_id, const PeerAnswer& answer);
  PeerEvents take();
  // Returns the measurements of all past and present peers.
  FiguresByPeer figures();

 private:
  static constexpr std::size_t kKinds = 2;  // the number of stream kinds
  static constexpr auto kFirstLook = std::chrono::seconds(5);

  // The connections to another member, or to a sender that is not in the member list yet.
  struct Peer {
    std::vector<std::string> urls;
    std::size_t picked = 0;  // selects the URL to try; advances on failure
    std::array<PeerClock::time_point, kKinds> next_dial{};
    std::deque<Bytes> posts;  // messages waiting to be sent by POST
    int posting = 0;          // posts in flight

    const std::string& url() const { return urls[picked % urls.size()]; }
  };
  using StreamKey = std::pair<NodeId, StreamKind>;

  void run();
  Peer* find(NodeId id);
  void post(NodeId to, const Bytes& message);
  void begin_posts(NodeId to);
  void on_posted(NodeId to, const PeerAnswer& answer);
  void begin_request(NodeId to, const PeerRequest& request, QuestionLine::Done done);
  void dial_streams(PeerClock::time_point now);
  bool hears(NodeId from, StreamKind kind) const;
  // Reports whether any stream to or from that peer is connected.
  bool is_linked(NodeId id) const;
  void serve_incoming(const std::vector<pollfd>& polled, std::size_t count);
  void serve_outgoing(const std::vector<pollfd>& polled, std::size_t from);
  void attach(IncomingConnection& line);
  void detach(const IncomingConnection& line);
  void write_signs(PeerClock::time_point now);
  void compare_clocks(PeerClock::time_point now);
  void end_stream(const StreamLine& stream);
  Callee callee(const Peer& peer) const { return {.url = peer.url(), .tls = tls_.get()}; }
  int poll_timeout() const;

  std::mutex mutex_;  // guards all below but the thread
  std::shared_ptr<PeerTls> tls_;
  PeerContext peer_context_;
  std::map<NodeId, Peer> peers_;
  std::list<std::unique_ptr<IncomingConnection>> incoming_;
  std::list<std::unique_ptr<OutgoingConnection>> outgoing_;
  std::map<StreamKey, IncomingConnection*> streams_;  // the streams that carry messages to peers
  PeerClock::time_point next_sign_;
  // When to probe the peers' clocks.
  PeerClock::time_point next_look_ = PeerClock::now() + kFirstLook;
  bool stopping_ = false;
  std::function<void()> on_event_;
  platform::WakePipe wake_pipe_;
  std::thread thread_;
};

}  // namespace orrery::net
