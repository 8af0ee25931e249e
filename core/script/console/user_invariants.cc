// Checks the invariants that the user stated with `always`, and injects the faults that wait for a condition.
#include <algorithm>

#include "base/text.h"
#include "script/console/interpreter.h"
#include "script/language/expression/evaluate.h"

namespace orrery::script {

namespace {

// Returns nothing if the invariant cannot be evaluated now.
std::optional<bool> evaluate_invariant(const Expression& invariant, const WorldTerms& terms) {
  const auto truth = holds(invariant, terms);
  return truth ? std::optional(*truth) : std::nullopt;
}

}  // namespace

std::string Interpreter::sides(const Expression& invariant, const WorldTerms& terms) {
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

Result<void> Interpreter::require(const Expression& invariant, std::string_view otherwise) {
  const WorldTerms now = terms(invariant);
  const auto truth = holds(invariant, now);
  if (!truth) {
    return fail(Errc::Expectation,
                text("cannot evaluate {}: {}", to_text(invariant), truth.error().detail));
  }
  if (*truth) return {};
  return fail(Errc::Expectation,
              text("{} {}{}", otherwise, to_text(invariant), sides(invariant, now)));
}

Result<void> Interpreter::add_invariant(std::string name, Expression invariant) {
  for (const WatchedInvariant& one : invariants_) {
    if (one.name == name) {
      return fail(Errc::InvalidState, text("an invariant named {} already exists", name));
    }
  }
  invariants_.push_back({.name = std::move(name),
                         .invariant = std::move(invariant),
                         .after_breakpoint = next_break_ - 1,
                         .added_at = timeline_.position()});
  return watch_invariants();
}

Result<void> Interpreter::forget_invariant(const std::string& name) {
  if (std::erase_if(invariants_, [&](const WatchedInvariant& one) { return one.name == name; }) ==
      0) {
    return fail(Errc::NotFound, text("there is no invariant named {}", name));
  }
  return {};
}

std::vector<std::string> Interpreter::violated_invariants(const Expression& asking) {
  if (!has_term(asking, "violations")) return {};
  std::vector<std::string> out(violations_, "always");
  for (const Violation& one : ledger_.violations(timeline_)) out.push_back(one.invariant);
  return out;
}

// A violated invariant stops the command once, and again only after it has held in between.
Result<void> Interpreter::watch_invariants() {
  if (invariants_.empty()) return {};
  Result<void> out;
  for (WatchedInvariant& one : invariants_) {
    const WorldTerms now = terms(one.invariant);
    const std::optional<bool> before = one.holds;
    one.holds = evaluate_invariant(one.invariant, now);
    if (one.holds != false || before == false) continue;
    ++violations_;
    if (!one.broken_at) one.broken_at = timeline_.position();
    const std::string after = timeline_.position() == 0
                                  ? std::string("at the beginning")
                                  : text("after step {} ({})", timeline_.position(),
                                         to_text(timeline_.action_before(timeline_.position())));
    out = fail(Errc::Expectation, text("always {}: {} does not hold {}{}", one.name,
                                       to_text(one.invariant), after, sides(one.invariant, now)));
  }
  return out;
}

// One fault may make the next one's condition true.
Result<void> Interpreter::carry_out_conditions(Result<void> before) {
  if (!before || conditions_.empty()) return before;
  for (const DueFault& one : conditions_.due(world())) {
    if (!one.actions) return fail(one.actions.error());
    note(text("now: {}", one.line));
    for (const sim::Action& action : one.actions->all) {
      if (const auto done = perform(action); !done) return done;
    }
  }
  return {};
}

void Interpreter::relight() {
  stopped_by_.clear();
  for (Breakpoint& one : breakpoints_) one.at_cursor = sample_at_cursor(one.trigger);
  for (WatchedInvariant& one : invariants_) {
    one.holds = evaluate_invariant(one.invariant, terms(one.invariant));
  }
}

}  // namespace orrery::script
