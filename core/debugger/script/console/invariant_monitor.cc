#include "script/console/invariant_monitor.h"

#include <algorithm>

#include "base/text.h"
#include "script/language/expression/evaluate.h"
#include "sim/invariants/run_invariants.h"

namespace orrery::script {

namespace {

// Returns nothing if the invariant cannot be evaluated now.
std::optional<bool> evaluate_invariant(const Expression& invariant, const WorldTerms& terms) {
  const auto truth = holds(invariant, terms);
  return truth ? std::optional(*truth) : std::nullopt;
}

}  // namespace

std::string comparison_sides(const Expression& invariant, const WorldTerms& terms) {
  const auto* comparison = get_if<Binary>(&invariant.nodes.back().what);
  if (comparison == nullptr || comparison->op == BinaryOp::And || comparison->op == BinaryOp::Or) {
    return {};
  }
  Expression side = invariant;
  side.nodes.resize(comparison->left + 1);
  const auto left = evaluate(side, terms);
  side = invariant;
  side.nodes.resize(comparison->right + 1);
  const auto right = evaluate(side, terms);
  if (!left || !right) return {};
  return text(": {} against {}", to_text(*left), to_text(*right));
}

Result<void> require_holds(const Expression& invariant, const WorldTerms& now,
                           std::string_view otherwise) {
  const auto truth = holds(invariant, now);
  if (!truth) {
    return fail(Errc::Expectation,
                text("cannot evaluate {}: {}", to_text(invariant), truth.error().detail));
  }
  if (*truth) return {};
  return fail(Errc::Expectation,
              text("{} {}{}", otherwise, to_text(invariant), comparison_sides(invariant, now)));
}

Result<void> InvariantMonitor::add(WatchedInvariant invariant) {
  for (const WatchedInvariant& one : invariants_) {
    if (one.name == invariant.name) {
      return fail(Errc::InvalidState, text("an invariant named {} already exists", one.name));
    }
  }
  invariants_.push_back(std::move(invariant));
  return {};
}

Result<void> InvariantMonitor::forget(const std::string& name) {
  if (std::erase_if(invariants_, [&](const WatchedInvariant& one) { return one.name == name; }) ==
      0) {
    return fail(Errc::NotFound, text("there is no invariant named {}", name));
  }
  for (UserViolation& one : violations_) {
    if (one.name == name) one.is_forgotten = true;
  }
  return {};
}

std::vector<UserViolation> InvariantMonitor::violations_on(const sim::Timeline& timeline,
                                                           sim::BranchId branch) const {
  std::vector<UserViolation> out = violations_;
  std::erase_if(out,
                [&](const UserViolation& one) { return !one.place.leads_to(timeline, branch); });
  return out;
}

std::uint64_t InvariantMonitor::earliest_violation(std::string_view name) const {
  std::uint64_t out = UINT64_MAX;
  for (const UserViolation& one : violations_) {
    if (one.name == name && !one.is_forgotten)
      out = std::min<std::uint64_t>(out, one.place.position);
  }
  return out;
}

void InvariantMonitor::follow_branch(const sim::Timeline& timeline) {
  for (WatchedInvariant& invariant : invariants_) {
    invariant.broken_at.reset();
    for (const UserViolation& one : violations_) {
      if (one.name != invariant.name || one.is_forgotten ||
          !one.place.leads_to(timeline, timeline.branch()))
        continue;
      invariant.broken_at =
          std::min<std::uint64_t>(one.place.position, invariant.broken_at.value_or(UINT64_MAX));
    }
  }
}

std::vector<std::string> InvariantMonitor::violated(const sim::Timeline& timeline,
                                                    const Expression& asking) const {
  if (!has_term(asking, "violations")) return {};
  std::vector<std::string> out;
  for (const UserViolation& one : violations_) {
    if (one.place.leads_to(timeline, timeline.branch())) out.emplace_back("always");
  }
  for (const Violation& one : log_.violations(timeline)) out.push_back(one.invariant);
  return out;
}

// A violated invariant stops the command once, and again only after it has held in between.
Result<void> InvariantMonitor::check_step(const sim::Timeline& timeline, ProgramTracer& tracer) {
  Result<void> out;
  for (WatchedInvariant& one : invariants_) {
    const WorldTerms now = terms(timeline, one.invariant, tracer);
    const std::optional<bool> before = one.holds;
    one.holds = evaluate_invariant(one.invariant, now);
    if (one.holds != false || before == false) continue;
    // One that is stated in the past may be violated there, on a step of every branch that has it.
    BranchPlace place = place_of_cursor(timeline);
    if (std::exchange(place.is_in_past, false)) place.known_branches = 0;
    violations_.push_back({one.name, place});
    const std::string after = timeline.position() == 0
                                  ? std::string("at the beginning")
                                  : text("after step {} ({})", timeline.position(),
                                         to_text(timeline.action_before(timeline.position())));
    out = fail(Errc::Expectation,
               text("always {}: {} does not hold {}{}", one.name, to_text(one.invariant), after,
                    comparison_sides(one.invariant, now)));
  }
  follow_branch(timeline);
  return out;
}

void InvariantMonitor::reevaluate(const sim::Timeline& timeline, ProgramTracer& tracer) {
  for (WatchedInvariant& one : invariants_) {
    one.holds = evaluate_invariant(one.invariant, terms(timeline, one.invariant, tracer));
  }
  follow_branch(timeline);
}

// The checks of a settled cluster read whole stores, which is too slow to repeat at every step, so they are left out.
std::vector<std::string> InvariantMonitor::violated_at(const sim::World& world,
                                                       std::size_t position,
                                                       const Sequence<Finding>& findings,
                                                       ProgramTracer& tracer) const {
  std::vector<std::string> out;
  for (const Finding& one : findings) {
    if (one.position <= position) out.push_back(one.what.invariant);
  }
  for (const Violation& one : invariants::panic_violations(world)) out.push_back(one.invariant);
  for (const WatchedInvariant& one : invariants_) {
    if (!holds(one.invariant, WorldTerms(world, {}, &tracer)).value_or(true))
      out.emplace_back("always");
  }
  return out;
}

}  // namespace orrery::script
