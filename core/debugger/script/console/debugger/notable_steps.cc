#include "script/console/debugger/notable_steps.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "base/text.h"
#include "narration/step_granularity.h"
#include "script/console/debugger/history_scan.h"
#include "script/console/show/show_story.h"
#include "script/language/expression/expression.h"
#include "sim/branches.h"
#include "sim/replay.h"

namespace orrery::script {
namespace {

// Recorded steps are searched in stretches of this length, because a world cannot be stepped backward.
constexpr std::size_t kNotableStretch = 256;
// A stretch is replayed from this much earlier, so that an event of several steps is seen whole.
constexpr std::size_t kNotableOverlap = 32;

std::size_t recorded_length(const Interpreter& on) {
  return on.timeline().branches()[on.timeline().branch()].length();
}

// An event includes the replies of external nodes, and a partition includes all of its cuts.
bool event_goes_on(const Interpreter& on, std::size_t position, const sim::World& world) {
  if (position == recorded_length(on)) return false;
  if (world.awaited_program() != 0) return true;
  const sim::Timeline& timeline = on.timeline();
  return narration::is_act_of_people(timeline.action_before(position)) &&
         narration::is_act_of_people(timeline.action_before(position + 1)) &&
         !sim::begins_line(timeline, position + 1);
}

// The notable events that end after `from` and at `to` at the latest, in order.
std::vector<narration::NarratedStep> notable_between(Interpreter& on, std::size_t from,
                                                     std::size_t to) {
  std::vector<narration::NarratedStep> out;
  std::size_t at = from - std::min(from, kNotableOverlap);
  sim::World world = on.world_at(at);
  std::optional<narration::StepNarration> begun;
  while (at < to) {
    const sim::World before = world;
    sim::walk_on(on.timeline(), at++, world);
    narration::StepNarration step_narration =
        narration::narrate(before, on.timeline().action_before(at), world);
    if (narration::is_notable(step_narration)) begun = std::move(step_narration);
    if (!begun || event_goes_on(on, at, world)) continue;
    if (at > from) out.push_back({at, world.now(), std::move(*begun)});
    begun.reset();
  }
  return out;
}

Result<std::optional<narration::NarratedStep>> next_notable(Interpreter& on) {
  const std::size_t length = recorded_length(on);
  for (std::size_t from = on.timeline().position(); from < length; from += kNotableStretch) {
    if (!on.progress_callback().lasts(from, length)) return on.stopped();
    const auto found = notable_between(on, from, std::min(length, from + kNotableStretch));
    if (!found.empty()) return found.front();
  }
  const narration::StepPress press =
      narration::look_ahead(on.timeline().at_tip() ? on.world() : on.world_at(length),
                            narration::StepPress::to_notable(), on.programs());
  if (press.end() != narration::StepPress::End::Narrated) return std::nullopt;
  return narration::NarratedStep{length + press.steps() + press.replies(), {}, press.telling()};
}

void print_event(Interpreter& on, narration::NarratedStep event) {
  event.when = on.world().now();
  on.say_prose(Piece::Wording::Narration, story_lines(event));
}

}  // namespace

Result<bool> step_to_notable(Interpreter& on) {
  const auto next = next_notable(on);
  if (!next) return fail(next.error());
  if (!*next) return false;
  const std::size_t end = (*next)->position;
  if (!on.timeline().at_tip()) {
    const auto replayed = continue_recorded(on, std::min(end, recorded_length(on)));
    if (!replayed) return fail(replayed.error());
  }
  if (!on.break_met() && on.timeline().position() < end) {
    const auto goal = parse_invariant(text("steps >= {}", end));
    const auto stop = goal ? on.advance(stop_when::Holds{*goal}, std::nullopt) : fail(goal.error());
    if (!stop) return fail(stop.error());
  }
  // A breakpoint may have come first.
  if (on.timeline().position() == end) print_event(on, **next);
  return true;
}

Result<void> back_to_notable(Interpreter& on) {
  for (std::size_t to = std::max<std::size_t>(on.timeline().position(), 1) - 1; to > 0;) {
    if (!on.progress_callback().lasts(0, 0)) return on.stopped();
    const std::size_t from = to - std::min(to, kNotableStretch);
    const auto found = notable_between(on, from, to);
    to = from;
    if (found.empty()) continue;
    const auto gone = on.go_to(found.back().position);
    if (gone) print_event(on, found.back());
    return gone;
  }
  return on.go_to(0);
}

}  // namespace orrery::script
