// Builds etcd's log warnings about peers that are unreachable or rejected.
//   differs: Orrery logs each warning about a failed peer connection once, until that peer responds again. etcd logs
//            every occurrence, hundreds per minute.
//   from:    etcd server/etcdserver/api/rafthttp stream.go (run, dial), http.go (checkClusterCompatibilityFromHeader),
//            util.go (checkPostResponse), probing_status.go (monitorProbingStatus)
#pragma once

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include "serve/peer/message_stream.h"
#include "serve/peer/peer_identity.h"

namespace orrery::net {

struct HttpHead;

struct PeerWarning {
  NodeId with;                 // 0 for an unknown caller
  std::string message;         // the message from etcd 3.5 on
  std::string fields;          // JSON, with a comma before each
  std::string plain;           // the message in capnslog format (before 3.5)
  std::string about = {};      // the subject; a warning is logged once per subject and member
  bool is_error = false;       // otherwise a warning
  bool is_plain_error = true;  // the same as is_error, before 3.5
  std::string_view package = "rafthttp";
};

// A caller was rejected by TLS. `endpoint` is "peer" or "client".
PeerWarning kept_out(std::string_view endpoint, const std::string& address, const std::string& why);
// A caller has the wrong cluster ID or version. `head` is its request header, and `why` comes from why_refused().
PeerWarning turned_away(const PeerIdentity& self, const HttpHead& head, const std::string& why);
// A caller sent a message that cannot be decoded.
PeerWarning not_understood(const PeerIdentity& self, NodeId whom, const std::string& why);
// A caller sent a message addressed to another member.
PeerWarning meant_for_another(const PeerIdentity& self, NodeId whom, NodeId other);
// A caller that is not a member requested a stream.
PeerWarning unknown_caller(const PeerIdentity& self, NodeId whom);

PeerWarning unreached(NodeId whom, const std::string& why);
// This host's clock is ahead of the member's by `ahead`.
PeerWarning clock_behind(NodeId whom, std::chrono::nanoseconds ahead);

// A peer's rejection of a stream or of a posted message. `cluster` is the peer's cluster ID.
struct Refusal {
  NodeId whom;
  std::string why;
  std::string cluster;
};
// Returns no warnings where etcd logs none.
std::vector<PeerWarning> refused_dial(const PeerIdentity& self, const Refusal& refusal);
std::vector<PeerWarning> refused_post(const PeerIdentity& self, const Refusal& refusal);

// Returns the warnings for an incoming stream that has broken off.
std::vector<PeerWarning> lost_stream(const PeerIdentity& self, NodeId whom, StreamKind kind,
                                     const std::string& why);

// This member could not publish its attributes, because there is no leader.
PeerWarning unpublished(NodeId self, const std::string& name, const std::vector<std::string>& urls,
                        std::chrono::seconds time_limit);

}  // namespace orrery::net
