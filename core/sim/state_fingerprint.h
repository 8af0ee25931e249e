// Computes a digest of a world's content that ignores timing, so that two schedules with the same outcome count as
// one state. It covers members, clients and messages, but not clocks, deadlines, the event queue or the step count. A
// member that a step did not touch keeps its digest.
#pragma once

#include <cstdint>
#include <vector>

#include "base/digest.h"
#include "sim/world.h"

namespace orrery::sim {

struct WorldContent {
  std::vector<Digest> members;  // n1 first
  Digest rest = 0;

  Digest digest() const { return digest_of(members) ^ rest; }
};

WorldContent content_of(const World& world);
// Computes the same incrementally, for a world that is a few steps after `before`.
WorldContent content_of(const World& world, const World& before, const WorldContent& known);

}  // namespace orrery::sim
