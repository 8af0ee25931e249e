// RunHarm is what has gone wrong in a scenario, in a form that another scenario can have too. Shrink keeps it.
//
// An invariant of etcd's internals, such as CiCoupled, is usually violated long before anyone could notice, and by far
// fewer lines. So it is the harm only if no client and no operator could see another.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "script/scenario/player.h"
#include "trace/result/client_result.h"

namespace orrery::fuzz {

struct RunHarm {
  struct Broken {
    std::string invariant;
    std::string panic = {};  // the wording of a panic's message
    bool stands = false;     // it could have held again by the end, and does not
  };
  struct HarmedLine {
    std::uint64_t id = 0;
    result::ClientResult got;
  };

  std::vector<Broken> broken = {};
  std::optional<HarmedLine> line = {};
  bool is_internal = false;

  bool empty() const { return broken.empty() && !line; }
};

// The harm of the lines that the player has played. The line with the ID `chosen` counts if its result is bad at all.
// Otherwise a failed request counts only in a run without a violation, since it is often just what a fault does.
RunHarm harm_of(const scenario::UserLines& lines, const scenario::LinePlayer& player,
                std::uint64_t chosen = 0);
bool has_harm(const scenario::UserLines& lines, const scenario::LinePlayer& player,
              const RunHarm& harm);
// The position at which all of it shows. requires: has_harm()
std::size_t position_of(const RunHarm& harm, const scenario::LinePlayer& player);
// "line 9 still misses DELETE k1, and the run still violates ...". requires: has_harm()
std::string harm_text(const scenario::UserLines& lines, const scenario::LinePlayer& player,
                      const RunHarm& harm);

}  // namespace orrery::fuzz
