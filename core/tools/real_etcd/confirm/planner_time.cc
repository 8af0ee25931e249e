// Plans waits for a real cluster.
#include "base/text.h"
#include "real_etcd/confirm/planner.h"
#include "real_etcd/confirm/real_terms.h"
#include "script/language/expression/evaluate.h"
#include "server/membership/membership.h"
#include "sim/world_lookups.h"

namespace orrery::real_etcd {
namespace {

// Asking such a member for its status could take until the stall is over, and the next line would miss the stall.
bool is_in_timed_stall(const sim::World& world, std::uint32_t no) {
  const server::InjectedFaults& faults = world.member(no).faults();
  const server::VolatileState& memory = world.member(no).running();
  const bool is_writing =
      !memory.batch_tx.free() || memory.raft_lane.phase != server::RaftLane::Phase::TakeReady;
  return !faults.sleeping.empty() ||
         (is_writing && faults.fsync_latency >= world.settings_of(no).raft.tick);
}

}  // namespace

bool Planner::is_stalled(std::uint32_t no) const {
  return held_.contains({no, server::LaneKind::Raft}) ||
         held_.contains({no, server::LaneKind::Apply}) ||
         world().is_paused(server::member_address(no));
}

bool Planner::are_connected(std::uint32_t a, std::uint32_t b) const {
  return !links_.cut.contains({a, b}) && !links_.cut.contains({b, a});
}

Result<void> Planner::wait(std::string_view name, const script::Arguments& arguments) {
  script::Expression until;
  if (arguments.has("CONDITION")) until = arguments.expression("CONDITION");
  if (const auto hidden = unobservable_term(until)) {
    approximate(
        text("a client cannot observe `{}`, so the wait is as long as simulated", hidden->name));
    until = {};
  }
  plan_.checks_assertions = plan_.checks_assertions || asks_about_assertions(until);
  if (name == "step" || arguments.has("EVENT")) approximate(kOwnSchedule);
  const Nanos before = world().now();
  auto done = play();
  emit_wait(before, until);
  if (done || until.empty()) return done;
  add_unmet(done.error());  // it may wait for a bug that the model does not have
  return {};
}

void Planner::emit_wait(Nanos before, const script::Expression& until) {
  real::WaitUntil step{.time = Nanos(world().now().value() - before.value()), .until = until};
  step.is_run = script::arguments_of(command_->body, "run") != nullptr;
  step.leader = sim::leader_number(world());
  for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
    const auto status = script::WorldTerms(world())("status", {script::member_text(no)});
    step.statuses.push_back(get<std::string>(status.value().held));
    if (step.leader == 0 || !world().member(no).up() || is_stalled(no)) continue;
    if (is_in_timed_stall(world(), no) || !world().member(no).running().client_port.is_open)
      continue;
    // A member that the leader does not know may have another log, whose indexes mean nothing here.
    const server::Membership& members = world().member(step.leader).running().membership;
    if (no != step.leader && members.find(world().member(no).id()) == nullptr) continue;
    if (are_connected(no, step.leader) &&
        world().member(no).running().applied >= world().member(step.leader).running().applied) {
      step.caught_up.push_back(no);
    }
  }
  emit(std::move(step));
}

}  // namespace orrery::real_etcd
