// Runs breakpoints over new steps and over recorded history, in either direction.
//
// A world cannot be stepped backward. Like rr, a reverse scan therefore replays the stretch between the nearest
// checkpoint and the cursor, and then the stretch before that, so each step is replayed at most once.
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "script/console/interpreter.h"
#include "script/language/expression/evaluate.h"
#include "sim/invariants/run_invariants.h"
#include "sim/replay.h"

namespace orrery::script {
namespace {

// The timeline keeps a checkpoint at every multiple of this many steps.
constexpr std::size_t kScanStretch = 1024;

std::size_t stretch_before(std::size_t position) {
  return (position - 1) / kScanStretch * kScanStretch;
}

std::vector<Trigger> triggers_of(const std::vector<Breakpoint>& breakpoints) {
  std::vector<Trigger> out;
  out.reserve(breakpoints.size());
  for (const Breakpoint& one : breakpoints) out.push_back(one.trigger);
  return out;
}

}  // namespace

// The checks of a settled cluster read whole stores, which is too slow to repeat at every step, so they are left out.
std::vector<std::string> Interpreter::violated_at(const sim::World& world, std::size_t position,
                                                  const Sequence<Finding>& findings) const {
  std::vector<std::string> out;
  for (const Finding& one : findings) {
    if (one.position <= position) out.push_back(one.what.invariant);
  }
  for (const Violation& one : invariants::panic_violations(world)) out.push_back(one.invariant);
  for (const WatchedInvariant& one : invariants_) {
    if (!holds(one.invariant, WorldTerms(world, {}, &tracer())).value_or(true))
      out.emplace_back("always");
  }
  return out;
}

TriggerSample Interpreter::sample_at_cursor(const Trigger& trigger) {
  if (trigger.kind != Trigger::Kind::Violation) {
    return sample(trigger, world(), violated_invariants(trigger.expression), tracer());
  }
  const std::size_t position = timeline_.position();
  return sample(trigger, world(),
                violated_at(world(), position, ledger_.findings(timeline_, position)), tracer());
}

void Interpreter::add_breakpoint(Trigger trigger, std::uint64_t stops_from) {
  TriggerSample now = sample_at_cursor(trigger);
  note(text("breakpoint {}: {}", next_break_, to_text(trigger)));
  breakpoints_.push_back({.number = next_break_++,
                          .trigger = std::move(trigger),
                          .hits = 0,
                          .stops_from = stops_from,
                          .at_cursor = std::move(now)});
}

Result<void> Interpreter::delete_breakpoint(std::optional<std::uint64_t> number) {
  const auto deleted = std::erase_if(
      breakpoints_, [&](const Breakpoint& one) { return !number || one.number == *number; });
  if (deleted != 0 || !number) return {};
  return fail(Errc::NotFound, text("there is no breakpoint {}; `breakpoints` lists them", *number));
}

void Interpreter::report_stop(std::vector<std::uint64_t> numbers) {
  for (const Breakpoint& one : breakpoints_) {
    if (std::ranges::find(numbers, one.number) == numbers.end()) continue;
    note(text("breakpoint {} at step {}: {}", one.number, timeline_.position(),
              to_text(one.trigger)));
  }
  stopped_by_ = std::move(numbers);
  break_met_ = true;
}

void Interpreter::check_breakpoints() {
  if (!break_met_) stopped_by_.clear();
  std::vector<std::uint64_t> stopping;
  for (Breakpoint& one : breakpoints_) {
    const TriggerSample before = std::exchange(one.at_cursor, sample_at_cursor(one.trigger));
    if (fires(one.trigger, before, one.at_cursor) && ++one.hits >= one.stops_from) {
      stopping.push_back(one.number);
    }
  }
  if (!stopping.empty()) report_stop(std::move(stopping));
}

std::vector<Interpreter::Hit> Interpreter::scan(const std::vector<Trigger>& triggers,
                                                std::size_t from, std::size_t to) {
  std::vector<Hit> out;
  if (triggers.empty()) return out;
  Sequence<Finding> findings;
  if (std::ranges::any_of(triggers, needs_violations)) findings = ledger_.findings(timeline_, to);
  sim::World replayed = timeline_.world_at(from);
  const auto take = [&](const Trigger& trigger, std::size_t position) {
    if (!needs_violations(trigger)) return sample(trigger, replayed, {}, tracer());
    return sample(trigger, replayed, violated_at(replayed, position, findings), tracer());
  };
  std::vector<TriggerSample> samples;
  samples.reserve(triggers.size());
  for (const Trigger& trigger : triggers) samples.push_back(take(trigger, from));
  for (std::size_t position = from + 1; position <= to; ++position) {
    const sim::Action& action = timeline_.action_before(position);
    for (std::size_t i = 0; i < triggers.size(); ++i) {
      samples[i].is_matching_step = is_matching_step(triggers[i], replayed, action, tracer());
    }
    sim::walk_on(timeline_, position - 1, replayed);
    for (std::size_t i = 0; i < triggers.size(); ++i) {
      const TriggerSample before = std::exchange(samples[i], take(triggers[i], position));
      if (fires(triggers[i], before, samples[i])) out.push_back({position, i});
    }
  }
  return out;
}

std::vector<std::uint64_t> Interpreter::breakpoints_at(std::size_t position) {
  std::vector<std::uint64_t> out;
  if (position == 0 || position > timeline_.branches()[timeline_.branch()].length()) return out;
  for (const Hit& hit : scan(triggers_of(breakpoints_), position - 1, position)) {
    out.push_back(breakpoints_[hit.trigger].number);
  }
  return out;
}

Result<bool> Interpreter::stop_at_first(const std::vector<Hit>& hits) {
  std::vector<std::uint64_t> stopping;
  std::size_t position = 0;
  for (const Hit& hit : hits) {
    if (!stopping.empty() && hit.position != position) break;
    position = hit.position;
    Breakpoint& one = breakpoints_[hit.trigger];
    if (++one.hits >= one.stops_from) stopping.push_back(one.number);
  }
  if (stopping.empty()) return false;
  if (const auto moved = go_to(position); !moved) return fail(moved.error());
  report_stop(std::move(stopping));
  return true;
}

Result<void> Interpreter::continue_recorded(std::size_t end) {
  const std::vector<Trigger> triggers = triggers_of(breakpoints_);
  for (std::size_t from = timeline_.position(); from < end;) {
    if (!progress_callback().lasts(from, end)) return stopped();
    const std::size_t to = std::min(end, (from / kScanStretch + 1) * kScanStretch);
    const auto has_stopped = stop_at_first(scan(triggers, from, to));
    if (!has_stopped) return fail(has_stopped.error());
    if (*has_stopped) return {};
    from = to;
  }
  return go_to(end);
}

// The step at the cursor is left out, or the command could never get past the hit that it stopped at.
Result<void> Interpreter::reverse_continue() {
  const std::vector<Trigger> triggers = triggers_of(breakpoints_);
  for (std::size_t to = std::max<std::size_t>(timeline_.position(), 1) - 1; to > 0;) {
    if (!progress_callback().lasts(0, 0)) return stopped();
    std::vector<Hit> hits = scan(triggers, stretch_before(to), to);
    std::ranges::reverse(hits);
    const auto has_stopped = stop_at_first(hits);
    if (!has_stopped) return fail(has_stopped.error());
    if (*has_stopped) return {};
    to = stretch_before(to);
  }
  return go_to(0);
}

Result<std::size_t> Interpreter::last_firing(const Trigger& trigger, std::size_t until) {
  for (std::size_t to = until; to > 0; to = stretch_before(to)) {
    if (!progress_callback().lasts(0, 0)) return stopped();
    const std::vector<Hit> hits = scan({trigger}, stretch_before(to), to);
    if (!hits.empty()) return hits.back().position;
  }
  return 0;
}

}  // namespace orrery::script
