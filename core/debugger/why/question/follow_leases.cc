// Follows a lease to the timer that a leader keeps for it, and from there forward along the renewal that it awaited.
#include <algorithm>

#include "narration/key_and_entry_format.h"
#include "sim/replay.h"
#include "trace/request_text.h"
#include "why/question/follow.h"

namespace orrery::explain {
namespace {

const lease::Lease* lease_on(const sim::World& world, std::uint32_t member, LeaseId id) {
  const server::VolatileState* memory = sim::find_running(world, member);
  return memory == nullptr ? nullptr : memory->lessor.find(id);
}

bool any_has_lease(const sim::World& world, LeaseId id) {
  return std::ranges::any_of(sim::all_running(world), [&](const server::VolatileState* memory) {
    return memory->lessor.find(id) != nullptr;
  });
}

bool renews(const client::Call& call, LeaseId id) {
  const auto* renewal =
      trace::message_in<rpc::LeaseKeepAliveRequest, rpc::LeaseRequest>(call.request);
  return renewal != nullptr && renewal->id == id;
}

bool keeps_alive(const client::Program& program, LeaseId id) {
  const auto* renewer = get_if<client::KeepAlive>(&program.work);
  const auto* holder = get_if<client::LockHold>(&program.work);
  return (renewer != nullptr && renewer->lease == id) || (holder != nullptr && holder->lease == id);
}

// A position at which some member has the lease, or 0.
std::size_t position_with_lease(Slice& slice, LeaseId id) {
  if (const FoundCall grant = grant_of(slice.world(), id)) {
    const std::size_t position = slice.position_at(*grant.call->returned);
    if (any_has_lease(slice.world_at(position), id)) return position;
  }
  sim::World world = slice.world_at(0);
  for (std::size_t position = 0; position < slice.position();) {
    sim::walk_on(slice.run(), position++, world);
    if (any_has_lease(world, id)) return position;
  }
  return 0;
}

void add_grant(Slice& slice, LeaseId id) {
  slice.involve(id);
  if (const FoundCall grant = grant_of(slice.world(), id)) add_sending(slice, grant);
}

// The lease's time, which only a leader keeps.
struct LeaseTimer {
  enum class Start : std::uint8_t { Grant, Renewal, Election };

