// PeerProxy listens on a real member's advertised peer URL and forwards to the member, unless a link is cut or held.
//
// It reads the head of each rafthttp request. X-PeerURLs names the member that dialed, and the path says which way
// Raft messages travel: a stream carries them to the dialer, and a POST carries them from it. So a link can be cut in
// one direction. A plain cut closes the connection. A hold or a silent cut stops reading from it, so that its bytes
// arrive after the heal, as TCP would send them again. The same proxy can stand between one client and the member. A
// simulated client is not told of a plain cut, so the proxy loses the bytes and closes the connection at the heal.
// limits: requests that name no sender (forwarded lease calls, hash checks) are refused only if every link to the
// member is cut, and have no latency. While a link loses or reorders messages, all of them take its message stream:
// the stream for appends is stateful, so it is refused, and etcd then counts the peer as inactive.
//   from: etcd server/etcdserver/api/rafthttp (stream.go, pipeline.go, util.go)
#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <string_view>
#include <thread>
#include <tuple>
#include <utility>
#include <vector>

#include "base/result.h"
#include "platform/file_descriptor.h"
#include "serve/transport/acceptor.h"
#include "serve/transport/http_reader.h"
#include "server/simulator/packet.h"
#include "sim/fault_kinds.h"

namespace orrery::real_etcd {

enum class ProxyCut : std::uint8_t { None, Plain, Silent };

// Members and clients are given by number, the sender first.
struct LinkFaults {
  std::set<std::pair<std::uint32_t, std::uint32_t>> cut;
  std::set<std::tuple<std::uint32_t, std::uint32_t, server::Channel>> held;
  // Members whose member list may be outdated. A joining member that asked them would get a wrong ID.
  std::set<std::uint32_t> stale;
  std::map<std::pair<std::uint32_t, std::uint32_t>, sim::LinkQuality> degraded = {};
  std::set<std::pair<std::uint32_t, std::uint32_t>> silent = {};  // some of those in `cut`
  std::map<std::pair<std::uint32_t, std::uint32_t>, ProxyCut> from_clients = {};
  std::map<std::pair<std::uint32_t, std::uint32_t>, ProxyCut> to_clients = {};

  bool cuts_clients() const { return !from_clients.empty() || !to_clients.empty(); }
};

// The state of all links, which the proxies' threads share.
class PeerLinks {
 public:
  enum class Passage : std::uint8_t { Open, Held, Silent, Lost, Cut };

  void add_member(std::uint32_t no, const std::string& peer_url);
  void set(LinkFaults faults);
  // Returns the state of the link that carries the HTTP request `head`, which was sent to member `to`.
  Passage passage(std::uint32_t to, const net::HttpHead& head) const;
  Passage client_passage(std::uint32_t client, std::uint32_t member) const;
  // The quality of the link that such a request takes, and of the link that its response takes.
  std::pair<sim::LinkQuality, sim::LinkQuality> qualities(std::uint32_t to,
                                                          const net::HttpHead& head) const;

 private:
  mutable std::mutex mutex_;
  std::map<std::string, std::uint32_t, std::less<>> members_;  // by peer URL
  LinkFaults faults_;
};

class PeerProxy {
 public:
  // Listens on `own_port` of 127.0.0.1 (0 = any), and adds the member to `links`. requires: `links` outlives the proxy
  static Result<std::unique_ptr<PeerProxy>> start(PeerLinks& links, std::uint32_t member,
                                                  std::uint16_t member_port,
                                                  std::uint16_t own_port = 0);
  // The same for the connections of one client to the member's client port.
  static Result<std::unique_ptr<PeerProxy>> start_for_client(PeerLinks& links, std::uint32_t client,
                                                             std::uint32_t member,
                                                             std::uint16_t member_port,
                                                             std::uint16_t own_port);
  PeerProxy(const PeerProxy&) = delete;
  PeerProxy& operator=(const PeerProxy&) = delete;
  ~PeerProxy();

  std::uint16_t port() const { return acceptor_->port(); }
  std::string url() const;

 private:
  PeerProxy(PeerLinks& links, std::uint32_t member, std::uint16_t member_port)
      : links_(links), member_(member), member_port_(member_port) {}

  Result<void> listen(std::uint16_t own_port);
  void accept(int descriptor);
  void forward(const platform::Descriptor& dialer);
  PeerLinks::Passage passage(const net::HttpHead& head) const;
  // Across such a link, not even the end of a connection arrives. Returns false if the link has lost what waited.
  bool wait_while_silent(const net::HttpHead& head) const;
  // Waits while the link is held. Returns false if the connection must end.
  bool pass(int to, std::string_view bytes, const net::HttpHead& head) const;

  struct Connection {
    std::atomic<bool> is_over = false;
    std::jthread thread;
  };

  PeerLinks& links_;
  std::uint32_t member_;
  std::uint16_t member_port_;
  std::uint32_t client_ = 0;  // 0 = the proxy is for peers
  std::atomic<bool> is_stopping_ = false;
  std::vector<std::unique_ptr<Connection>> connections_;  // used by the acceptor's thread
  std::unique_ptr<net::Acceptor> acceptor_;
};

// A blocking connection to this port of 127.0.0.1. It is not open if nothing listens there.
platform::Descriptor connect_to_loopback(std::uint16_t port);

}  // namespace orrery::real_etcd
