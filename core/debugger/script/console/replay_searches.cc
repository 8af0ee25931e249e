#include "script/console/replay_searches.h"

#include <algorithm>
#include <optional>
#include <ranges>

#include "base/text.h"
#include "replay/recovery.h"
#include "script/console/show/describe.h"
#include "script/console/show/world_terms.h"
#include "script/console/state_exploration.h"
#include "script/language/expression/evaluate.h"

namespace orrery::script {

namespace {

// Whether the condition holds after all faults are healed and the world has settled.
bool ends_so(sim::World world, const Expression& condition) {
  const sim::World end = explain::recovered_future(std::move(world), 0);
  return holds(condition, WorldTerms(end)).value_or(false);
}

// The same if nothing is repaired.
bool ends_so_unrepaired(sim::World world, const Expression& condition) {
  const sim::World end = explain::unrepaired_future(std::move(world));
  return holds(condition, WorldTerms(end)).value_or(false);
}

// Where each line of the run began, the last one first.
std::vector<std::size_t> line_positions(const sim::Timeline& timeline) {
  std::vector<std::size_t> out;
  std::size_t end = timeline.position();
  for (sim::BranchId at = timeline.branch();; at = timeline.branches()[at].parent) {
    const sim::Branch& branch = timeline.branches()[at];
    for (const sim::CommandMark& mark : std::views::reverse(branch.commands)) {
      if (mark.at < end) out.push_back(mark.at);
    }
    if (branch.parent == at) return out;
    end = std::min(end, branch.fork);
  }
}

// "run n1 handler#3 (apply-wait)" and "run n2 handler#4 (apply-wait)" are the same kind; so are the messages of a type.
std::string kind_of(const std::string& described) {
  std::string out;
  bool is_number = false;
  for (const char c : described) {
    is_number = c == '#' || (is_number && c >= '0' && c <= '9');
    if (!is_number) out += c;
  }
  const std::size_t open = std::min(out.find('('), out.size());
  const std::string inside = out.substr(open, out.find_first_of(" )", open) - open);
  if (out.starts_with("run ")) return out.substr(std::min(out.find(' ', 4), out.size() - 1) + 1);
  const std::string first = out.substr(0, out.find(' '));
  return inside.size() < 2 ? first : first + " " + inside.substr(1);
}

std::unexpected<Error> not_awaited() {
  return fail(Errc::Budget, "the search was stopped before it found the answer");
}

}  // namespace

std::optional<std::size_t> deciding_crash(sim::Timeline timeline, std::size_t decided,
                                          const Expression& bad) {
  std::size_t at = decided;
  while (at > 0 && !holds_alternative<sim::Crash>(timeline.action_before(at))) --at;
  const bool decides = at > 0 && at < decided && ends_so_unrepaired(timeline.world_at(at), bad) &&
                       !ends_so_unrepaired(timeline.world_at(at - 1), bad);
  return decides ? std::optional(at) : std::nullopt;
}

// Scans the run's command lines backward to find the two between which the deciding step lies.
Result<std::size_t> deciding_step(sim::Timeline timeline, const Expression& bad,
                                  const ProgressCallback& progress_callback) {
  std::size_t lost = timeline.position();
  if (!ends_so(timeline.world_at(lost), bad)) {
    return fail(Errc::Expectation, text("the condition {} is not true at the end of this run, so "
                                        "there is no step that caused it",
                                        to_text(bad)));
  }
  for (const std::size_t line : line_positions(timeline)) {
    if (line >= lost) continue;
    if (!progress_callback.lasts(0, 0)) return not_awaited();
    if (ends_so(timeline.world_at(line), bad)) {
      lost = line;
      continue;
    }
    std::size_t saved = line;
    while (saved + 1 < lost) {
      if (!progress_callback.lasts(0, 0)) return not_awaited();
      const std::size_t middle = saved + (lost - saved) / 2;
      (ends_so(timeline.world_at(middle), bad) ? lost : saved) = middle;
    }
    return lost;
  }
  return fail(Errc::Expectation,
              text("no single step caused the condition {}: it also becomes true when the cluster "
                   "runs from its initial state with no further commands or faults",
                   to_text(bad)));
}

Result<std::vector<CrashKind>> crash_kinds(sim::Timeline timeline, std::size_t from,
                                           const Expression& condition,
                                           const ProgressCallback& progress_callback) {
  std::vector<CrashKind> out;
  for (std::size_t step = from + 1; step <= timeline.position(); ++step) {
    if (!progress_callback.lasts(step - from, timeline.position() - from)) return not_awaited();
    const sim::World before = timeline.world_at(step - 1);
    std::string name = kind_of(describe(before, timeline.action_before(step)));
    auto known = std::ranges::find(out, name, &CrashKind::name);
    if (known == out.end()) {
      out.push_back({.name = std::move(name), .step = step, .is_lost = false});
      known = out.end() - 1;
    }
    if (known->is_lost) continue;
    sim::World crashed = timeline.world_at(step);
    for (const sim::Action& crash : explain::power_failure_of(crashed))
      (void)crashed.perform(crash);
    if (ends_so(std::move(crashed), condition)) continue;
    known->is_lost = true;
    known->step = step;
  }
  return out;
}

Result<std::vector<FaultOutcome>> outcomes_of(sim::Timeline timeline, const Expression& bad,
                                              std::size_t places, std::uint64_t count,
                                              const ProgressCallback& progress_callback) {
  std::vector<FaultOutcome> out;
  bool had_value = false;
  const std::size_t last = timeline.position();
  const std::size_t between =
      std::max<std::size_t>(1, (last + places - 1) / std::max<std::size_t>(places, 1));
  for (std::size_t step = 0;; step = std::min(step + between, last)) {
    const sim::World world = timeline.world_at(step);
    FaultOutcome outcome{.step = step, .ends_so = 0};
    for (std::uint64_t future = 1; future <= count; ++future) {
      if (!progress_callback.lasts(step, last)) return not_awaited();
      const sim::World end = explain::recovered_future(world, future);
      const auto value = holds(bad, WorldTerms(end));
      had_value = had_value || value.has_value() || value.error().code == Errc::InvalidState;
      outcome.ends_so += value.value_or(false) ? 1U : 0U;
    }
    out.push_back(outcome);
    if (step == last && !had_value) return never_had_value(bad, world);
    if (step == last) return out;
  }
}

}  // namespace orrery::script