  std::uint32_t member = 0;  // 0 = no member keeps it
  Nanos expiry = {};         // by that member's clock
  std::size_t started = 0;   // the step that last set it
  Start start = Start::Grant;
};

LeaseTimer timer_at(Slice& slice, LeaseId id, std::uint32_t member, std::size_t position) {
  const lease::Lease* timed = lease_on(slice.world_at(position), member, id);
  if (timed == nullptr || !timed->expiry) return {};
  LeaseTimer out{.member = member, .expiry = *timed->expiry};
  out.started = slice.since(position, [&](const sim::World& then) {
    const lease::Lease* lease = lease_on(then, member, id);
    return lease != nullptr && lease->expiry == out.expiry;
  });
  if (out.started == 0 || lease_on(slice.world_at(out.started - 1), member, id) == nullptr)
    return out;
  const sim::Action action = slice.run().action_before(out.started);
  const auto* run = get_if<sim::RunLane>(&action);
  const bool is_renewal = run != nullptr && run->lane.kind == server::LaneKind::Handler;
  out.start = is_renewal ? LeaseTimer::Start::Renewal : LeaseTimer::Start::Election;
  return out;
}

SlicedFact& add_lease_timer(Slice& slice, LeaseId id, const LeaseTimer& timer) {
  const sim::World& then = slice.world_at(timer.started);
  const Nanos length(timer.expiry - then.clock_of(timer.member));
  const std::optional<Nanos> deadline = time_of_reading(then, timer.member, timer.expiry);
  const narration::Operand name{"lease", lease_name(slice, id)};
  if (!deadline) return slice.add("ttl-stands", timer.started, {timer.member}, {name});
  KindName kind = "ttl-started";
  if (timer.start == LeaseTimer::Start::Renewal) kind = "ttl-renewed";
  if (timer.start == LeaseTimer::Start::Election) kind = "ttl-extended";
  SlicedFact& out = slice.add(kind, timer.started, {timer.member},
                              {name, {"time", length}, {"deadline", *deadline}});
  out.link.fact.until = *deadline;
  return out;
}

// The timer, and a few earlier ones as details. An election has its own cause.
SlicedFact& follow_lease_timer(Slice& slice, LeaseId id, const LeaseTimer& timer) {
  constexpr int kMaxEarlierTimers = 3;
  SlicedFact& out = add_lease_timer(slice, id, timer);
  out.link.weight = FactWeight::Deciding;
  LeaseTimer earlier = timer;
  for (int i = 0; i < kMaxEarlierTimers && earlier.start == LeaseTimer::Start::Renewal; ++i) {
    earlier = timer_at(slice, id, timer.member, earlier.started - 1);
    if (earlier.member != 0) add_lease_timer(slice, id, earlier).as(SlicedFact::Part::Detail);
  }
  if (timer.start != LeaseTimer::Start::Election) return out;
  const Term term = slice.world_at(timer.started).member(timer.member).running().raft.term();
  const std::size_t elected = leader_of_term(slice, term).elected;
  const TermLeader old = elected == 0 ? TermLeader() : last_leader(slice, elected - 1);
  if (old.member != 0) {
    const sim::World& then = slice.world_at(elected - 1);
    slice.suspect(trace::heartbeat_obstacle(then, old.member, timer.member).blockers, elected - 1);
  }
  return out;
}

bool has_found_expiry(const lease::Lease* lease) {
  return lease != nullptr && lease->expiry && lease->queued != lease->expiry;
}

// The member whose revocation ended the lease. A replaced leader may still keep the time too, but its proposal counts
// only if the leader has made none.
std::uint32_t revoker_in(const sim::World& world, LeaseId id) {
  const std::uint32_t leader = sim::leader_number(world);
  if (has_found_expiry(lease_on(world, leader, id))) return leader;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (has_found_expiry(lease_on(world, no, id))) return no;
  }
  return leader;
}

// Returns whether a program that should renew the lease was paused or ended by the user.
bool follow_idle_renewer(Slice& slice, LeaseId id, Slice::Stretch stretch) {
  for (const auto& [no, owner] : slice.world_at(stretch.position).clients()) {
    follow_decisions(slice, no, {.lease = id}, stretch);
    for (const auto& [number, program] : owner->programs()) {
      if (!keeps_alive(program, id) || (!program.paused && !program.over)) continue;
      const std::size_t step =
          trace::last_action(slice.run(), stretch.position, [&](const sim::Action& action) {
            const auto* cancel = sim::submitted<client::CancelWatch>(action);
            const auto* pause = sim::submitted<client::PauseWatch>(action);
            return program.paused ? pause != nullptr && pause->name == program.name
                                  : cancel != nullptr && cancel->name == program.name;
          });
      if (step == 0) continue;
      slice.add_narrated(step, LinkRole::Trigger);
      slice
          .add_state(program.paused ? KindName("program-paused") : KindName("program-ended"), 0,
                     {server::client_address(no)}, {{"program", program_name(no, program)}})
          .decides();
      return true;
    }
  }
  return false;
}

// A client that has given the lease up did so for want of a response, perhaps before a leader last restarted the TTL.
// Returns when it got its last one in time, which is 0 if it got none. For any other lease, returns `started`.
Nanos awaited_since(const sim::World& world, LeaseId id, Nanos started) {
  for (const auto& [no, owner] : world.clients()) {
    for (const client::ClientDecision& one : owner->decisions()) {
      if (one.about.lease != id || one.kind != client::ClientDecision::Kind::GaveUpLease) continue;
      const FoundCall last = last_call(world, [&](const client::Call& call) {
        return renews(call, id) && call.returned && *call.returned < one.time && call.answer &&
               !call.answer->error;
      });
      return last ? std::min(started, *last.call->returned) : Nanos(0);
    }
  }
  return started;
}

// The first renewal that was sent after `started`, or was unanswered then.
FoundCall renewal_after(const sim::World& world, LeaseId id, Nanos started) {
  FoundCall next;
  for (const auto& [no, owner] : world.clients()) {
    for (const auto& [number, call] : owner->calls()) {
      if (!renews(call, id) || (call.returned && *call.returned <= started)) continue;
      const bool has_started_it = call.invoked <= started && call.answer && !call.answer->error;
      if (!has_started_it && (!next || call.invoked < next.call->invoked))
        next = {no, number, &call};
    }
  }
  return next;
}

void follow_awaited_renewal(Slice& slice, LeaseId id, const LeaseTimer& timer,
                            std::size_t expired) {
  const Nanos started =
      awaited_since(slice.world_at(expired), id, slice.world_at(timer.started).now());
  if (follow_idle_renewer(slice, id,
                          {std::min(timer.started, slice.position_at(started)), expired}))
    return;
  const FoundCall next = renewal_after(slice.world_at(expired), id, started);
  const auto followed =
      next ? trace_topic(slice, RequestTopic{next.client, next.number}, expired) : std::nullopt;
  if (!next) slice.add_state("no-renewal", 0, {}, {{"lease", lease_name(slice, id)}}).decides();
  if (!followed) return;
  if (followed->trace.outcome == trace::RequestOutcome::Ok &&
      followed->request.first_step < timer.started) {
    follow_waits(slice, followed->request);
  } else if (followed->trace.outcome == trace::RequestOutcome::Ok) {
    add_sending(slice, followed->request);
    slice
        .add("renewal-elsewhere", followed->request.last_step,
             {server::client_address(next.client), server::member_address(timer.member)},
             {call_operand(slice, followed->request)})
        .decides();
  } else {
    const std::size_t position = slice.position();
    slice.move_to(expired);
    follow_failure(slice, *followed);
    slice.move_to(position);
  }
}

bool follow_overdue_lease(Slice& slice, LeaseId id, std::uint32_t no, Nanos late) {
  const sim::World& world = slice.world();
  trace::Obstacle obstacle = trace::leader_obstacle(world, no);
  if (obstacle.empty())
    obstacle = trace::lane_obstacle(world, no, {.kind = server::LaneKind::Lease});
  if (obstacle.empty())
    obstacle = trace::lane_obstacle(world, no, {.kind = server::LaneKind::Apply});
  slice
      .add_state("ttl-over", slice.position(), {no},
                 {{"lease", lease_name(slice, id)}, {"time", late}})
      .decides();
  add_clock_pace(slice, no, slice.position());
  if (world.member(no).running().auth.provider_is_off())
    slice.add_state("token-provider-off", slice.position(), {no}).decides();
  follow_blockers(slice, obstacle.blockers, slice.position());
  // Without a fault in the way, a replay may still find a bug.
  return !obstacle.empty() || late > seconds(1);
}

}  // namespace

