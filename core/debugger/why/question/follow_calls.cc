// Follows a call forward: where it waited, which of its messages were lost, and what its client decided.
#include <algorithm>
#include <map>
#include <set>

#include "base/text.h"
#include "debugger/flow/trail.h"
#include "narration/key_and_entry_format.h"
#include "sim/replay.h"
#include "trace/obstacles.h"
#include "trace/request_log.h"
#include "trace/request_text.h"
#include "why/question/follow.h"

namespace orrery::explain {
namespace {

using trace::AttemptProgress;
using trace::RequestOutcome;
using trace::TracedRequest;
using trace::TraceStage;

// Whether later steps can add nothing to the request's trace.
bool is_settled(const TracedRequest& request, const sim::World& world, std::size_t step) {
  constexpr std::size_t kStepsPerCheck = 256;
  if (!request.has_ended(step)) return false;
  if (request.outcome != RequestOutcome::TimedOut || !narration::is_write(request.request))
    return true;
  if ((step - request.last_step) % kStepsPerCheck != 0) return false;
  return std::ranges::all_of(request.attempts, [&](const trace::RpcAttempt& attempt) {
    return attempt.find(TraceStage::Applied, step) != nullptr ||
           !trace::may_still_apply(request, attempt, world, step);
  });
}

// `step` is the one in which the client's call or watch of this number began, or 0.
std::optional<FollowedRequest> trace_from(Slice& slice, std::size_t step, const RequestTopic& topic,
                                          bool is_watch, std::size_t until) {
  if (step == 0) return std::nullopt;
  sim::World world = slice.world_at(step - 1);
  trace::RequestLog log(world);
  trace::RequestNumber no = 0;
  for (;; ++step) {
    const sim::World before = world;
    sim::walk_on(slice.run(), step - 1, world);
    log.observe(narration::StepScene(before, slice.run().action_before(step), world), step);
    for (std::size_t i = 0; no == 0 && i < log.all().size(); ++i) {
      const TracedRequest& one = log.all()[i];
      if (one.client == topic.client && one.call == topic.call && one.is_watch == is_watch)
        no = one.no;
    }
    if (no == 0 || slice.is_canceled()) return std::nullopt;
    if (step == until || is_settled(log.at(no), world, step)) break;
  }
  return FollowedRequest{log.at(no), trace::trace_request(log.at(no), slice.run(), step)};
}

// A stretch in which a request waited for one thing.
struct CallWait {
  const trace::RpcAttempt* attempt = nullptr;  // not state
  AttemptProgress progress = AttemptProgress::InFlight;
  Slice::Stretch stretch = {};
  std::int64_t length = 0;  // units: nanoseconds
};

// The steps in which the request got further, and the step `last`, with their times.
std::map<std::size_t, Nanos> moments_of(const TracedRequest& request, std::size_t last,
                                        Nanos time) {
  std::map<std::size_t, Nanos> out{{last, time}};
  for (const trace::RpcAttempt& attempt : request.attempts) {
    out.emplace(attempt.step, attempt.when);
    for (const trace::Milestone& one : attempt.milestones) out.emplace(one.step, one.when);
  }
  out.erase(out.upper_bound(last), out.end());
  return out;
}

// In order, up to the request's end or the slice's position.
std::vector<CallWait> waits_of(Slice& slice, const TracedRequest& request) {
  const bool has_ended = request.has_ended(slice.position());
  const std::size_t last = has_ended ? request.last_step : slice.position();
  const std::map<std::size_t, Nanos> moments =
      moments_of(request, last, slice.world_at(last).now());
  std::vector<CallWait> out;
  for (const auto& [step, when] : moments) {
    const trace::RpcAttempt* attempt = request.attempt_at(step);
    if (attempt == nullptr) continue;
    const AttemptProgress progress = attempt->progress_at(step);
    const bool is_new =
        out.empty() || attempt != out.back().attempt || progress != out.back().progress;
    const bool is_end = has_ended && step == last;
    if (!out.empty()) {
      CallWait& open = out.back();
      open.length = when - moments.at(open.stretch.step);
      open.stretch.position = is_new || is_end ? step - 1 : step;
      open.stretch.end = is_new || is_end ? step : 0;
    }
    if (is_new && !is_end) out.push_back({attempt, progress, {step, step}});
  }
  return out;
}

SlicedFact& add_commit_wait(Slice& slice, const CallWait& wait, const narration::Operand& call) {
  const std::size_t position = wait.stretch.position;
  const sim::World& world = slice.world_at(position);
  const trace::Milestone& appended = *wait.attempt->find(TraceStage::Appended, position);
  const narration::Operand entry{"entry", appended.number};
  const server::VolatileState* leader = sim::find_running(world, appended.member);
  std::set<std::uint32_t> disks;
  for (const trace::Milestone& one : wait.attempt->milestones) {
    if (one.step > position || leader == nullptr) break;
    if (one.stage == TraceStage::Synced &&
        leader->raft.cluster().is_voter(world.member(one.member).id()))
      disks.insert(one.member);
    if (one.stage == TraceStage::Overwritten) disks.erase(one.member);
  }
  const std::size_t voters = leader == nullptr ? 0 : leader->raft.cluster().voters.ids().size();
  const std::uint32_t successor = trace::superseded_on(*wait.attempt, world, position);
  if (voters != 0 && successor == 0 && disks.size() < raft::majority_of(voters)) {
    SlicedFact& out = slice.add_wait("wait-quorum", wait.stretch, {appended.member},
                                     {call,
                                      entry,
                                      {"disks", disks.size()},
                                      {"voters", voters},
                                      {"needed", raft::majority_of(voters)}});
    add_uncounted_learner(slice, appended.member,
                          Index(static_cast<std::uint64_t>(appended.number)), position);
    return out;
  }
  SlicedFact& out = slice.add_wait("wait-commit", wait.stretch, {appended.member}, {call, entry});
  if (successor != 0) slice.add_state("entry-superseded", position, {successor}, {entry}).remarks();
  return out;
}

// The condition that keeps the lane from running, if one does.
void add_lane_wait(Slice& slice, std::uint32_t member, const server::LaneId& lane,
                   std::size_t position, SlicedFact::Part part) {
  const sim::World& world = slice.world_at(position);
  std::vector<GuardRecord> guards;
  with_conditions(guards, [&] { return server::readiness(world.member(member), lane); });
  if (guards.empty() || guards.back().held) return;
  slice
      .add_state("wait-lane", position, {member},
                 {{"lane", trace::lane_name(world, member, lane)},
                  {"condition", guards.back().description}})
      .cites(guards.back())
      .as(part);
}

SlicedFact& add_handler_wait(Slice& slice, const TracedRequest& request, const CallWait& wait,
                             const narration::Operand& call) {
  const std::uint32_t no = wait.attempt->member;
  const server::VolatileState* memory =
      sim::find_running(slice.world_at(wait.stretch.position), no);
  if (memory == nullptr) return slice.add_wait("wait-handler", wait.stretch, {no}, {call});
  if (!memory->client_port.is_open) return slice.add_wait("wait-start", wait.stretch, {no}, {call});
  for (const auto& [number, handler] : memory->handlers) {
    const server::CallPhase phase = phase_of(handler);
    if (handler.client.no != request.client || handler.call != request.call) continue;
    if (phase == server::CallPhase::Forward || phase == server::CallPhase::WaitPeer)
      return slice.add_wait("wait-peer", wait.stretch, {no}, {call});
    const auto* move =
        trace::message_in<rpc::MoveLeaderRequest, rpc::MaintenanceRequest>(handler.request);
    if (move != nullptr && phase == server::CallPhase::WaitLeader) {
      return slice.add_wait("wait-transfer", wait.stretch, {no},
                            {call, {"target", trace::member_name(slice.world(), move->target_id)}});
    }
    add_lane_wait(slice, no, {.kind = server::LaneKind::Handler, .no = number},
                  wait.stretch.position, SlicedFact::Part::Remark);
  }
  return slice.add_wait("wait-handler", wait.stretch, {no}, {call});
}

SlicedFact& add_call_wait(Slice& slice, const TracedRequest& request, CallWait wait) {
  // The last steps of a wait that has ended already show its end.
  if (wait.stretch.end != 0) {
    const Nanos middle = slice.world_at(wait.stretch.step).now() + (wait.length / 2);
    wait.stretch.position =
        std::clamp(slice.position_at(middle), wait.stretch.step, wait.stretch.position);
  }
  const trace::RpcAttempt& attempt = *wait.attempt;
  const Slice::Stretch stretch = wait.stretch;
  const narration::Operand call = call_operand(slice, request);
  const server::Address client = server::client_address(request.client);
  const server::Address member = server::member_address(attempt.member);
  const server::VolatileState* memory =
      sim::find_running(slice.world_at(stretch.position), member.no);
  const Index applied = memory == nullptr ? Index(0) : memory->applied;
  if (!attempt.aside.empty()) {
    return slice.add_wait("wait-login", stretch, {client, member},
                          {call, {"aside", attempt.aside}});
  }
  switch (wait.progress) {
    case AttemptProgress::InFlight:
      // A student's program reports no progress.
      if (slice.flow() == nullptr)
        return slice.add_wait("wait-response", stretch, {member, client}, {call});
      return slice.add_wait("wait-arrival", stretch, {client, member}, {call});
    case AttemptProgress::Proposing:
      return slice.add_wait("wait-leader", stretch, {member}, {call});
    case AttemptProgress::Forwarded:
      return slice.add_wait("wait-forward", stretch, {member}, {call});
    case AttemptProgress::Replicating: return add_commit_wait(slice, wait, call);
    case AttemptProgress::ReadIndex:
      return slice.add_wait("wait-read-index", stretch, {member}, {call});
    case AttemptProgress::Applying:
      if (const Index entry = request.entry_at(stretch.position);
          memory != nullptr && applied < entry) {
        return slice.add_wait("wait-apply", stretch, {member},
                              {call, {"entry", entry}, {"applied", applied}});
      }
      break;
    case AttemptProgress::CatchingUp:
      if (const std::int64_t entry =
              attempt.find(TraceStage::ReadIndexKnown, stretch.position)->number;
          memory != nullptr && std::cmp_less(applied.value(), entry)) {
        return slice.add_wait("wait-catch-up", stretch, {member},
                              {call, {"entry", entry}, {"applied", applied}});
      }
      break;
    case AttemptProgress::Responded:
      return slice.add_wait("wait-response", stretch, {member, client}, {call});
    case AttemptProgress::Delivered:
    case AttemptProgress::Crashed: return slice.add_wait("wait-retry", stretch, {client}, {call});
    case AttemptProgress::Handling: break;
  }
  return add_handler_wait(slice, request, wait, call);
}

// A leader that has a quorum needs no other follower than the call's endpoint.
bool is_spare_message(const sim::World& world, const flow::Loss& loss, std::uint32_t endpoint) {
  const server::Address leader = server::member_address(sim::leader_number(world));
  const bool is_by_chance =
      loss.reason == flow::LossReason::LossyLink || loss.reason == flow::LossReason::Dropped;
  if (is_by_chance || leader.no == 0 || (loss.item.at != leader && loss.item.to != leader))
    return false;
  const server::Address peer = loss.item.at == leader ? loss.item.to : loss.item.at;
  return peer.kind == server::Address::Kind::Member && peer.no != endpoint &&
         lasting_quorum_obstacle(world, leader.no).empty();
}

// A proposal that never reached the leader says all that its wait would. Null for any other loss.
SlicedFact* add_lost_proposal(Slice& slice, std::size_t step, const flow::Loss& loss,
                              const narration::Operand& call) {
  const bool is_cut = loss.reason == flow::LossReason::CutLink;
  if (loss.item.name != "MsgProp" || (!is_cut && loss.reason != flow::LossReason::ReceiverDown))
    return nullptr;
  return &slice.add(is_cut ? KindName("forwarded-cut") : KindName("forwarded-down"), step,
                    {loss.item.at, loss.item.to}, {call});
}

// The first message of the call that was lost during the wait, whose fact is `waited`. Returns false if none was.
bool follow_call_loss(Slice& slice, const TracedRequest& request, const CallWait& wait,
                      SlicedFact& waited) {
  constexpr std::size_t kMaxSteps = 2'000;
  if (slice.flow() == nullptr || request.is_watch || request.client == 0 ||
      wait.stretch.step > request.first_step + kMaxSteps)
    return false;
  const narration::Fact& fact = waited.link.fact;
  if (wait.progress == AttemptProgress::Replicating &&
      follow_unheard_voters(slice, fact.at.no, {fact.step, fact.last_step}))
    return true;
  flow::Trail trail({flow::Followed::Kind::Call, request.client, request.call, request.first_step});
  trail.read_to(*slice.flow(), std::min(wait.stretch.position, wait.stretch.step + kMaxSteps));
  for (const auto& [step, one] : trail.steps()) {
    if (step < wait.stretch.step || step > wait.stretch.position || !one.loss) continue;
    if (is_spare_message(slice.world_at(step), *one.loss, wait.attempt->member)) continue;
    SlicedFact* loss = wait.progress == AttemptProgress::Forwarded
                           ? add_lost_proposal(slice, step, *one.loss, call_operand(slice, request))
                           : nullptr;
    if (loss != nullptr) waited.as(SlicedFact::Part::Row).link.weight = FactWeight::Deciding;
    if (loss == nullptr) loss = add_loss(slice, step, *one.loss);
    if (loss == nullptr) continue;
    loss->decides();
    return true;
  }
  return false;
}

// Without a lost message, nothing else would say whom the endpoint waited for.
void add_awaited_leader(Slice& slice, const CallWait& wait) {
  const sim::World& world = slice.world_at(wait.stretch.step);
  const std::uint32_t no = wait.attempt->member;
  const server::VolatileState* memory = sim::find_running(world, no);
  const bool asks_leader =
      wait.progress == AttemptProgress::ReadIndex || wait.progress == AttemptProgress::Forwarded;
  if (!asks_leader || memory == nullptr || memory->raft.leader() == NodeId(0)) return;
  if (const std::uint32_t leader = world.number_of(memory->raft.leader());
      leader != 0 && leader != no)
    slice.add_state("leader-of-wait", wait.stretch.step, {no, leader}).decides();
}

// Faults that are too mild to block anything still explain a delay.
std::vector<trace::Blocker> mild_blockers(const sim::World& world, std::uint32_t client,
                                          const CallWait& wait) {
  const server::Address member = server::member_address(wait.attempt->member);
  if (wait.progress == AttemptProgress::InFlight || wait.progress == AttemptProgress::Responded)
    return trace::degraded_links(world, server::client_address(client), member);
  const std::uint32_t leader = sim::leader_number(world);
  if (leader == 0 || wait.progress == AttemptProgress::Handling) return {};
  const bool needs_disks = wait.progress == AttemptProgress::Replicating;
  std::vector<trace::Blocker> out;
  const auto is_quick = [&](std::uint32_t no) {
    const std::size_t before = out.size();
    const server::Address address = server::member_address(no);
    std::ranges::copy(trace::degraded_links(world, server::member_address(leader), address),
                      std::back_inserter(out));
    if (needs_disks && world.member(no).faults().fsync_latency != Nanos(0))
      out.push_back({.kind = trace::Blocker::Kind::SlowDisk, .at = address});
    return world.member(no).up() && out.size() == before;
  };
  const bool needs_quorum = needs_disks || wait.progress == AttemptProgress::ReadIndex;
  if (needs_quorum &&
      !sim::is_majority(world, world.member(leader).running().raft.cluster(), is_quick))
    return out;
  if (needs_disks) return {};
  return trace::degraded_links(world, member, server::member_address(leader));
}

// A fault may be in force during only a part of the wait.
void suspect_during(Slice& slice, const TracedRequest& request, const CallWait& wait) {
  const Slice::Stretch stretch = wait.stretch;
  const Nanos began = slice.world_at(stretch.step).now();
  const auto position_after = [&](std::int64_t time) {
    return std::clamp(slice.position_at(began + time), stretch.step, stretch.position);
  };
  const std::size_t middle = position_after(wait.length / 2);
  bool is_blocked = false;
  for (const std::size_t position :
       {position_after(millis(10).value()), middle, stretch.position}) {
    const std::vector<trace::Blocker> found =
        trace::waits_for(request, *wait.attempt, slice.world_at(position), position).blockers;
    if (is_blocked) {
      slice.suspect(found, position);
    } else {
      follow_blockers(slice, found, position);
    }
    is_blocked = is_blocked || !found.empty();
  }
  if (!is_blocked)
    slice.suspect(mild_blockers(slice.world_at(middle), request.client, wait), middle);
}

// Why the endpoint knew of no leader at the end of the wait, if so.
void follow_leaderless_endpoint(Slice& slice, const CallWait& wait) {
  const bool needs_leader = wait.progress == AttemptProgress::Proposing ||
                            wait.progress == AttemptProgress::ReadIndex ||
                            wait.progress == AttemptProgress::Handling;
  const std::size_t position = wait.stretch.position;
  const server::VolatileState* memory =
      sim::find_running(slice.world_at(position), wait.attempt->member);
  if (!needs_leader || memory == nullptr || memory->raft.leader() != NodeId(0) ||
      wait.length < result::kNotableDelay.value())
    return;
  const std::size_t asked_at = slice.position();
  if (sim::leader_number(slice.world_at(position)) == 0) {
    slice.move_to(position);
    follow_missing_leader(slice);
    slice.move_to(asked_at);
    return;
  }
  // The last leader that it knew may be an earlier one than the cluster's.
  const std::size_t lost = slice.since(
      position, trace::of_member(wait.attempt->member, [](const server::VolatileState& then) {
        return then.raft.leader() == NodeId(0);
      }));
  if (const TermLeader old = lost == 0 ? TermLeader() : last_leader(slice, lost - 1);
      old.member != 0)
    follow_leader_loss(slice, old, wait.attempt->member, position);
}

bool concerns(const client::ClientDecision::Subject& one,
              const client::ClientDecision::Subject& wanted) {
  return (wanted.call != 0 && one.call == wanted.call) ||
         (wanted.watch != 0 && one.watch == wanted.watch) ||
         (wanted.lease != LeaseId(0) && one.lease == wanted.lease);
}

// Null if the client only waits.
SlicedFact* add_decision(Slice& slice, std::size_t step, std::uint32_t client,
                         const client::ClientDecision& one) {
  using Kind = client::ClientDecision::Kind;
  const FactPlaces places{server::client_address(client),
                          server::member_address(one.to != 0 ? one.to : one.reason.member)};
  const narration::Operands thing{{"thing", std::string(client::to_text(one.about))}};
  switch (one.kind) {
    case Kind::Moved: return &slice.add("client-moved", step, places, thing);
    case Kind::Retried: return &slice.add("client-retried", step, places, thing);
    case Kind::DidNotRetry: return &slice.add("client-no-retry", step, {places.at}, thing);
    case Kind::LoggedInAgain: return &slice.add("client-login", step, {places.at}, thing);
    case Kind::ClosedConnection: return &slice.add("client-closed", step, places);
    case Kind::GaveUpLease: return &slice.add("client-gave-up", step, {places.at});
    case Kind::Waits: break;
  }
  return nullptr;
}

// `count` includes this decision. `fact` may be null.
void weigh_decision(SlicedFact* fact, client::ClientDecision::Kind kind, std::size_t count) {
  using Kind = client::ClientDecision::Kind;
  constexpr std::size_t kMaxMovesInRows = 3;
  if (fact == nullptr || kind == Kind::ClosedConnection) return;
  if (kind == Kind::Moved && count <= kMaxMovesInRows) {
    fact->link.weight = FactWeight::Deciding;
  } else {
    fact->as(kind == Kind::GaveUpLease ? SlicedFact::Part::Remark : SlicedFact::Part::Detail);
  }
}

void add_setback(Slice& slice, std::size_t step, std::uint32_t client,
                 const client::Setback& setback, bool is_first) {
  SlicedFact& fact = slice.add(
      "setback", step, {server::client_address(client), server::member_address(setback.member)},
      {{"setback", client::to_text(setback)}});
  if (!is_first) fact.as(SlicedFact::Part::Detail);
  if (setback.kind == client::Setback::Kind::PingTimedOut) fact.remarks();
}

}  // namespace

std::optional<FollowedRequest> trace_topic(Slice& slice, const RequestTopic& topic,
                                           std::size_t until) {
  return trace_from(slice, slice.step_of_call(topic.client, topic.call, until), topic, false,
                    until);
}

std::optional<FollowedRequest> trace_topic(Slice& slice, const WatchTopic& topic,
                                           std::size_t until) {
  const auto exists = [&](const sim::World& world) {
    return find_watch(world, topic.client, topic.watch) != nullptr;
  };
  std::size_t step = topic.created <= until ? topic.created : 0;
  if (exists(slice.world_at(until))) step = slice.since(until, exists);
  return trace_from(slice, step, {topic.client, topic.watch}, true, until);
}

std::optional<FollowedRequest> trace_failure(Slice& slice, const FoundCall& call) {
  if (!call || (call.call->answer && !call.call->answer->error)) return std::nullopt;
  auto out = trace_topic(slice, RequestTopic{call.client, call.number}, slice.position());
  if (out && out->trace.effect == trace::WriteEffect::Taken) return std::nullopt;
  return out;
}

bool is_timeout_error(Errc code) {
  return code == Errc::Timeout || code == Errc::TimeoutLeaderFail ||
         code == Errc::TimeoutConnectionLost || code == Errc::TimeoutWaitApplied ||
         code == Errc::LeaderTransferTimeout;
}

std::string short_call_name(const rpc::Request& request) {
  return text("the {}",
              holds_alternative<rpc::RangeRequest>(request) ? "get" : server::name_of(request));
}

std::string program_name(std::uint32_t client, const client::Program& program) {
  return text("c{}'s program {}", client, program.name);
}

narration::Operand call_operand(Slice& slice, const TracedRequest& request) {
  const RequestTopic* asked = request_in(slice.topic());
  if (request.is_watch) return {"call", "the watch"};
  if (asked != nullptr && asked->client == request.client && asked->call == request.call)
    return {"call", short_call_name(request.request)};
  if (const auto* renewal =
          trace::message_in<rpc::LeaseKeepAliveRequest, rpc::LeaseRequest>(request.request))
    return {"call", text("c{}'s renewal of {}", request.client, lease_name(slice, renewal->id))};
  return {"call", text("c{}'s \"{}\"", request.client, request.text)};
}

void add_sending(Slice& slice, const TracedRequest& request) {
  const std::uint32_t member = request.attempts.empty() ? 0 : request.attempts.front().member;
  slice
      .add("sent", request.first_step,
           {server::client_address(request.client), server::member_address(member)},
           {{"request", request.text}})
      .link.label = narration::request_label(slice.world(), request.request);
}

SlicedFact* add_loss(Slice& slice, std::size_t step, const flow::Loss& loss) {
  const flow::WorkItem& item = loss.item;
  if (item.queue != flow::Queue::Network) return nullptr;
  const FactPlaces places{item.at, item.to};
  // Some messages have their names with an article, which would not follow "n1's".
  const bool has_article = item.name.starts_with("the ") || item.name.starts_with("a ");
  const std::string name(item.name.substr(has_article ? item.name.find(' ') + 1 : 0));
  const narration::Operands message{{"message", name == "MsgProp" ? "proposal" : name}};
  switch (loss.reason) {
    case flow::LossReason::CutLink: return &slice.add("lost-cut", step, places, message);
    case flow::LossReason::ReceiverDown: return &slice.add("lost-down", step, places, message);
    case flow::LossReason::ConnectionClosed:
      return &slice.add("lost-closed", step, places, message);
    case flow::LossReason::Dropped: slice.add_narrated(step, LinkRole::Trigger); [[fallthrough]];
    case flow::LossReason::LossyLink: return &slice.add("lost-dropped", step, places, message);
    case flow::LossReason::MemberStopped:
    case flow::LossReason::OtherProcess:
    case flow::LossReason::Overwritten: break;
  }
  return nullptr;
}

void follow_blockers(Slice& slice, const std::vector<trace::Blocker>& blockers,
                     std::size_t position) {
  using Kind = trace::Blocker::Kind;
  slice.suspect(blockers, position);
  const sim::World& world = slice.world_at(position);
  for (const trace::Blocker& one : blockers) {
    const server::VolatileState* memory = one.at.kind == server::Address::Kind::Member
                                              ? sim::find_running(world, one.at.no)
                                              : nullptr;
    if (memory == nullptr) continue;
    if (one.kind == Kind::SlowDisk && memory->raft_lane.phase == server::RaftLane::Phase::WalSync) {
      slice.add_state("wait-fsync", position, {one.at}).decides();
      return;
    }
    // A lane that stands still may hold a lock that the apply loop needs.
    const server::LaneId apply{.kind = server::LaneKind::Apply};
    const bool stands = one.kind == Kind::HeldLane || one.kind == Kind::Failpoint ||
                        one.kind == Kind::Defragmenting;
    if (!stands || one.lane == apply || memory->apply.jobs.empty()) continue;
    add_lane_wait(slice, one.at.no, apply, position, SlicedFact::Part::Reason);
  }
}

void follow_decisions(Slice& slice, std::uint32_t client,
                      const client::ClientDecision::Subject& about, Slice::Stretch stretch) {
  constexpr std::size_t kMaxDecisions = 6;
  const client::Client* owner = sim::find_client(slice.world_at(stretch.position), client);
  if (owner == nullptr) return;
  const client::Client* earlier = sim::find_client(slice.world_at(stretch.step), client);
  const auto& all = owner->decisions();
  // A client keeps its last setback as the reason of each later decision, so only the first has its time.
  std::vector<client::Setback> setbacks;
  std::set<std::pair<client::ClientDecision::Kind, std::uint32_t>> made;
  for (std::size_t i = earlier == nullptr ? 0 : earlier->decisions().size();
       i < all.size() && made.size() < kMaxDecisions; ++i) {
    const client::ClientDecision& one = all[i];
    if (!concerns(one.about, about)) continue;
    const bool has_new_reason = !std::ranges::contains(setbacks, one.reason);
    const bool is_new = made.emplace(one.kind, one.to).second;
    if (!has_new_reason && !is_new) continue;
    const std::size_t step = slice.since(stretch.position, [&](const sim::World& world) {
      const client::Client* then = sim::find_client(world, client);
      return then != nullptr && then->decisions().size() > i;
    });
    if (is_new) weigh_decision(add_decision(slice, step, client, one), one.kind, made.size());
    if (!has_new_reason || one.reason.member == 0) continue;
    add_setback(slice, step, client, one.reason, setbacks.empty());
    setbacks.push_back(one.reason);
    slice.suspect(trace::process_obstacle(slice.world_at(step), one.reason.member).blockers, step);
  }
}

void follow_waits(Slice& slice, const TracedRequest& request) {
  constexpr std::size_t kMaxOtherWaits = 2;
  std::vector<CallWait> waits = waits_of(slice, request);
  if (waits.empty()) return;
  const std::size_t last = std::max(waits.back().stretch.position, waits.back().stretch.end);
  std::ranges::stable_sort(waits, std::ranges::greater(), [](const CallWait& one) {
    return std::pair(one.stretch.end == 0 && one.progress != AttemptProgress::Delivered,
                     one.length);
  });
  SlicedFact& longest = add_call_wait(slice, request, waits.front()).decides();
  if (const auto* read = get_if<rpc::RangeRequest>(&request.request);
      read != nullptr && read->serializable && !request.user.empty() &&
      longest.kind == &KindName("wait-login").row() &&
      waits.front().progress != AttemptProgress::InFlight &&
      waits.front().progress != AttemptProgress::Responded)
    slice.add_state("login-needs-quorum", 0, {}).decides();
  if (!follow_call_loss(slice, request, waits.front(), longest))
    add_awaited_leader(slice, waits.front());
  suspect_during(slice, request, waits.front());
  follow_leaderless_endpoint(slice, waits.front());
  for (const CallWait& one : waits | std::views::drop(1) | std::views::take(kMaxOtherWaits)) {
    if (one.length < result::kNotableDelay.value()) break;
    add_call_wait(slice, request, one);
    suspect_during(slice, request, one);
  }
  if (waits.front().progress != AttemptProgress::InFlight &&
      waits.front().progress != AttemptProgress::Responded)
    add_leader_changes(slice, request.first_step, last);
  if (!request.is_watch)
    follow_decisions(slice, request.client, {.call = request.call}, {request.first_step - 1, last});
}

void follow_failure(Slice& slice, const FollowedRequest& followed) {
  const TracedRequest& request = followed.request;
  const trace::RequestTrace& trace = followed.trace;
  const std::size_t until =
      request.has_ended(slice.position()) ? request.last_step : slice.position();
  const trace::RpcAttempt* attempt = request.attempt_at(until);
  add_sending(slice, request);
  if (attempt == nullptr) return;
  if (const trace::Milestone* stop = attempt->find(TraceStage::Crashed, until, attempt->member)) {
    slice.add("handler-stopped", stop->step, {stop->member}, {call_operand(slice, request)})
        .decides();
    slice.suspect(trace::process_obstacle(slice.world_at(stop->step), stop->member).blockers,
                  stop->step);
    if (slice.time_between(request.first_step, until) < result::kNotableDelay) return;
  }
  const auto refusal = attempt->find(TraceStage::Delivered, until) == nullptr
                           ? std::nullopt
                           : trace::refusal_of(request, *attempt, slice.run(), until);
  const bool is_refused =
      refusal ? refusal->blocked_at == 0 : trace.outcome == RequestOutcome::Error;
  if (is_refused) {
    follow_refusal(slice, request, refusal ? refusal->step : 0);
    if (slice.time_between(request.first_step, until) < result::kNotableDelay) return;
  }
  follow_waits(slice, request);
}

void follow_other_failure(Slice& slice, const FollowedRequest& followed, SlicedFact::Part part) {
  const TracedRequest& request = followed.request;
  const server::Address client = server::client_address(request.client);
  const narration::Operand call = call_operand(slice, request);
  if (request.has_ended(slice.position())) {
    slice.add("other-call-failed", request.last_step, {client}, {call, {"error", request.result}})
        .as(part);
  } else {
    slice.add_state("other-call-open", slice.position(), {client}, {call}).as(part);
  }
  follow_failure(slice, followed);
}

}  // namespace orrery::explain
