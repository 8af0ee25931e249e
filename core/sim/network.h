// Network is the simulated network: the messages in flight and the links that are cut. Each link has independent FIFO
// channels, and only the first message of a channel can be delivered.
//   invariant: on each channel, sequence numbers increase by one and due times never decrease.
//   units:   due is virtual time (nanoseconds).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "base/containers/ordered_map.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "base/strong_types.h"
#include "server/simulator/packet.h"
#include "sim/action.h"

namespace orrery::sim {

struct InFlight {
  std::uint64_t number = 0;
  Nanos due;  // when the default schedule delivers it
  server::Payload payload;

  ORRERY_FIELDS(number, due, payload);
  friend bool operator==(const InFlight&, const InFlight&) = default;
};

struct ChannelState {
  Sequence<InFlight> queue;
  std::uint64_t sent = 0;  // the number of the newest message
  Nanos newest_due;

  ORRERY_FIELDS(queue, sent, newest_due);
  friend bool operator==(const ChannelState&, const ChannelState&) = default;
};

struct DegradedLink {
  LinkQuality quality;
  std::uint64_t draws = 0;  // the messages whose loss and reordering have been decided

  ORRERY_FIELDS(quality, draws);
  friend bool operator==(const DegradedLink&, const DegradedLink&) = default;
};
using DegradedLinks = OrderedMap<std::pair<server::Address, server::Address>, DegradedLink>;

// What a cut link does with a new message. Digests depend on the numbers.
enum class CutKind : std::uint8_t { Drops = 1, Silent = 2 };
using CutLinks = OrderedMap<std::pair<server::Address, server::Address>, CutKind>;

class Network {
 public:
  // Puts a message at the end of its channel. Its due time is at least `due` and never before its predecessor's.
  MessageId send(const server::Packet& packet, Nanos due);

  // Whether nothing is delivered on this link, whichever kind the cut is.
  bool is_cut(const server::Address& from, const server::Address& to) const;
  bool is_silent(const server::Address& from, const server::Address& to) const;
  // Whether the link is cut, and not silently.
  bool drops(const server::Address& from, const server::Address& to) const;
  void cut(const server::Address& from, const server::Address& to, CutKind kind = CutKind::Drops);
  void heal_link(const server::Address& from, const server::Address& to);
  // The default quality makes the link healthy again.
  void degrade(const server::Address& from, const server::Address& to, const LinkQuality& quality);
  // Null if the link is healthy.
  DegradedLink* edit_degraded(const server::Address& from, const server::Address& to);
  const DegradedLinks& degraded() const { return degraded_; }
  // Reports whether the packet was sent on a connection whose reset has not yet reached the sender. The process now
  // at that address does not know the connection, so the packet is dropped.
  // from: RFC 9293, 3.10.7.1 (a segment for a connection that does not exist)
  bool is_reset(const server::Packet& packet) const;

  // The oldest message of the channel, or null.
  const InFlight* front(const ChannelId& id) const;
  const InFlight* find(const MessageId& id) const;
  // Delays the message by `by`, and later messages on its channel as far as needed to stay in order.
  // requires: find(id)
  void delay(const MessageId& id, Nanos by);
  // Removes and returns the message. requires: find(id)
  server::Packet take(const MessageId& id);
  // Overwrites the channel's state, for a world that mirrors another world's messages (merged_cluster.h).
  void replace(const ChannelId& id, ChannelState state);
  // Removes a channel that will not be used again.
  // requires: nothing is in flight on it
  void forget(const ChannelId& id) { channels_.erase(id); }
  // Drops all messages in flight from one address to another. Returns the channels that were not empty.
  std::vector<ChannelId> clear(const server::Address& from, const server::Address& to);

  const OrderedMap<ChannelId, ChannelState>& channels() const { return channels_; }
  const CutLinks& cuts() const { return cuts_; }
  std::uint64_t in_flight() const { return in_flight_; }

  template <class F>
  void fields(F&& f) const {
    f("channels_", channels_), f("cuts_", cuts_), f("in_flight_", in_flight_);
    if (!degraded_.empty()) f("degraded", degraded_);
  }
  friend bool operator==(const Network&, const Network&) = default;

 private:
  OrderedMap<ChannelId, ChannelState> channels_;
  CutLinks cuts_;
  std::uint64_t in_flight_ = 0;  // messages in all channels
  DegradedLinks degraded_;
};

}  // namespace orrery::sim
