#include "replay/checked_world.h"

#include <algorithm>
#include <utility>

#include "sim/invariants/checked_step.h"
#include "sim/invariants/quiescence_check.h"
#include "sim/invariants/run_invariants.h"

namespace orrery::explain {
namespace {

// A bit for each member. It is all that a world without checks saves before a step.
std::uint64_t panicked_members(const sim::World& world) {
  std::uint64_t out = 0;
  for (std::uint32_t no = 1; no <= std::min(world.member_count(), 63U); ++no) {
    if (invariants::has_panicked(world.member(no))) out |= std::uint64_t{1} << no;
  }
  return out;
}

}  // namespace

PanicViolation panic_in(const Violation& what) {
  const std::string& both = what.sentence;
  const std::size_t end = std::min(both.find(": "), both.size());
  return {both.substr(0, end), both.substr(std::min(end + 2, both.size()))};
}

CheckedWorld::CheckedWorld(sim::World start, bool is_checking) : world_(std::move(start)) {
  if (is_checking) checks_.emplace();
}

CheckedWorld::CheckedWorld(sim::World world, result::RunWitness witness)
    : world_(std::move(world)), witness_(std::move(witness)) {}

bool CheckedWorld::perform(const sim::Action& action, std::vector<GuardRecord>* conditions) {
  latest_.clear();
  if (witness_) witness_->before_step(world_, action);
  const auto act = [&] {
    const auto done = world_.perform_guarded(action, conditions, nullptr);
    if (!done) refusal_ = done.error();
    return done.has_value();
  };
  if (checks_) {
    invariants::CheckedStep step = invariants::perform_checked(*checks_, world_, action, act);
    if (!step.is_performed) return false;
    latest_ = step.take_all();
  } else {
    const std::uint64_t panicked = panicked_members(world_);
    if (!act()) return false;
    const auto had_panicked = [&](std::uint32_t no) {
      return no > 63 || (panicked >> no & 1U) != 0;
    };
    if (const auto panic = invariants::new_panic(world_, had_panicked)) latest_.push_back(*panic);
  }
  if (witness_) witness_->after_step(world_, action);
  for (const Violation& one : latest_) {
    if (has_violated(one.invariant)) continue;
    found_.push_back({.step = static_cast<std::size_t>(world_.steps()), .what = one});
  }
  return true;
}

bool CheckedWorld::has_violated(std::string_view invariant) const {
  return std::ranges::any_of(
      found_, [&](const FoundViolation& one) { return one.what.invariant == invariant; });
}

bool CheckedWorld::is_idle() const {
  return invariants::are_all_up(world_) && invariants::is_settled(world_);
}

Violations CheckedWorld::state_violations() const {
  Violations out;
  const auto add = [&](const Violations& more) { out.insert(out.end(), more.begin(), more.end()); };
  if (checks_ && is_idle()) {
    add(invariants::state_violations(world_));
    add(checks_->run_violations(world_, invariants::judged_from(world_)));
  }
  add(invariants::progress_violations(world_));
  return out;
}

}  // namespace orrery::explain
