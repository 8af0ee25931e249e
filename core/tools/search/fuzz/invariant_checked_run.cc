#include "search/fuzz/invariant_checked_run.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/invariant_catalog.h"
#include "base/text.h"
#include "debugger/lines/line_counts.h"
#include "script/console/show/world_terms.h"
#include "script/language/expression/evaluate.h"
#include "script/language/text/duration.h"
#include "sim/external_node/go_raft.h"
#include "sim/fault_repairs.h"
#include "sim/invariants/checked_step.h"
#include "sim/invariants/quiescence_check.h"
#include "sim/invariants/reported_state_checks.h"
#include "sim/invariants/run_invariants.h"
#include "sim/world_lookups.h"

namespace orrery::fuzz {
namespace {

bool perform_and_count(sim::World& world, const sim::Action& action, debugger::LineCounts* counts) {
  if (counts == nullptr) return world.perform(action).has_value();
  const auto position = static_cast<std::size_t>(world.steps() + 1);
  if (!counts->perform(world, action, position)) return false;
  counts->count_blocked(world, position);
  return true;
}

bool has_paused_watch(const sim::World& world) {
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, watch] : client->watches()) {
      if (!watch.is_read()) return true;
    }
  }
  return false;
}

// It may take the majority away as soon as it is applied.
bool has_pending_membership_change(const server::VolatileState* memory) {
  const raft::Log& log = memory->raft.log();
  for (Index index = log.last_index(); index > memory->applied && index >= log.first_index();
       --index) {
    // The first term's entries name the initial members.
    const raftpb::Entry& entry = log.at(index);
    if (entry.type != raftpb::EntryType::Normal && entry.term > Term(1)) return true;
  }
  return false;
}

bool is_fault_free(const sim::World& world) {
  for (const auto& [no, clock] : world.clocks()) {
    if (clock.pace() != sim::kRightPace) return false;
  }
  return world.config().program.empty() && world.network().cuts().empty() && world.held().empty() &&
         sim::lasting_faults(world).empty() && !has_paused_watch(world) &&
         has_running_majority(world) &&
         std::ranges::none_of(sim::all_running(world), has_pending_membership_change);
}

}  // namespace

bool is_next(const sim::World& world, const sim::Action& action) {
  const auto next = world.next();
  return next && *next == action;
}

// A member that has missed a membership change may need the vote of one that is gone. etcd has the same limit.
bool has_running_majority(const sim::World& world) {
  bool has_voter = false;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::VolatileState* memory = sim::find_running(world, no);
    if (memory == nullptr || !memory->raft.cluster().is_voter(world.member(no).id())) continue;
    if (!sim::is_majority_up(world, memory->raft.cluster())) return false;
    has_voter = true;
  }
  // Before the first entry is applied, no member knows that it votes.
  return has_voter || (world.now() == Nanos(0) && invariants::are_all_up(world));
}

bool CheckedRun::perform(const sim::Action& action) {
  if (!perform_one(action)) return false;
  process_program_replies();
  return true;
}

void CheckedRun::process_program_replies() {
  while (const std::uint32_t no = found_ ? 0 : world_.awaited_program()) {
    const auto reply = invariants_.programs.ask(world_, no);
    if (!reply) {
      return check_violations(
          {{"NobodyPanics", text("n{}: {}", no, reply.error().detail), {.members = {no}}}});
    }
    perform_one(*reply);
  }
}

bool CheckedRun::perform_one(const sim::Action& action) {
  invariants::CheckedStep step = invariants::perform_checked(checks_, world_, action, [&] {
    if (!perform_and_count(world_, action, invariants_.line_counts)) return false;
    if (recorder_ != nullptr)
      check(recorder_->perform(action).has_value(), "a run can be recorded");
    return true;
  });
  if (!step.is_performed) return false;
  if (invariants_.judges_only_behavior) {
    check_behavior(std::move(step.violations));
  } else {
    check_violations(std::move(step.violations));
  }
  if (!warning_ && external_node::is_go_raft(world_.config().program))
    look_for_warning(step.before);
  if (!world_.config().program.empty()) program_progress_.observe(world_, action);
  if (step.panic) check_violations({*step.panic});
  if (!invariants_.own.empty()) check_own_invariants();
  return true;
}

// State Machine Safety is also reported for committed entries, so the applied ones are compared separately.
void CheckedRun::check_behavior(Violations reported) {
  std::erase_if(reported,
                [](const Violation& one) { return one.invariant != "Election Safety"_invariant; });
  check_violations(std::move(reported));
  for (std::uint32_t no = 1; no <= world_.member_count(); ++no) {
    if (world_.member(no).up()) check_violations(applied_entries_.observe(world_.member(no)));
  }
}

void CheckedRun::look_for_warning(const invariants::PreviousState& before) {
  for (Violation& one : invariants::reported_state_violations(guessed_state_, before, world_)) {
    if (!warning_ && invariants::deserves_warning(one, world_)) {
      if (invariants_.alone == kOnlyWarnings) found_ = one;
      warning_ = GuessedViolation{std::move(one), world_.steps()};
    }
  }
}

void CheckedRun::check_own_invariants() {
  const script::WorldTerms terms(world_);
  for (std::size_t i = 0; i < invariants_.own.size(); ++i) {
    const script::Expression& invariant = invariants_.own[i];
    const auto truth = script::holds(invariant, terms);
    if (truth && invariants_.tally != nullptr) invariants_.tally->evaluated_own.insert(i);
    if (truth && !*truth)
      check_violations({{kOwnInvariant, text("{} does not hold", script::to_text(invariant))}});
  }
}

void CheckedRun::check_at_rest() {
  if (found_) return;
  // An external node's pending work is not visible to the simulator.
  if (!world_.config().program.empty()) return check_violations(checks_.run_violations(world_));
  if (!invariants::are_all_up(world_) || invariants::why_unsettled(world_)) return;
  if (InvariantTally* tally = invariants_.tally) {
    tally->was_idle = true;
    for (const auto& [no, client] : world_.clients()) {
      if (!client->watches().empty()) tally->had_watch = true;
    }
  }
  check_violations(invariants::state_violations(world_));
  if (!found_) check_violations(checks_.run_violations(world_, invariants::judged_from(world_)));
}

void CheckedRun::check_progress() {
  if (!world_.config().program.empty()) {
    return check_violations(program_progress_.violations(world_, invariants_.progress));
  }
  if (!found_ && is_fault_free(world_)) check_violations(invariants::progress_violations(world_));
}

void CheckedRun::report_unsettled(Nanos waited) {
  check_progress();
  const auto why =
      found_ || !is_fault_free(world_) ? std::nullopt : invariants::why_unsettled(world_);
  if (!why) return;
  check_violations({{"Progress", text("the cluster has not settled within {}: {}",
                                      script::duration_text(waited), *why)}});
}

void CheckedRun::check_violations(Violations violations) {
  if (found_) return;
  const auto first = std::ranges::find_if(violations, [&](const Violation& one) {
    return invariants_.alone.empty() || one.invariant == invariants_.alone;
  });
  for (auto one = violations.begin(); one != first && invariants_.tally != nullptr; ++one) {
    invariants_.tally->ignored.insert(one->invariant);
  }
  if (first != violations.end()) found_ = std::move(*first);
}

}  // namespace orrery::fuzz
