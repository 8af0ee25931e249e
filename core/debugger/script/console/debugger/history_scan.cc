#include "script/console/debugger/history_scan.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "script/console/run_stepper.h"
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

struct TriggerHit {
  std::size_t position = 0;
  std::size_t trigger = 0;  // an index into the triggers that were scanned
};

TriggerSample sample_at_cursor(const DebuggedRun& on, const Trigger& trigger) {
  const RunSoFar run = on.monitor().run_so_far(on.timeline());
  if (trigger.kind != Trigger::Kind::Violation) {
    return sample(trigger, on.world(), on.monitor().violated(on.timeline(), trigger.expression),
                  on.tracer(), run);
  }
  const std::size_t position = on.timeline().position();
  return sample(
      trigger, on.world(),
      on.monitor().violated_at(on.world(), position,
                               on.monitor().log().findings(on.timeline(), position), on.tracer()),
      on.tracer(), run);
}

void report_stop(RunStepper& on, std::vector<std::uint64_t> numbers) {
  for (const Breakpoint& one : on.breakpoints()) {
    if (std::ranges::find(numbers, one.number) == numbers.end()) continue;
    on.note(text("breakpoint {} at step {}: {}", one.number, on.timeline().position(),
                 to_text(one.trigger)));
  }
  on.breakpoint_set().stop(std::move(numbers));
}

// Replays the recorded steps from one position to a later one, and returns the hits in order.
std::vector<TriggerHit> scan_steps(RunStepper& on, const std::vector<Trigger>& triggers,
                                   std::size_t from, std::size_t to) {
  std::vector<TriggerHit> out;
  if (triggers.empty()) return out;
  Sequence<Finding> findings;
  if (std::ranges::any_of(triggers, needs_violations))
    findings = on.monitor().log().findings(on.timeline(), to);
  sim::World replayed = on.world_at(from);
  const RunSoFar run = on.monitor().run_so_far(on.timeline());
  const auto take = [&](const Trigger& trigger, std::size_t position) {
    if (!needs_violations(trigger)) return sample(trigger, replayed, {}, on.tracer(), run);
    return sample(trigger, replayed,
                  on.monitor().violated_at(replayed, position, findings, on.tracer()), on.tracer(),
                  run);
  };
  std::vector<TriggerSample> samples;
  samples.reserve(triggers.size());
  for (const Trigger& trigger : triggers) samples.push_back(take(trigger, from));
  for (std::size_t position = from + 1; position <= to; ++position) {
    const sim::Action& action = on.timeline().action_before(position);
    for (std::size_t i = 0; i < triggers.size(); ++i) {
      samples[i].is_matching_step = is_matching_step(triggers[i], replayed, action, on.tracer());
    }
    sim::walk_on(on.timeline(), position - 1, replayed);
    for (std::size_t i = 0; i < triggers.size(); ++i) {
      const TriggerSample before = std::exchange(samples[i], take(triggers[i], position));
      if (fires(triggers[i], before, samples[i])) out.push_back({position, i});
    }
  }
  return out;
}

// Counts the hits until a breakpoint stops, and moves the cursor there. Returns whether one did.
Result<bool> stop_at_first(RunStepper& on, const std::vector<TriggerHit>& hits) {
  std::vector<std::uint64_t> stopping;
  std::size_t position = 0;
  for (const TriggerHit& hit : hits) {
    if (!stopping.empty() && hit.position != position) break;
    position = hit.position;
    if (on.breakpoint_set().count_hit(hit.trigger)) {
      stopping.push_back(on.breakpoints()[hit.trigger].number);
    }
  }
  if (stopping.empty()) return false;
  if (const auto moved = on.go_to(position); !moved) return fail(moved.error());
  report_stop(on, std::move(stopping));
  return true;
}

}  // namespace

void add_breakpoint(RunStepper& on, Trigger trigger, std::uint64_t stops_from) {
  TriggerSample now = sample_at_cursor(on, trigger);
  const std::string what = to_text(trigger);
  const std::uint64_t number =
      on.breakpoint_set().add(std::move(trigger), stops_from, std::move(now));
  on.note(text("breakpoint {}: {}", number, what));
}

void check_breakpoints(RunStepper& on) {
  BreakpointSet& set = on.breakpoint_set();
  if (!set.has_stopped()) set.on_cursor_moved();
  std::vector<std::uint64_t> stopping;
  for (std::size_t i = 0; i < set.all().size(); ++i) {
    const Breakpoint& one = set.all()[i];
    const TriggerSample before = set.resample(i, sample_at_cursor(on, one.trigger));
    if (fires(one.trigger, before, one.at_cursor) && set.count_hit(i))
      stopping.push_back(one.number);
  }
  if (!stopping.empty()) report_stop(on, std::move(stopping));
}

void resample_breakpoints(DebuggedRun& on) {
  BreakpointSet& set = on.breakpoint_set();
  set.on_cursor_moved();
  for (std::size_t i = 0; i < set.all().size(); ++i) {
    set.resample(i, sample_at_cursor(on, set.all()[i].trigger));
  }
}

std::vector<std::uint64_t> breakpoints_at(RunStepper& on, std::size_t position) {
  std::vector<std::uint64_t> out;
  if (position == 0 || position > on.timeline().branches()[on.timeline().branch()].length())
    return out;
  for (const TriggerHit& hit :
       scan_steps(on, triggers_of(on.breakpoints()), position - 1, position)) {
    out.push_back(on.breakpoints()[hit.trigger].number);
  }
  return out;
}

Result<void> continue_recorded(RunStepper& on, std::size_t end) {
  const std::vector<Trigger> triggers = triggers_of(on.breakpoints());
  for (std::size_t from = on.timeline().position(); from < end;) {
    if (!on.progress_callback().lasts(from, end)) return on.stopped();
    const std::size_t to = std::min(end, (from / kScanStretch + 1) * kScanStretch);
    const auto has_stopped = stop_at_first(on, scan_steps(on, triggers, from, to));
    if (!has_stopped) return fail(has_stopped.error());
    if (*has_stopped) return {};
    from = to;
  }
  return on.go_to(end);
}

// The step at the cursor is left out, or the command could never get past the hit that it stopped at.
Result<void> continue_backward(RunStepper& on) {
  const std::vector<Trigger> triggers = triggers_of(on.breakpoints());
  for (std::size_t to = std::max<std::size_t>(on.timeline().position(), 1) - 1; to > 0;) {
    if (!on.progress_callback().lasts(0, 0)) return on.stopped();
    std::vector<TriggerHit> hits = scan_steps(on, triggers, stretch_before(to), to);
    std::ranges::reverse(hits);
    const auto has_stopped = stop_at_first(on, hits);
    if (!has_stopped) return fail(has_stopped.error());
    if (*has_stopped) return {};
    to = stretch_before(to);
  }
  return on.go_to(0);
}

Result<std::size_t> last_firing(RunStepper& on, const Trigger& trigger, std::size_t until) {
  for (std::size_t to = until; to > 0; to = stretch_before(to)) {
    if (!on.progress_callback().lasts(0, 0)) return on.stopped();
    const std::vector<TriggerHit> hits = scan_steps(on, {trigger}, stretch_before(to), to);
    if (!hits.empty()) return hits.back().position;
  }
  return 0;
}

}  // namespace orrery::script
