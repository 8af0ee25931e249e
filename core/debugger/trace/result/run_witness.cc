#include "trace/result/run_witness.h"

#include <algorithm>

#include "narration/key_and_entry_format.h"
#include "narration/lock_holders.h"
#include "sim/invariants/checked_step.h"
#include "sim/invariants/quiescence_check.h"
#include "sim/world_lookups.h"
#include "trace/decision.h"
#include "trace/obstacles.h"
#include "trace/store_changes.h"

namespace orrery::result {

namespace {

// A command can make a watch's reader go on.
std::uint32_t client_of_step(const sim::Action& action) {
  const auto* submit = get_if<sim::Submit>(&action);
  return submit != nullptr ? submit->client : sim::client_reached_by(action);
}

// A deposed leader that has not noticed is the cluster's only one again when its successor crashes.
bool has_won(std::uint32_t leader, const invariants::PreviousState& before) {
  const invariants::PreviousMemberState* then = before.find(leader);
  return then == nullptr ? before.has_joined_since(leader) : !then->raft.is_leader();
}

}  // namespace

void RunWitness::before_step(const sim::World& world, const sim::Action& action) {
  previous_.emplace(world, action);
  if (const client::Client* client = sim::find_client(world, client_of_step(action)))
    watches_ = client->watches();
  if (const auto* submit = get_if<sim::Submit>(&action)) {
    const client::Client* client = sim::find_client(world, submit->client);
    next_call_ = client == nullptr ? 1 : client->next_call();
  }
}

void RunWitness::after_step(const sim::World& world, const sim::Action& action) {
  invariants::CheckedStep step{.before = *std::exchange(previous_, std::nullopt)};
  const std::size_t known = history().size();
  invariants::finish_step(checks_, step, world);
  for (std::size_t i = known; i < history().size(); ++i)
    revision_times_.put(history()[i].kv.mod_revision, world.now());
  note_watches(world, client_of_step(action));
  for (const Violation& one : step.violations)
    findings_.push_back({static_cast<std::size_t>(world.steps()), one});
  for (Violation& one : step.take_all()) {
    if (!violated_.contains(one.invariant)) violated_.put(one.invariant, std::move(one.sentence));
  }
  if (const auto* submit = get_if<sim::Submit>(&action)) note_start(world, *submit);
  const auto* run = get_if<sim::RunLane>(&action);
  if (run != nullptr && world.member(run->member).up())
    note_lane(world.member(run->member).running(), run->lane);
  if (const std::uint32_t leader = sim::leader_number(world);
      std::exchange(leader_, leader) != leader && leader != 0 && has_won(leader, step.before)) {
    elections_.push_back({static_cast<std::size_t>(world.steps()), leader});
  }
  const client::Client* client = sim::find_client(world, sim::client_reached_by(action));
  if (client == nullptr) return;
  for (const auto& [number, program] : client->programs()) {
    for (const std::string& other : narration::holders_with(world, program)) {
      if (other == program.name) continue;
      other_holders_.put(program.name, other);
      other_holders_.put(other, program.name);
    }
  }
}

void RunWitness::note_watches(const sim::World& world, std::uint32_t client) {
  const client::Client* owner = sim::find_client(world, client);
  if (owner == nullptr) return;
  const auto note = [&](std::uint64_t number, const client::Watch* was, const client::Watch* is) {
    const CallKey key(client, number);
    if (!watch_starts_.contains(key)) watch_starts_.put(key, world.now());
    if (was == nullptr || is == nullptr) return;
    for (std::size_t i = was->responses.size(); i < is->responses.size(); ++i) {
      const std::vector<mvccpb::Event>& events = is->responses[i].events;
      const Nanos* made =
          events.empty() ? nullptr : revision_times_.find(events[0].kv.mod_revision);
      if (made == nullptr) continue;
      const Nanos delay(world.now() - std::max(*made, *watch_starts_.find(key)));
      if (delay > longest_delay(client, number)) watch_delays_.put(key, delay);
    }
  };
  difference(std::exchange(watches_, {}), owner->watches(), note);
}

Nanos RunWitness::longest_delay(std::uint32_t client, std::uint64_t watch) const {
  const Nanos* delay = watch_delays_.find(CallKey(client, watch));
  return delay == nullptr ? Nanos(0) : *delay;
}

void RunWitness::note_start(const sim::World& world, const sim::Submit& submit) {
  StartedWork work{.step = static_cast<std::size_t>(world.steps()), .client = submit.client};
  if (holds_alternative<client::BeginCall>(submit.command)) {
    work.call = next_call_;
  } else if (const auto* watch = get_if<client::BeginWatch>(&submit.command)) {
    work.kind = StartedWork::Kind::Watch;
    work.name = watch->name;
  } else if (const auto* program = get_if<client::BeginProgram>(&submit.command)) {
    work.kind = StartedWork::Kind::Program;
    work.name = program->name;
  } else {
    return;
  }
  started_.push_back(std::move(work));
}

void RunWitness::note_lane(const server::VolatileState& memory, const server::LaneId& lane) {
  if (lane.kind == server::LaneKind::Raft && !proposals_.empty() &&
      memory.raft_lane.phase != server::RaftLane::Phase::TakeReady) {
    for (const raftpb::Entry& entry : memory.raft_lane.ready->entries) {
      if (Proposal* one = proposals_.edit(trace::request_id_of(entry)))
        one->second = std::max(one->second, entry.index);
    }
  }
  if (lane.kind == server::LaneKind::Handler) {
    const server::HandlerLane* handler = memory.handlers.find(lane.no);
    const bool has_proposed = handler != nullptr && handler->is_of_client() &&
                              phase_of(*handler) == server::CallPhase::WaitApply &&
                              handler->request_id != 0 && narration::is_write(handler->request);
    if (has_proposed)
      proposals_.put(handler->request_id, {{handler->client.no, handler->call}, {}});
  }
  const server::ApplyLane& apply = memory.apply;
  if (lane.kind != server::LaneKind::Apply) return;
  const bool has_changed = trace::has_changed_state(apply);
  if (!has_changed && apply.phase != server::ApplyLane::Phase::Applied) return;
  const Proposal* applied = proposals_.find(apply.request_id);
  if (applied == nullptr) return;
  const bool* earlier = effects_.find(applied->first);
  effects_.put(applied->first, (earlier != nullptr && *earlier) || has_changed);
  proposals_.erase(apply.request_id);
}

std::optional<bool> RunWitness::has_taken_effect(std::uint32_t client, std::uint64_t call) const {
  const bool* effect = effects_.find(CallKey(client, call));
  return effect == nullptr ? std::nullopt : std::optional(*effect);
}

bool RunWitness::is_under_way(const sim::World& world, std::uint32_t client,
                              std::uint64_t call) const {
  for (const auto& [id, one] : proposals_) {
    if (one.first == CallKey(client, call) && trace::may_be_committed(world, id, one.second))
      return true;
  }
  return trace::is_yet_to_be_proposed(world, client, call);
}

bool RunWitness::can_judge_run(const sim::World& world) {
  return invariants::are_all_up(world) && invariants::is_settled(world);
}

Violations RunWitness::violations(const sim::World& world) const {
  Violations out;
  const auto add = [&](const Violations& more) {
    for (const Violation& one : more) {
      if (std::ranges::count(out, one.invariant, &Violation::invariant) == 0) out.push_back(one);
    }
  };
  // What a client can see comes first.
  if (can_judge_run(world)) {
    add(checks_.run_violations(world, invariants::judged_from(world)));
    add(invariants::state_violations(world));
  }
  for (const auto& [invariant, sentence] : violated_) add({{invariant, sentence}});
  add(invariants::progress_violations(world));
  return out;
}

}  // namespace orrery::result
