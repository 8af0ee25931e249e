#include "search/outcomes/fault_window.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"

namespace orrery::outcomes {
namespace {

// How many failpoints near a find are tried in its place.
constexpr std::size_t kNearFailpoints = 24;
// How many moments on each side of a find are tried one by one. Long trials get fewer.
constexpr std::size_t kLongestReach = 80;
constexpr std::size_t kShortestReach = 2;
constexpr std::size_t kStepsPerSide = 120'000;
// If two moments are further apart, a window's edge is sought among the heartbeats between them.
constexpr Nanos kSharpEdge = millis(100);
// A narrower window may be a rare way to the same result, beside a common one in a later wait.
constexpr Nanos kWideWindow = seconds(1);
constexpr std::size_t kLongLinesTried = 3;

// Where real etcd could be stopped instead of at this moment: between two lines, or else at a failpoint.
std::vector<FaultMoment> real_moments_near(const Baseline& on, const PlacedFault& found) {
  std::vector<FaultMoment> out;
  for (std::size_t line = found.moment.line; line <= on.lines().size() && out.size() < 3; ++line) {
    if (!on.moments(line).empty()) out.push_back(on.moments(line).front());
  }
  std::vector<FaultMoment> points;
  for (FaultMoment moment : on.moments(found.moment.line)) {
    if (!moment.failpoint || found.fault.target.member() != moment.next_member) continue;
    moment.event = moment.failpoint;
    points.push_back(std::move(moment));
  }
  // gofail stops a member at the first pass.
  const std::size_t own = found.moment.position;
  std::ranges::stable_sort(points, {}, [&](const FaultMoment& one) {
    return std::pair(one.event->occurrence > 1,
                     std::max(one.position, own) - std::min(one.position, own));
  });
  points.resize(std::min(points.size(), kNearFailpoints));
  out.insert(out.end(), points.begin(), points.end());
  return out;
}

bool is_as_good(const std::optional<Find>& other, const Find& find) {
  return other && other->changes.size() <= find.changes.size();
}

std::string moment_text(const Baseline& on, const FaultMoment& moment) {
  if (moment.line == on.lines().size()) return "the end of the scenario";
  const std::string line = excerpt(on.lines()[moment.line].text);
  if (moment.is_idle) {
    const Nanos waited = moment.time - on.world_before(moment.line).now().value();
    return text("{} into {}", narration::time_text(waited), line);
  }
  return moment.event ? text("\"{}\" in {}", moment.label, line) : text("the start of {}", line);
}

// How far a window extends on one side of a find.
struct WindowSide {
  std::size_t moments = 0;
  bool has_untried = false;
};

// `works(n)` tries the moment that is n away from the find, of `count` on this side. Beyond the first `reach`, the
// distance doubles until a trial fails, and the edge is then found by bisection.
WindowSide widen(std::size_t count, std::size_t reach, const auto& works) {
  WindowSide out;
  std::size_t failed = count + 1;
  while (out.moments + 1 < failed) {
    const std::size_t onward = out.moments < reach ? out.moments + 1 : 2 * out.moments;
    const std::size_t next =
        failed > count ? std::min(onward, count) : std::midpoint(out.moments, failed);
    if (works(next)) {
      out = {next, out.has_untried || next > out.moments + 1};
    } else {
      failed = next;
    }
  }
  return out;
}

// Two moments with only heartbeats between them, at one of which the fault works.
struct WindowEdge {
  FaultMoment earlier;
  FaultMoment later;
};

// Bisects the steps between them. Returns the first moment at which the fault does what it does at the later one.
FaultMoment sharpened(const Baseline& on, WindowEdge edge, bool works_later, const auto& works) {
  if (edge.later.time <= edge.earlier.time + kSharpEdge.value()) return edge.later;
  while (edge.earlier.position + 1 < edge.later.position) {
    FaultMoment middle =
        idle_moment(edge.earlier, std::midpoint(edge.earlier.position, edge.later.position),
                    on.lines(), on.player().run().timeline());
    FaultMoment& replaced = works(middle) == works_later ? edge.later : edge.earlier;
    replaced = std::move(middle);
  }
  return edge.later;
}

// The fault works from `start` on. If the window `closes`, it no longer works at `end`.
FaultWindow window_between(const Baseline& on, const FaultMoment& start, const FaultMoment& end,
                           bool closes) {
  const Nanos width = end.time - start.time.value();
  const bool is_in_one_line = closes && start.event && start.line == end.line;
  std::string sentence = text(
      "It works from {}", is_in_one_line ? text("\"{}\"", start.label) : moment_text(on, start));
  if (closes) {
    sentence += text(" until {}{}", end.is_idle ? "" : "just before ", moment_text(on, end));
  } else {
    const bool is_single = start.line == end.line && start.position == end.position;
    sentence += is_single ? " on" : " to " + moment_text(on, end);
  }
  // The simulator gives no time to work that needs neither the disk nor the network.
  // Without latencies, as in a recording, an fsync takes a nanosecond.
  if (width < Nanos(1'000)) {
    const std::string steps = count_text(end.position - start.position, "step");
    return {closes ? text("{}, a window of only {}.", sentence, steps) : sentence + ".", width};
  }
  return {text("{}, a window of {}{}.", sentence, closes ? "" : "at least ",
               narration::time_text(width)),
          width};
}

void add_window(Find& find, const FaultStage& stage, const FindCheck& check,
                const ProgressCallback& progress) {
  const Baseline& on = *stage.baseline;
  PlacedFault& found = find.faults.back();
  std::vector<const FaultMoment*> all;
  for (std::size_t line = 1; line <= on.lines().size() && progress.lasts(0, 0); ++line) {
    for (const FaultMoment& moment : on.moments(line, progress)) {
      if (!stage.first || moment.position > stage.first->moment.position) all.push_back(&moment);
    }
  }
  const auto at = std::ranges::find_if(all, [&](const FaultMoment* one) {
    return one->line == found.moment.line && one->position == found.moment.position;
  });
  if (at == all.end()) return;
  const auto works = [&](const FaultMoment& moment) {
    return is_as_good(
        check.judge({.faults = stage.faults_with(moment, found.fault)},
                    stage.try_at(moment, found.fault, check.trial_end(), progress), progress),
        find);
  };
  const auto own = static_cast<std::size_t>(at - all.begin());
  const std::size_t reach =
      std::clamp(kStepsPerSide / (find.trial.steps + 1), kShortestReach, kLongestReach);
  const WindowSide before = widen(own, reach, [&](std::size_t n) { return works(*all[own - n]); });
  const WindowSide after =
      widen(all.size() - own - 1, reach, [&](std::size_t n) { return works(*all[own + n]); });
  const std::size_t first = own - before.moments;
  const std::size_t last = own + after.moments;
  const bool closes = last + 1 < all.size();
  const FaultMoment start =
      first == 0 ? *all[first] : sharpened(on, {*all[first - 1], *all[first]}, true, works);
  const FaultMoment end =
      closes ? sharpened(on, {*all[last], *all[last + 1]}, false, works) : *all[last];
  if (!progress.lasts(0, 0)) return;
  find.window = window_between(on, start, end, closes);
  if (before.has_untried || after.has_untried)
    find.window->sentence += " Only some of the moments in between were tried.";
}

// The same find at another moment, if it works as well there.
std::optional<Find> moved_to(const FaultMoment& moment, const Find& find, const FaultStage& stage,
                             const FindCheck& check, const ProgressCallback& progress) {
  if (stage.first && moment.position <= stage.first->moment.position) return std::nullopt;
  auto other = check.play_and_judge(stage.faults_with(moment, find.faults.back().fault), progress);
  if (!is_as_good(other, find) || other->mechanisms() != find.mechanisms()) return std::nullopt;
  if (stage.first && check.play_and_judge({other->faults.back()}, progress)) return std::nullopt;
  return other;
}

// The starts of the lines in which the scenario spends most of its time.
std::vector<const FaultMoment*> starts_of_long_lines(const Baseline& on) {
  std::vector<std::pair<std::int64_t, std::size_t>> lengths;
  for (std::size_t line = on.first_request(); line < on.lines().size(); ++line) {
    const std::int64_t length = on.world_before(line + 1).now() - on.world_before(line).now();
    if (length >= kWideWindow.value()) lengths.emplace_back(length, line);
  }
  std::ranges::sort(lengths, std::ranges::greater());
  std::vector<const FaultMoment*> out;
  for (const auto& [length, line] : lengths) {
    if (out.size() < kLongLinesTried && !on.moments(line).empty())
      out.push_back(&on.moments(line).front());
  }
  return out;
}

}  // namespace

std::vector<PlacedFault> FaultStage::faults_with(const FaultMoment& moment,
                                                 const AddedFault& fault) const {
  std::vector<PlacedFault> out;
  if (first) out.push_back(*first);
  const bool is_below_first = first && moment.line > first->command.line;
  out.push_back({.fault = fault,
                 .moment = moment,
                 .command = {moment.line - (is_below_first ? 1 : 0), anchored(moment, fault)},
                 .description = describe(fault, moment, baseline->lines())});
  return out;
}

FaultTrial FaultStage::try_at(const FaultMoment& moment, const AddedFault& fault,
                              const TrialEnd& end, const ProgressCallback& progress) const {
  FaultTrial out = baseline->try_at(moment, fault, end, progress);
  if (!first || out.results.empty()) return out;
  const auto added = static_cast<std::ptrdiff_t>(first->command.line);
  out.results.erase(out.results.begin() + added);
  out.lines.erase(out.lines.begin() + added);
  return out;
}

Find with_window(Find find, const FaultStage& stage, const FindCheck& check,
                 const ProgressCallback& progress) {
  const PlacedFault found = find.faults.back();
  const auto moments = found.moment.event && progress.lasts(0, 0)
                           ? real_moments_near(*stage.baseline, found)
                           : std::vector<FaultMoment>();
  for (const FaultMoment& moment : moments) {
    if (!progress.lasts(0, 0)) break;
    auto other = moved_to(moment, find, stage, check, progress);
    if (!other) continue;
    find = *std::move(other);
    break;
  }
  add_window(find, stage, check, progress);
  if (!find.window || find.window->width >= kWideWindow) return find;
  for (const FaultMoment* moment : starts_of_long_lines(*stage.baseline)) {
    auto other =
        progress.lasts(0, 0) ? moved_to(*moment, find, stage, check, progress) : std::nullopt;
    if (other) add_window(*other, stage, check, progress);
    if (other && other->window && other->window->width >= kWideWindow) return *std::move(other);
  }
  return find;
}

}  // namespace orrery::outcomes
