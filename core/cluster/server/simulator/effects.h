// Effects is the only interface through which a lane phase affects anything outside its own member, such as sending
// packets or drawing seeded random values. World::perform (core/sim/world.h) creates one per step.
// It holds references, so it is never part of a world.
//   note: it is here and not in base because it sends packets.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "base/condition_trace.h"
#include "base/seeded_random.h"
#include "base/strong_types.h"
#include "server/settings.h"
#include "server/simulator/endpoint_states.h"
#include "server/simulator/packet.h"
#include "server/simulator/peer_streams.h"
#include "server/startup/stop_reason.h"

namespace orrery::server {

// A member's panic, which is part of the simulation and not a failure of Orrery. Effects::panic throws it, and
// World::perform catches it.
struct MemberPanic {
  std::string text;
  StopReason reason = StopReason::Other;
};

class Effects {
 public:
  Effects(Nanos now, std::uint64_t seed, const Settings& settings, std::vector<std::string>* notes)
      : now_(now), seed_(seed), settings_(settings), notes_(notes) {}

  Nanos now() const { return now_; }

  const Settings& settings() const { return settings_; }

  void see_streams(const PeerStreams& streams, Nanos world_time) {
    streams_ = &streams;
    world_time_ = world_time;
  }
  // Returns the stream between two members, with its time on this member's clock.
  PeerStream stream_between(std::uint32_t one, std::uint32_t other) const {
    PeerStream out = streams_ == nullptr ? PeerStream{} : streams_->between(one, other);
    if (out.has_timed_out(world_time_)) out.open_since.reset();
    if (out.open_since) *out.open_since += now_ - world_time_;
    return out;
  }

  bool has_idle_connection(std::uint32_t caller, std::uint32_t callee) const {
    return streams_ != nullptr && streams_->has_idle_connection(caller, callee, world_time_);
  }

  // For a client's step.
  void see_endpoints(const EndpointStates& endpoints) { endpoints_ = endpoints; }
  const EndpointStates& endpoints() const { return endpoints_; }

  std::uint64_t draw(Purpose purpose, std::uint64_t owner, std::uint64_t counter) const {
    return orrery::draw(seed_, purpose, owner, counter);
  }

  void send(Packet packet) {
    if (settings_.hashes_prose()) hash_prose(packet.payload);
    if (sent_ != nullptr) sent_->push_back(packet);
    outbox_.push_back(std::move(packet));
  }
  // For the debugger, which also follows the packets that the network loses.
  void copy_packets_to(std::vector<Packet>* sent) { sent_ = sent; }

  [[noreturn]] void panic(std::string text, StopReason reason = StopReason::Other) const {
    throw MemberPanic{std::move(text), reason};
  }

  // A note is a sentence about this step for the user, and never changes what happens. Callers check noting() to avoid
  // formatting one that is not collected.
  bool noting() const { return notes_ != nullptr; }

  void note(std::string sentence) const {
    if (notes_ != nullptr) notes_->push_back(std::move(sentence));
  }

  std::vector<Packet>& outbox() { return outbox_; }

 private:
  Nanos now_;
  std::uint64_t seed_;
  const Settings& settings_;
  std::vector<std::string>* notes_;
  std::vector<Packet> outbox_;
  std::vector<Packet>* sent_ = nullptr;   // not state
  const PeerStreams* streams_ = nullptr;  // not state
  Nanos world_time_;
  EndpointStates endpoints_;
};

}  // namespace orrery::server