std::string lease_name(Slice& slice, LeaseId id) {
  return trace::LeaseNames(slice.run().world()).name_of(id);
}

bool has_lease(const sim::World& world, LeaseId id) {
  return lease_on(world, furthest_member(world), id) != nullptr;
}

LoggedWrite end_of_lease(Slice& slice, LeaseId id) {
  if (furthest_member(slice.world()) == 0 || has_lease(slice.world(), id)) return {};
  const std::size_t alive = position_with_lease(slice, id);
  if (alive == 0) return {};
  Index granted;
  for (const server::VolatileState* memory : sim::all_running(slice.world_at(alive))) {
    if (memory->lessor.find(id) != nullptr) granted = std::max(memory->applied, memory->applying);
  }
  const LoggedWrite out =
      write_of_step(slice, slice.first_time(slice.position(), [&](const sim::World& world) {
        return std::ranges::any_of(sim::all_running(world),
                                   [&](const server::VolatileState* memory) {
                                     return std::max(memory->applied, memory->applying) > granted &&
                                            memory->lessor.find(id) == nullptr;
                                   });
      }));
  const auto is_gone = [&](const sim::World& world) { return !any_has_lease(world, id); };
  if (out.step == 0 || revoked_lease(out) == id || !is_gone(slice.world_at(out.step - 1)))
    return out;
  // It went with the disks, long before the new log came as far as its grant.
  return write_of_step(slice, slice.since_after(alive, out.step, is_gone));
}

bool follow_expiry_on(Slice& slice, LeaseId id, std::uint32_t finder, std::size_t position) {
  const narration::Operand name{"lease", lease_name(slice, id)};
  const std::size_t proposed = slice.since(position, [&](const sim::World& world) {
    return has_found_expiry(lease_on(world, finder, id));
  });
  const LeaseTimer timer = proposed == 0 ? LeaseTimer() : timer_at(slice, id, finder, proposed - 1);
  if (timer.member == 0) return false;
  const sim::World& then = slice.world_at(proposed);
  const lease::Lease& lease = *lease_on(then, finder, id);
  // The leader's own clock counts. A student's function may have set the expiry, so this does not rely on that.
  const Nanos counted(then.clock_of(finder) - slice.world_at(timer.started).clock_of(finder));
  const bool is_early = then.clock_of(finder) < timer.expiry ||
                        counted < seconds(lease.remaining > 0 ? lease.remaining : lease.ttl);
  slice
      .add(is_early ? KindName("lease-early") : KindName("lease-ran-out"), proposed, {finder},
           {name, {"time", counted}, {"ttl", lease.ttl}})
      .cites(slice.condition_at(proposed, {"take_expired", "is_still_expired"}))
      .decides();
  if (const Nanos real = slice.time_between(timer.started, proposed); real != counted)
    slice.add_state("own-clock-took", proposed, {finder}, {{"time", real}}).decides();
  SlicedFact& start = follow_lease_timer(slice, id, timer);
  if (timer.start == LeaseTimer::Start::Election) {
    start.remarks();
    if (!last_call(slice.world(), [&](const client::Call& call) { return renews(call, id); }))
      slice.note_cause(FoundCause::IntendedEnd);
  }
  if (!is_early) follow_awaited_renewal(slice, id, timer, proposed - 1);
  return true;
}

