// Lets Why? and What if? play a scenario again with some of its lines edited.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "replay/scenario_replays.h"
#include "script/scenario/scenario.h"

namespace orrery::scenario {

// How a front end words the row of a `when` that struck at this position. It is only passed as a parameter.
using RowWords = std::function<std::string(const UserLine& line, std::size_t at)>;

// The replays work on a copy of the current branch and its lines. Returns null if the run cannot be played again from
// its lines, or if the callback cancels reading them. The pointer is never compared.
std::shared_ptr<explain::ScenarioReplays> replays_of(EditableScenario& scenario,
                                                     const script::Interpreter& run,
                                                     const ProgressCallback& progress = {},
                                                     const RowWords& words = {});

// The lines of some replays, without any part of a world, so that another thread can make replays of its own.
struct PlainLines {
  sim::WorldConfig config;
  UserLines lines;
  std::vector<explain::ReplayedLine> described;
  std::map<std::size_t, std::optional<std::size_t>> fired_lines;
};
// requires: replays_of() has made them, and they have played nothing yet
PlainLines plain_lines_of(const explain::ScenarioReplays& replays);
// The pointer is never compared. requires: the timeline's current branch has the steps of those lines
std::shared_ptr<explain::ScenarioReplays> replays_of(const sim::Timeline& timeline,
                                                     const PlainLines& lines);

// If the run's current branch is the last replay, as after `without`, gives it the lines of that replay.
// requires: replays_of() has made them
void keep_replayed_lines(const explain::ScenarioReplays& replays, EditableScenario& scenario,
                         script::Interpreter& run);

}  // namespace orrery::scenario
