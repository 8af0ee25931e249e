// Now: how a cluster stands, in a few sentences: for who has gone on alone since the guide last spoke.
//   used by: Guide    uses: gui/stage (scene_model.h)
//   ideas:   made from the world alone, so it is true wherever the reader went.
#pragma once

#include <string>

#include "sim/world.h"

namespace orrery::scene {

// "n3 leads term 2. Entry 6 is on 1 of 3 disks. c1 waits for an answer."
std::string now_words(const sim::World& world);

}  // namespace orrery::scene
