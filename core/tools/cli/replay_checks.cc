#include "cli/replay_checks.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/text.h"
#include "script/console/show/world_terms.h"
#include "script/console/violation_log.h"
#include "script/language/expression/evaluate.h"
#include "sim/invariants/member_invariants.h"
#include "sim/invariants/quiescence_check.h"
#include "sim/replay.h"

namespace orrery::cli {
namespace {

bool is_idle_cluster(const sim::World& world) {
  return invariants::are_all_up(world) && invariants::is_settled(world);
}

std::string violation_text(const Violation& one) {
  return one.invariant + ": " + one.sentence;
}

// Restarts the crashed members and follows the default schedule. Returns false if the cluster does not become idle.
bool continue_until_idle(sim::Timeline& timeline) {
  constexpr int kMaxSteps = 50'000;
  const Nanos end(timeline.world().now().value() + seconds(30).value());
  for (std::uint32_t no = 1; no <= timeline.world().member_count(); ++no) {
    const server::Member& member = timeline.world().member(no);
    if (member.up() || invariants::was_removed(member)) continue;
    if (!timeline.perform(sim::Restart{.member = no})) return false;
  }
  for (int i = 0; i < kMaxSteps && timeline.world().now() < end; ++i) {
    if (is_idle_cluster(timeline.world())) return true;
    const auto next = timeline.world().next();
    if (!next || !timeline.perform(*next)) return false;
  }
  return false;
}

// Returns 0 if the cluster was never idle.
std::size_t last_idle_step(const sim::Timeline& timeline) {
  std::size_t found = 0;
  sim::World world(timeline.config());
  for (std::size_t at = 0; at < timeline.position(); ++at) {
    sim::walk_on(timeline, at, world);
    if (is_idle_cluster(world)) found = at + 1;
  }
  return found;
}

// The invariants of stores, reads and watches have a meaning only in an idle cluster, and few runs end in one.
void check_idle_invariants(const sim::Timeline& timeline, script::ViolationLog& log,
                           CheckedReplay& out) {
  if (!timeline.config().program.empty()) {
    const Violations found = invariants::WorldChecks().run_violations(timeline.world(), Index(0));
    if (!found.empty()) out.violation = violation_text(found.front());
    return;
  }
  if (is_idle_cluster(timeline.world())) return;
  constexpr const char* kWhat = "the invariants of stores, reads and watches";
  sim::Timeline other = timeline;
  if (!continue_until_idle(other)) {
    const std::size_t step = last_idle_step(timeline);
    other = timeline;
    if (step == 0 || !other.jump(step)) {
      out.unchecked.push_back(
          text("{} were never evaluated, because the cluster was never idle", kWhat));
      return;
    }
    out.notes.push_back(
        text("{} were checked only up to step {}, when the cluster was last idle", kWhat, step));
  }
  const Violations found = log.report(other, true).at_rest;
  if (found.empty()) return;
  out.violation = violation_text(found.front());
  if (other.position() <= timeline.position()) return;
  out.notes.emplace_back(
      "the violation shows once all members run and the cluster is idle, after the run's end");
}

// The values of one `always` along a branch.
struct StatedValues {
  std::optional<std::size_t> first_true = {};
  std::optional<std::size_t> first_false = {};  // of the steps that count
  bool is_false_at_end = false;
  bool was_evaluated = false;
};

// An older file does not say when the invariant was added, so it counts from the step at which it first holds.
void observe_stated(const script::WatchedInvariant& one, const script::WorldTerms& terms,
                    std::size_t step, StatedValues& values) {
  if (step < one.added_at.value_or(0)) return;
  const auto truth = script::holds(one.invariant, terms);
  if (!truth) return;
  values.was_evaluated = true;
  values.is_false_at_end = !*truth;
  if (*truth && !values.first_true) values.first_true = step;
  if (!*truth && !values.first_false && (one.added_at || values.first_true)) {
    values.first_false = step;
  }
}

// requires: the built-in invariants hold, so that the term `violations` is 0
std::vector<StatedValues> values_of_stated(const sim::Timeline& timeline,
                                           const std::vector<script::WatchedInvariant>& stated) {
  std::vector<StatedValues> out(stated.size());
  sim::World world(timeline.config());
  script::ServerLog log;
  for (std::size_t step = 0; step <= timeline.position() && !stated.empty(); ++step) {
    if (step > 0) sim::walk_on(timeline, step - 1, world);
    const script::WorldTerms terms(world, {}, nullptr, {&timeline, &log});
    for (std::size_t i = 0; i < stated.size(); ++i) observe_stated(stated[i], terms, step, out[i]);
  }
  return out;
}

void check_stated(const script::WatchedInvariant& one, const StatedValues& values, std::size_t end,
                  CheckedReplay& out) {
  const std::string name = text("always {}: {}", one.name, script::to_text(one.invariant));
  if (values.is_false_at_end || (values.first_false && one.added_at)) {
    if (!out.violation.empty()) return;
    out.violation = text("{} does not hold after step {}", name, values.first_false.value_or(end));
  } else if (values.first_false) {
    out.unchecked.push_back(
        text("{} does not hold after step {}, but the file does not say whether it was added "
             "before that step",
             name, *values.first_false));
  } else if (!one.added_at && values.first_true.value_or(0) > 0) {
    out.notes.push_back(
        text("{} was checked from step {}, where it first holds", name, *values.first_true));
  }
}

// Sets `evaluated` for the stated invariants that had a value after some step.
CheckedReplay check_branch(const sim::Timeline& timeline,
                           const std::vector<script::WatchedInvariant>& stated,
                           std::vector<bool>& evaluated) {
  CheckedReplay out;
  script::ViolationLog log;
  const Violations broken = log.violations(timeline);
  if (!broken.empty()) out.violation = violation_text(broken.front());
  if (out.violation.empty()) check_idle_invariants(timeline, log, out);
  if (!out.violation.empty()) return out;
  const std::vector<StatedValues> values = values_of_stated(timeline, stated);
  for (std::size_t i = 0; i < stated.size(); ++i) {
    if (values[i].was_evaluated) evaluated[i] = true;
    check_stated(stated[i], values[i], timeline.position(), out);
  }
  return out;
}

}  // namespace

CheckedReplay check_invariants(const sim::Timeline& timeline,
                               const std::vector<script::WatchedInvariant>& stated) {
  std::vector<bool> evaluated(stated.size());
  CheckedReplay out = check_branch(timeline, stated, evaluated);
  bool has_steps = timeline.position() > 0;
  for (const sim::Branch& branch : timeline.branches()) {
    if (!out.violation.empty()) return out;
    if (&branch == &timeline.branches()[timeline.branch()] || branch.actions.empty()) continue;
    sim::Timeline other = timeline;
    if (!other.switch_to(branch.name)) continue;
    has_steps = true;
    const CheckedReplay found = check_branch(other, stated, evaluated);
    const auto on_branch = [&](const std::string& message) {
      return text("{} (on branch {})", message, branch.name);
    };
    if (!found.violation.empty()) out.violation = on_branch(found.violation);
    for (const std::string& one : found.unchecked) out.unchecked.push_back(on_branch(one));
    for (const std::string& one : found.notes) out.notes.push_back(on_branch(one));
  }
  if (!out.violation.empty()) return out;
  if (!has_steps) out.unchecked = {"the run has no steps"};
  for (std::size_t i = 0; i < stated.size(); ++i) {
    if (evaluated[i]) continue;
    out.unchecked.push_back(
        text("always {}: {} was never evaluated: one of its terms never had a value",
             stated[i].name, script::to_text(stated[i].invariant)));
  }
  return out;
}

}  // namespace orrery::cli
