#include "why/run_events.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "replay/intervention.h"
#include "sim/world_lookups.h"
#include "why/question/lock_wait.h"

namespace orrery::explain {
namespace {

using StoryIdentity = std::tuple<StoryRecord::Kind, Digest, Digest>;

StoryIdentity identity_of(const StoryRecord& event) {
  return {event.told.kind, event.thing, event.detail};
}

// Of several events with one identity, the first ones match.
void mark_shared(RunEvents& own, const RunEvents& other) {
  std::map<StoryIdentity, std::size_t> left;
  for (const StoryRecord& one : other) ++left[identity_of(one)];
  for (StoryRecord& one : own) {
    std::size_t& count = left[identity_of(one)];
    one.is_shared = count > 0;
    if (one.is_shared) --count;
  }
}

bool can_work(const sim::World& world, std::uint32_t no) {
  return no != 0 && trace::process_obstacle(world, no).empty();
}

std::string reason_for_expiry(const trace::LeaseHistory& lease) {
  if (lease.renewals.empty())
    return text("no renewal reached the leader within its TTL of {} s", lease.ttl);
  const trace::LeaseHistory::Renewal& last = lease.renewals.back();
  const std::string when = narration::time_text(last.when);
  if (!last.by_election)
    return text("its TTL of {} s ran out after its last renewal at {}", lease.ttl, when);
  return text(
      "its TTL of {} s and one election timeout ran out after a new leader had restarted it at {}",
      lease.ttl, when);
}

// A sentence after a space, if the leader has counted the lease down. Its revocation can come much later.
std::string deadline_sentence(const sim::World& world, LeaseId id) {
  const std::uint32_t leader = sim::leader_number(world);
  const lease::Lease* lease =
      leader == 0 ? nullptr : world.member(leader).running().lessor.find(id);
  if (lease == nullptr || !lease->expiry || *lease->expiry > world.clock_of(leader) ||
      world.clock_of(leader) != world.now())
    return {};
  return text(" Its TTL ran out at {}.", narration::time_text(*lease->expiry));
}

}  // namespace

void match_events(RunEvents& here, RunEvents& there) {
  mark_shared(here, there);
  mark_shared(there, here);
}

bool has_connected_majority(const sim::World& world) {
  const server::VolatileState* memory = sim::find_furthest(world);
  if (memory == nullptr) return false;
  const auto voters = memory->raft.cluster().voters.ids();
  return std::ranges::any_of(voters, [&](NodeId center) {
    const std::uint32_t from = world.number_of(center);
    const auto reached = std::ranges::count_if(voters, [&](NodeId id) {
      const std::uint32_t to = world.number_of(id);
      return can_work(world, from) && can_work(world, to) &&
             !trace::are_apart(world, server::member_address(from), server::member_address(to));
    });
    return std::cmp_greater_equal(reached, raft::majority_of(voters.size()));
  });
}

EventRecorder::EventRecorder(sim::Timeline recorded, std::size_t fork,
                             std::vector<sim::Action> actions, result::StartedWork subject,
                             std::string name, std::vector<trace::KeyRange> keys)
    : recorded_(std::move(recorded)),
      fork_(fork),
      actions_(std::move(actions)),
      subject_(std::move(subject)),
      name_(std::move(name)),
      keys_(std::move(keys)),
      world_(recorded_.world_at(0)),
      log_(world_) {}

std::size_t EventRecorder::advance(std::size_t steps) {
  std::size_t done = 0;
  for (; done < steps && !is_done(); ++done) {
    ++step_;
    const sim::Action action =
        step_ <= fork_ ? recorded_.action_before(step_) : actions_[step_ - fork_ - 1];
    const sim::World before = world_;
    check(world_.perform_guarded(action, nullptr, nullptr).has_value(),
          "a replayed action can be performed again");
    const Scene scene(before, action, world_);
    log_.observe(scene, step_);
    acting_member_ = scene.member;
    if (narration::is_act_of_people(action)) observe_fault(scene);
    observe_deposal(scene);
    observe_leader();
    observe_requests(scene);
    for (std::size_t i = 0; !leases_.empty() && i < log_.leases().size(); ++i) {
      if (leases_.contains(log_.leases()[i].id)) observe_lease(log_.leases()[i], i + 1, before);
    }
  }
  return done;
}

StoryRecord& EventRecorder::add(Kind kind, Digest thing, Digest detail, std::uint32_t member,
                                std::string sentence) {
  events_.push_back({.told = {kind, step_, world_.now(), member, std::move(sentence)},
                     .thing = thing,
                     .detail = detail});
  return events_.back();
}

void EventRecorder::observe_fault(const Scene& scene) {
  const bool is_fault = is_injected_fault(scene.action);
  if (const auto* restart = scene.act<sim::Restart>())
    add(Kind::Repair, 0, restart->member, restart->member, text("n{} restarts.", restart->member));
  if (scene.act<sim::HealLink>() != nullptr && scene.after.network().cuts().empty() &&
      !scene.before.network().cuts().empty())
    add(Kind::Repair, 0, 0, 0, "The partition heals.");
  if (!is_fault) return;
  narration::Sentence told = narration::narrate(scene.before, scene.action, scene.after).sentence;
  if (const auto* crash = scene.act<sim::Crash>(); crash != nullptr && told.kind != "crash-loses")
    told.text = text("n{} crashes.", crash->member);
  if (const std::string leader = text("n{} ", sim::leader_number(scene.before));
      told.text.starts_with(leader))
    told.text.insert(leader.size() - 1, ", the leader,");
  const std::uint32_t member = told.about.members.empty() ? 0 : told.about.members.front();
  add(Kind::Fault, 0, digest_of(sim::to_text(scene.action)), member, std::move(told.text));
}

void EventRecorder::observe_leader() {
  const std::uint32_t leader = sim::leader_number(world_);
  // A deposed leader that is cut off comes to the fore again when its successor stops.
  if (std::exchange(leader_, leader) == leader || leader == 0) return;
  const Term term = world_.member(leader).running().raft.term();
  if (std::exchange(term_, std::max(term_, term)) < term)
    add(Kind::Elected, 0, leader, leader, text("n{} becomes the leader.", leader));
}

// The newest leader hears of a higher term. A leader that has been replaced learns only what the story has told.
void EventRecorder::observe_deposal(const Scene& scene) {
  if (!scene.runs() || !scene.was->raft.is_leader() || scene.was->raft.term() != term_ ||
      scene.is->raft.term() <= term_)
    return;
  const Term term = scene.is->raft.term();
  for (std::uint32_t no = 1; no <= world_.member_count(); ++no) {
    const server::VolatileState* other = sim::find_running(scene.before, no);
    if (other == nullptr || other->raft.term() < term) continue;
    add(Kind::Deposed, 0, scene.member, scene.member,
        text("The leader n{} steps down, because n{} has the higher term {}.", scene.member, no,
             other->raft.term().value()))
        .clause = text("n{}'s higher term had deposed the leader n{}", no, scene.member);
    return;
  }
}

// Leases are told apart by the order of their grants.
Digest EventRecorder::thing_of(LeaseId lease) const {
  const auto& all = log_.leases();
  return static_cast<Digest>(std::ranges::find(all, lease, &trace::LeaseHistory::id) -
                             all.begin()) +
         1;
}

std::string EventRecorder::lease_name(LeaseId lease) const {
  const std::string name = "lease " + log_.lease_names().name_of(lease);
  for (const Contender& one : contenders_for(world_)) {
    if (one.hold->lease == lease)
      return text("{} of c{}'s program {}", name, one.client, one.program->name);
  }
  return name;
}

void EventRecorder::observe_lease(const trace::LeaseHistory& lease, Digest thing,
                                  const sim::World& before) {
  const std::uint32_t member = acting_member_;
  if (!lease.renewals.empty() && lease.renewals.back().step == step_) {
    const std::string name = log_.lease_names().name_of(lease.id);
    if (lease.renewals.back().by_election) {
      add(Kind::Extended, thing, member, member,
          text("The new leader n{} restarts the TTL of {}.", member, name));
    } else {
      add(Kind::Renewed, thing, member, member,
          text("n{} renews {} for {} s.", member, name, lease.ttl));
    }
  }
  if (lease.ended_step != step_ || !lease.has_expired) return;
  StoryRecord& event =
      add(Kind::Expired, thing, 0, member,
          as_sentence(text("{} has expired, and is revoked{}", lease_name(lease.id),
                           lease.deleted_keys > 0 ? " with its keys" : "")) +
              deadline_sentence(before, lease.id));
  event.clause = text("{} expired, because {}", lease_name(lease.id), reason_for_expiry(lease));
  event.is_of_subject = lease.id == own_lease_;
}

}  // namespace orrery::explain
