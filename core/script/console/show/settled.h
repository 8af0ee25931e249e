// Settled: is there nothing left to do but heartbeats?
//   used by: the command settle, the term `settled`, leader_retry.cc, whoever lets go what is held    uses: sim
//   ideas:   every call answered; every member that the leader reaches has applied what the leader has committed;
//            no message on its way but heartbeats; no watcher behind; no compaction running. What is cut off or held
//            is left out: it waits for somebody's hand, not for time.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/world.h"

namespace orrery::lang {

// Channels and lanes, as Hold and ReleaseHold name them.
using HeldParts = std::vector<OneOf<sim::ChannelId, sim::RunLane>>;
HeldParts all_held(const sim::World& world);

// What the world still has to do, as a sentence; none = it is settled.
std::optional<std::string> why_unsettled(const sim::World& world);

// Who asks for votes and may get them; none = nobody. A settled world may have one whose question has not gone out yet.
std::optional<std::string> why_electing(const sim::World& world);

// Is there a member that reaches a majority, so that there is a leader or soon will be?
bool may_elect(const sim::World& world);

// Who has applied less than this is behind, and may still get what he lacks: nothing can be said to be lost there yet.
Index judged_from(const sim::World& world);

}  // namespace orrery::lang
