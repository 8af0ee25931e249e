// PeerStreams records which connections between simulated members are open, and since when. etcd keeps a stream open
// between every two members, even two followers that exchange no Raft messages, and decides from these streams whether
// a membership change is safe and who takes over from a leader that shuts down.
//   note: it follows from the starts, crashes, pauses, silent cuts and calls so far, and so is not part of any digest.
//   from: etcd server/etcdserver/api/rafthttp peer_status.go, transport.go (ActiveSince)
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "base/strong_types.h"

namespace orrery::server {

inline constexpr Nanos kPeerReadTimeout = seconds(5);  // etcd's ConnReadTimeout

struct PeerStream {
  std::optional<Nanos> open_since = Nanos(0);  // in the world's time; absent while it is broken
  bool was_broken = false;
  std::optional<Nanos> silent_since = {};  // since when a reader with a timeout has heard nothing
  // One end is paused, or the link is silent. A request between the two then neither fails nor gets an answer.
  bool hangs = false;
  bool drops_packets = false;  // the link is silent, so not even a new connection is made

  // Whether a reader has closed the stream for lack of link heartbeats.
  bool has_timed_out(Nanos now) const {
    return silent_since && now >= *silent_since + kPeerReadTimeout.value();
  }

  ORRERY_FIELDS(open_since, was_broken, silent_since, hangs, drops_packets);
  friend bool operator==(const PeerStream&, const PeerStream&) = default;
};

class PeerStreams {
 public:
  // Members are named by their address numbers.
  PeerStream between(std::uint32_t one, std::uint32_t other) const {
    const PeerStream* found = changed_.find(ends(one, other));
    return found == nullptr ? PeerStream{} : *found;
  }
  void set(std::uint32_t one, std::uint32_t other, const PeerStream& stream) {
    changed_.put(ends(one, other), stream);
  }

  // A call between members has an HTTP connection of its own, which the next call can use once it is answered. The
  // listener closes such an idle connection after its read timeout. A new member has one from asking for the cluster.
  bool has_idle_connection(std::uint32_t caller, std::uint32_t callee, Nanos now) const {
    const PeerStream stream = between(caller, callee);
    if (!stream.open_since) return false;
    std::optional<Nanos> since = stream.was_broken ? std::nullopt : stream.open_since;
    if (const auto* known = idle_since_.find(MemberPair(caller, callee))) since = *known;
    return since && *since >= *stream.open_since && now < *since + kPeerReadTimeout.value();
  }
  // Without a time, the connection is in use.
  void set_idle_since(std::uint32_t caller, std::uint32_t callee, std::optional<Nanos> since) {
    idle_since_.put({caller, callee}, since);
  }

  friend bool operator==(const PeerStreams&, const PeerStreams&) = default;

 private:
  using MemberPair = std::pair<std::uint32_t, std::uint32_t>;
  static MemberPair ends(std::uint32_t one, std::uint32_t other) {
    return {std::min(one, other), std::max(one, other)};
  }

  OrderedMap<MemberPair, PeerStream> changed_;  // all others have been open from the beginning
  OrderedMap<MemberPair, std::optional<Nanos>> idle_since_;  // by caller and callee
};

}  // namespace orrery::server
