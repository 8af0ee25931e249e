// Always claims, breakpoints, and their lights; faults that wait for a moment.
#include <algorithm>

#include "base/text.h"
#include "script/console/interpreter.h"
#include "script/language/expression/evaluate.h"

namespace orrery::lang {

namespace {

// None = it cannot be said now.
std::optional<bool> light_of(const Expression& claim, const WorldTerms& terms) {
  const auto truth = holds(claim, terms);
  return truth ? std::optional(*truth) : std::nullopt;
}

}  // namespace

std::string Interpreter::sides(const Expression& claim, const WorldTerms& terms) {
  const auto* comparison = get_if<Binary>(&claim.nodes.back().what);
  if (comparison == nullptr || comparison->op == BinaryOp::And || comparison->op == BinaryOp::Or) {
    return {};
  }
  Expression side = claim;
  side.nodes.resize(comparison->left + 1);
  const auto left = evaluate(side, terms);
  side = claim;
  side.nodes.resize(comparison->right + 1);
  const auto right = evaluate(side, terms);
  if (!left || !right) return {};
  return text(": {} against {}", to_text(*left), to_text(*right));
}

Result<void> Interpreter::require(const Expression& claim, std::string_view otherwise) {
  const WorldTerms now = terms(claim);
  const auto truth = holds(claim, now);
  if (!truth) {
    return fail(Errc::Expectation, text("cannot say {}: {}", to_text(claim), truth.error().detail));
  }
  if (*truth) return {};
  return fail(Errc::Expectation, text("{} {}{}", otherwise, to_text(claim), sides(claim, now)));
}

Result<void> Interpreter::add_claim(std::string name, Expression claim) {
  for (const WatchedClaim& one : claims_) {
    if (one.name == name) {
      return fail(Errc::WrongUse, text("there is a claim named {} already", name));
    }
  }
  claims_.push_back({.name = std::move(name), .claim = std::move(claim)});
  return watch_claims();
}

void Interpreter::add_breakpoint(Expression condition, std::uint64_t stops_from) {
  const std::optional<bool> light = light_of(condition, terms(condition));
  claims_.push_back({.name = std::to_string(next_break_++),
                     .claim = std::move(condition),
                     .is_break = true,
                     .light = light,
                     .stops_from = stops_from});
  note(text("breakpoint {}", claims_.back().name));
}

Result<void> Interpreter::forget_claim(const std::string& name) {
  if (std::erase_if(claims_, [&](const WatchedClaim& one) { return one.name == name; }) == 0) {
    return fail(Errc::WrongUse, text("there is no claim or breakpoint {}", name));
  }
  return {};
}

std::vector<std::string> Interpreter::broken_claims(const Expression& asking) {
  if (!has_term(asking, "violations")) return {};
  std::vector<std::string> out(violations_, "always");
  for (const Violation& one : ledger_.violations(timeline_)) out.push_back(one.claim);
  return out;
}

// A claim stops the command when it breaks, a breakpoint when it becomes true; then neither does until it has changed.
Result<void> Interpreter::watch_claims() {
  if (claims_.empty()) return {};
  Result<void> out;
  for (WatchedClaim& one : claims_) {
    const WorldTerms now = terms(one.claim);
    const std::optional<bool> before = one.light;
    one.light = light_of(one.claim, now);
    if (one.is_break && one.light == true && before != true) {
      if (++one.hits < one.stops_from) continue;
      break_met_ = true;
      note(
          text("breakpoint {} at step {}: {}", one.name, timeline_.position(), to_text(one.claim)));
    }
    if (one.is_break || one.light != false || before == false) continue;
    ++violations_;
    if (!one.broken_at) one.broken_at = timeline_.position();
    const std::string after = timeline_.position() == 0
                                  ? std::string("at the beginning")
                                  : text("after step {} ({})", timeline_.position(),
                                         to_text(timeline_.action_before(timeline_.position())));
    out = fail(Errc::Expectation, text("always {}: {} does not hold {}{}", one.name,
                                       to_text(one.claim), after, sides(one.claim, now)));
  }
  return out;
}

// What one of them does may bring the next one's moment.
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
  for (WatchedClaim& one : claims_) {
    one.light = light_of(one.claim, terms(one.claim));
  }
}

}  // namespace orrery::lang
