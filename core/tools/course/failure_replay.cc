#include "course/failure_replay.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "narration/narration.h"
#include "script/runs/run_file.h"

namespace orrery::course::function_grader {

namespace {

const Sequence<sim::CommandMark>& lines_of_run(const sim::Timeline& run) {
  return run.branches()[run.branch()].commands;
}

// The positions at which Step stops between `begin` and `end`.
std::vector<std::size_t> stops_between(const sim::Timeline& run, std::size_t begin,
                                       std::size_t end) {
  std::vector<std::size_t> out;
  sim::World world(run.config());
  for (std::size_t at = 1; at < end; ++at) {
    const sim::World before = world;
    const sim::Action action = run.action_before(at);
    if (!world.perform(action)) break;
    if (at <= begin) continue;
    if (narration::narrate(before, action, world).sentence.rank <= narration::Rank::Story)
      out.push_back(at);
  }
  out.push_back(end);  // always include the last step
  return out;
}

// Returns 0 if the whole run is within the limit on presses.
std::size_t last_presses(const sim::Timeline& run, std::size_t step) {
  const std::vector<std::size_t> stops = stops_between(run, 0, step);
  return stops.size() > kMaxPresses ? stops[stops.size() - kMaxPresses - 1] : 0;
}

}  // namespace

sim::Timeline shown_up_to(const sim::Timeline& run, std::size_t step, std::size_t begin) {
  if (begin == 0 || begin >= step) begin = last_presses(run, step);
  sim::Timeline out(run.config());
  const Sequence<sim::CommandMark>& lines = lines_of_run(run);
  auto line = lines.begin();
  for (std::size_t at = 0; at < step; ++at) {
    const bool begins = begin > 0 && at == begin;
    if (begins) out.begin_command(std::string(kBegin));
    const auto first = line;
    for (; line != lines.end() && line->at <= at; ++line) out.begin_command(line->line);
    // A command that spans the start has no line of its own there.
    if (begins && line == first) out.begin_command("step");
    if (!out.perform(run.action_before(at + 1))) break;
  }
  return out;
}

script::SavedRun step_by_step(const sim::Timeline& run) {
  script::SavedRun out = script::record(run);
  sim::World world(run.config());
  std::size_t at = 0;
  for (script::RecordedCommand& command : out.commands) {
    for (const script::RecordedAction& some : std::exchange(command.actions, {})) {
      for (std::uint64_t i = 0; i < some.times; ++i) {
        const sim::Action action = run.action_before(++at);
        if (!world.perform(action)) return out;
        command.actions.push_back(
            {.text = sim::to_text(action), .digest = script::low_digest(world.digest())});
      }
    }
  }
  return out;
}

std::size_t presses_of(const sim::Timeline& shown) {
  const Sequence<sim::CommandMark>& lines = lines_of_run(shown);
  const auto begin = std::ranges::find(lines, kBegin, &sim::CommandMark::line);
  return stops_between(shown, begin == lines.end() ? 0 : begin->at, shown.position()).size();
}

}  // namespace orrery::course::function_grader
