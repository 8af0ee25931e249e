// Trouble: what a member says in its log of another that it doesn't hear, or that it turns away, in etcd's words.
//   used by: peer_context.h, incoming_connection.cc, peer_transport.cc, live_server_peers.cc; cli (etcd.cc) prints it
//   uses:    peer_identity.h
//   from:    etcd server/etcdserver/api/rafthttp stream.go (run, dial), http.go (checkClusterCompatibilityFromHeader),
//            util.go (checkPostResponse), probing_status.go (monitorProbingStatus)
//   differs: each is said once, until that member is heard again; etcd says it each time, hundreds a minute.
#pragma once

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include "net/peer/message_stream.h"
#include "net/peer/peer_identity.h"

namespace orrery::net {

struct Trouble {
  NodeId with;                 // 0 = somebody who called and isn't known
  std::string words;           // as since 3.5
  std::string fields;          // JSON, with a comma before each
  std::string plain;           // the line as before 3.5
  std::string about = {};      // the same words about the same thing are said once of a member
  bool is_error = false;       // otherwise a warning
  bool is_plain_error = true;  // likewise, before 3.5
  std::string_view package = "rafthttp";
};

// Whoever calls, and isn't let in by TLS. `endpoint`: "peer" or "client".
Trouble kept_out(std::string_view endpoint, const std::string& address, const std::string& why);
// Whoever calls for another cluster, or as another version; `head` is his request's, `why` as in why_refused().
Trouble turned_away(const PeerIdentity& self, std::string_view head, const std::string& why);
// Whoever calls with what cannot be read.
Trouble not_understood(const PeerIdentity& self, NodeId whom, const std::string& why);
// Whoever calls with a message for another member.
Trouble meant_for_another(const PeerIdentity& self, NodeId whom, NodeId other);
// Whoever wants a stream, and is no member.
Trouble unknown_caller(const PeerIdentity& self, NodeId whom);

Trouble unreached(NodeId whom, const std::string& why);
// This host's clock is so far ahead of the member's.
Trouble clock_behind(NodeId whom, std::chrono::nanoseconds ahead);

// What a member answers to a stream's dial, or to a posted message, that it turns away. `cluster` is its own.
struct Refusal {
  NodeId whom;
  std::string why;
  std::string cluster;
};
// None = etcd says nothing of it.
std::vector<Trouble> refused_dial(const PeerIdentity& self, const Refusal& refusal);
std::vector<Trouble> refused_post(const PeerIdentity& self, const Refusal& refusal);

// A stream that was heard has broken off.
std::vector<Trouble> lost_stream(const PeerIdentity& self, NodeId whom, StreamKind kind,
                                 const std::string& why);

// Nobody could be told yet that this member is there, for there is no leader.
Trouble unpublished(NodeId self, const std::string& name, const std::vector<std::string>& urls,
                    std::chrono::seconds time_limit);

}  // namespace orrery::net
