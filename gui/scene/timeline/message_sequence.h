// Collects the messages in an interval, except heartbeats, and marks the causes and effects of the step at the
// cursor. Causality is the happened-before relation: two events are ordered if they occur at the same member or
// client, or if a message leads from one to the other.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "server/packet.h"
#include "sim/timeline.h"

namespace orrery::scene {

// The causal relation to the step at the cursor.
enum class Causality : std::uint8_t { Cause, Effect, None };

struct MessageArrow {
  server::Address from;
  server::Address to;
  std::string words;     // "entry 6", "yes"
  std::size_t sent = 0;  // position; 0 = before this stretch
  std::size_t came = 0;
  Causality tie = Causality::None;

  friend bool operator==(const MessageArrow&, const MessageArrow&) = default;
};

// A notable local event at a member.
struct TrafficEvent {
  std::uint32_t member = 0;
  std::string words;  // "to disk"; empty = it has no short name
  std::string full;   // the sentence
  std::size_t position = 0;
  Causality tie = Causality::None;

  friend bool operator==(const TrafficEvent&, const TrafficEvent&) = default;
};

struct Traffic {
  std::vector<server::Address> parties;  // clients, then members
  std::vector<MessageArrow> letters;     // by arrival
  std::vector<TrafficEvent> operations;
  std::size_t causes = 0;
  std::size_t effects = 0;
};

// Collects the steps after `from` and up to `to` on the current branch.
Traffic traffic_between(const sim::Timeline& timeline, std::size_t from, std::size_t to);

}  // namespace orrery::scene
