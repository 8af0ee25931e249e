// Arrival: what comes of a message when it arrives, gets lost, or arrives twice.
//   used by: selected_item.cc    uses: sim, story
//   ideas:   an arrival is tried on a copy of the world, which costs next to nothing; so the sentence is true.
#pragma once

#include <string>

#include "sim/world.h"

namespace orrery::scene {

// "n2 has entry 6 in memory." requires: the message is the first of its channel
std::string arrival_words(const sim::World& world, const sim::MessageId& id);
std::string loss_words(const sim::World& world, const sim::MessageId& id);
std::string repetition_words(const server::Payload& payload);

}  // namespace orrery::scene
