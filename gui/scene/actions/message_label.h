// Describes a message for the cluster diagram: its label, whether it signals success or rejection, and the entry that
// it carries.
#pragma once

#include <cstdint>
#include <string>

#include "sim/world.h"

namespace orrery::scene {

inline constexpr std::size_t kCarriedCharacters = 18;

struct MessageLabel {
  // Beat is a message that is not narrated, such as a heartbeat. It is drawn as a dot.
  enum class Tone : std::uint8_t { Plain, Yes, No, Beat };
  std::string text;  // "RequestVote", "AppendEntries 6", "matchIndex 6"
  Tone tone = Tone::Plain;
  std::uint64_t entry = 0;  // the one entry that it brings; 0 = none or several
  std::uint64_t term = 0;   // of that entry
};

MessageLabel carried_by(const sim::World& world, const server::Payload& payload);

}  // namespace orrery::scene
