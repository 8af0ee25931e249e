// Violation describes an invariant that does not hold, as a value that the console can print, the debugger can
// display and a test can match.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/field_reflection.h"
#include "base/strong_types.h"

namespace orrery {

// The things that a sentence names, in its order.
struct Involved {
  std::vector<std::uint32_t> members = {};
  std::vector<std::string> keys = {};
  std::vector<LeaseId> leases = {};
  // Raft knows members only by their IDs. invariants::members_of() gives the numbers of both lists.
  std::vector<NodeId> nodes = {};

  friend bool operator==(const Involved&, const Involved&) = default;
};

struct Violation {
  std::string invariant;  // what should hold, e.g. "WatchOrdered"; the same text each time
  std::string sentence;   // what was found instead, with names and numbers
  Involved about = {};    // it repeats the sentence, so digests and comparisons leave it out

  ORRERY_FIELDS(invariant, sentence);

  friend bool operator==(const Violation& a, const Violation& b) {
    return a.invariant == b.invariant && a.sentence == b.sentence;
  }
};

using Violations = std::vector<Violation>;

}  // namespace orrery