void follow_lease_end(Slice& slice, LeaseId id, const LoggedWrite& end) {
  add_grant(slice, id);
  if (revoked_lease(end) == id && end.is_internal) {
    if (!follow_expiry_on(slice, id, revoker_in(slice.world_at(end.step - 1), id), end.step - 1)) {
      slice.add("lease-own-revoke", end.step, {end.member}, {{"lease", lease_name(slice, id)}})
          .decides();
    }
    return;
  }
  slice.note_cause(FoundCause::IntendedEnd);
  if (revoked_lease(end) == id) {
    follow_write(slice, end).decides();
  } else {
    slice.add("lease-vanished", end.step, {end.member}, {{"lease", lease_name(slice, id)}})
        .decides();
    add_recovery(slice);
  }
}

bool follow_living_lease(Slice& slice, LeaseId id) {
  const sim::World& world = slice.world();
  const narration::Operand name{"lease", lease_name(slice, id)};
  add_grant(slice, id);
  const LeaseTimer timer = timer_at(slice, id, sim::leader_number(world), slice.position());
  if (timer.member == 0) {
    slice.add_state("ttl-uncounted", slice.position(), {}, {name}).decides();
    slice.suspect(trace::leader_obstacle(world, furthest_member(world)).blockers, slice.position());
    return true;
  }
  const Nanos left(timer.expiry - world.clock_of(timer.member));
  if (left <= Nanos(0)) {
    follow_lease_timer(slice, id, timer);
    return follow_overdue_lease(slice, id, timer.member, Nanos(-left.value()));
  }
  slice
      .add_state(left < seconds(1) ? KindName("ttl-last-second") : KindName("ttl-left"),
                 slice.position(), {timer.member},
                 {name, {"time", left}, {"ttl", lease_on(world, timer.member, id)->ttl}})
      .decides();
  add_clock_pace(slice, timer.member, slice.position());
  SlicedFact& start = follow_lease_timer(slice, id, timer);
  if (timer.start != LeaseTimer::Start::Grant) start.remarks();
  return timer.start == LeaseTimer::Start::Election;
}

bool follow_lease(Slice& slice, LeaseId id) {
  if (has_lease(slice.world(), id)) {
    follow_living_lease(slice, id);
    return true;
  }
  const LoggedWrite end = end_of_lease(slice, id);
  if (end.step != 0) follow_lease_end(slice, id, end);
  return end.step != 0;
}

std::optional<Nanos> time_of_reading(const sim::World& world, std::uint32_t member, Nanos reading) {
  if (const sim::Clock* clock = world.clocks().find(member)) return clock->when(reading);
  return world.now() + (reading - world.clock_of(member));
}

void follow_raised_ttl(Slice& slice, LeaseId id) {
  const FoundCall grant = grant_of(slice.world(), id);
  if (!grant) return;
  const std::int64_t asked =
      trace::message_in<rpc::LeaseGrantRequest, rpc::LeaseRequest>(grant.call->request)->ttl;
  const std::int64_t ttl =
      get<rpc::LeaseGrantResponse>(get<rpc::LeaseResponse>(grant.call->answer->response)).ttl;
  if (ttl <= asked) return;
  const std::size_t step =
      slice.since(slice.position_at(*grant.call->returned),
                  [&](const sim::World& world) { return any_has_lease(world, id); });
  slice
      .add("ttl-raised", step, {write_of_step(slice, step).member},
           {{"lease", lease_name(slice, id)}, {"asked", asked}, {"ttl", ttl}})
      .remarks();
}

void expect_result_of_renewer(Slice& slice, LeaseId id, std::string_view name) {
  for (const auto& [no, client] : slice.world().clients()) {
    for (const auto& [number, program] : client->programs()) {
      if (keeps_alive(program, id) && (name.empty() || name == program.name))
        return slice.expect_result(no, program);
    }
  }
}

}  // namespace orrery::explain
