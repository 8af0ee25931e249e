#include "script/console/program_progress.h"

#include <algorithm>
#include <string>

#include "base/text.h"
#include "script/console/show/world_terms.h"
#include "script/language/text/duration.h"
#include "sim/fault_repairs.h"
#include "sim/invariants/program_diagnostics.h"
#include "sim/world_lookups.h"

namespace orrery::script {
namespace {

bool is_fault_or_repair(const sim::Action& action) {
  return !holds_alternative<sim::Deliver>(action) && !holds_alternative<sim::Reply>(action) &&
         !holds_alternative<sim::RunLane>(action) && !holds_alternative<sim::Submit>(action) &&
         !holds_alternative<sim::ClientTimeout>(action) &&
         !holds_alternative<sim::ClientWake>(action);
}

bool is_whole(const sim::World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!world.member(no).up()) return false;
  }
  return world.network().cuts().empty() && world.held().empty() &&
         sim::lasting_faults(world).empty();
}

std::uint64_t applied_or_installed(const server::Member& member) {
  const auto& applied = member.program()->applied;
  const std::uint64_t snapshot = member.running().raft.log().first_index().value() - 1;
  return std::max(snapshot, applied.empty() ? 0 : applied.back().index);
}

// 0 = none
std::uint32_t member_behind(const sim::World& world, std::uint32_t leader) {
  const std::uint64_t goal = applied_or_installed(world.member(leader));
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (world.member(no).up() && applied_or_installed(world.member(no)) < goal) return no;
  }
  return 0;
}

}  // namespace

std::string probing_write(std::uint32_t leader) {
  return text("put b 0 --via=n{}", leader);
}

bool have_all_applied(const sim::World& world, std::uint32_t leader) {
  return member_behind(world, leader) == 0;
}

void ProgramProgress::observe(const sim::World& world, const sim::Action& action) {
  if (const std::uint32_t leader = sim::leader_number(world)) {
    if (!first_election_) first_election_ = world.now();
    const Term term = world.member(leader).running().raft.term();
    if (term > leader_term_) ++elections_;
    leader_term_ = std::max(leader_term_, term);
    last_led_ = world.now();
  }
  if (is_fault_or_repair(action)) {
    last_fault_ = world.now();
    has_idled_ = false;
    elections_ = 0;
  }
  has_idled_ = has_idled_ || (world.awaited_program() == 0 && !world.next_due());
}

Nanos ProgramProgress::time_limit() const {
  // Faults can put off the first election, so it says little beyond this.
  constexpr std::int64_t kMaxSeconds = 60;
  const std::int64_t scaled_seconds =
      20 * first_election_.value_or(Nanos(0)).value() / seconds(1).value();
  return seconds(std::clamp<std::int64_t>(scaled_seconds, 10, kMaxSeconds));
}

// `run` stops at the last event within its time, which is a little early.
bool ProgramProgress::has_had_time(Nanos at) const {
  return has_idled_ || at - last_fault_ >= time_limit().value() * 3 / 4;
}

Violations ProgramProgress::violations(const sim::World& world, ExpectedProgress expected) const {
  if (expected < ExpectedProgress::Leader || !is_whole(world) || !has_had_time(world.now()))
    return {};
  const std::uint32_t leader = sim::leader_number(world);
  if (leader == 0) return leader_violations(world);
  return expected == ExpectedProgress::Writes ? write_violations(world, leader) : Violations{};
}

// A cluster that is merely between two leaders at this moment has not stalled, unless that keeps happening.
Violations ProgramProgress::leader_violations(const sim::World& world) const {
  constexpr std::uint32_t kMaxElections = 3;
  const bool had_leader = first_election_ && world.now() - last_led_ < time_limit().value() / 2;
  if (had_leader && !has_idled_) {
    if (elections_ <= kMaxElections) return {};
    return {
        {"Progress", text("no leader lasts: {} were elected since the last fault", elections_)}};
  }
  const std::string hint = invariants::misnamed_field_hint(world);
  return {{"Progress", text("no member is the leader after {} without faults{}",
                            duration_text(time_limit()), hint.empty() ? "" : ". " + hint)}};
}

Violations ProgramProgress::write_violations(const sim::World& world, std::uint32_t leader) const {
  const client::Client* client = sim::find_client(world, kProbingClient);
  const client::Call* call = client == nullptr ? nullptr : client->calls().find(1);
  if (call == nullptr || call->via != leader || !has_had_time(call->invoked)) return {};
  const bool has_waited = world.now() - call->invoked >= time_limit().value() / 4 || has_idled_;
  const std::string calm = duration_text(time_limit());
  if (call->answer ? call->answer->error.has_value() : has_waited) {
    return {{"Progress", text("the leader n{} does not acknowledge a write after {} without faults",
                              leader, calm)}};
  }
  const std::uint32_t behind = member_behind(world, leader);
  if (!has_waited || behind == 0) return {};
  return {{"Progress",
           text("after {} without faults, n{} has applied only {} of the leader n{}'s {} entries",
                calm, behind, applied_or_installed(world.member(behind)), leader,
                applied_or_installed(world.member(leader)))}};
}

}  // namespace orrery::script
