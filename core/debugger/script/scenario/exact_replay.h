// Plays a branch's lines again so that they give exactly its steps. They nearly always do by themselves, but a rewind
// can end a line at a step at which no line ends, such as between a fault's event and the fault. Plainer lines then
// take the place of the one that differs.
#pragma once

#include <cstddef>

#include "script/scenario/player.h"

namespace orrery::scenario {

// Both are about the timeline's current branch. Errors: Budget, if they are canceled; Corrupt, if `config` cannot take
// its steps. requires: the lines' positions cover the branch in order

struct ExactLines {
  UserLines lines;    // they give the branch's steps
  LinePlayer player;  // at the branch's end
};
Result<ExactLines> exact_lines(const sim::Timeline& timeline, const sim::WorldConfig& config,
                               const UserLines& lines, const ProgressCallback& progress);
// Notes the results in the lines, whose text and positions stay. Returns a player at the branch's end.
Result<LinePlayer> replay_along(const sim::Timeline& timeline, const sim::WorldConfig& config,
                                UserLines& lines, const ProgressCallback& progress);

// Whether the player's steps from `begin` on are those of the timeline's current branch.
bool follows(const LinePlayer& player, const sim::Timeline& timeline, std::size_t begin);

}  // namespace orrery::scenario
