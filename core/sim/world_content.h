// WorldContent: what a world holds, apart from when: two orders of steps that end alike are one state.
//   used by: console (find)    uses: world.h
//   ideas:   members, clients and messages count, with all that they keep; clocks, deadlines, the agenda and the number
//            of steps do not. A member that a step left alone has the digest that it had.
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
// The same, of a world that came from `before` by few steps.
WorldContent content_of(const World& world, const World& before, const WorldContent& known);

}  // namespace orrery::sim
