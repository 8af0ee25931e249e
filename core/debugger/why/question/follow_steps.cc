// Follows one step back along the hand-overs that flow/ has found. Where they begin at a timer, or the step decides
// something, it goes on with the function of follow.h for that kind of thing.
#include <algorithm>
#include <ranges>

#include "base/text.h"
#include "debugger/flow/causes.h"
#include "narration/entry_durability.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "narration/sentence_conditions.h"
#include "narration/step_context.h"
#include "trace/decision.h"
#include "trace/step_subject.h"
#include "why/question/follow.h"

namespace orrery::explain {
namespace {

using narration::StepScene;

// -- what a step decided

// A member keeps an error for some steps. Returns the step that set it, or 0 if the step's goroutine has none.
std::size_t step_of_error(Slice& slice, const StepScene& scene, std::size_t step) {
  using enum server::LaneKind;
  if (!scene.runs() || scene.lane == nullptr) return 0;
  const server::LaneId lane = *scene.lane;
  const raftpb::Entry* entry = narration::current_entry(scene.was->apply);
  const auto has_error = trace::of_member(scene.member, [&](const server::VolatileState& memory) {
    if (lane.kind == Read)
      return memory.read.error && memory.read.phase == server::ReadLane::Phase::Release;
    if (lane.kind == Apply) {
      const raftpb::Entry* then = narration::current_entry(memory.apply);
      return memory.apply.error && entry != nullptr && then != nullptr &&
             then->index == entry->index && memory.apply.phase != server::ApplyLane::Phase::Begin &&
             memory.apply.phase <= server::ApplyLane::Phase::Wake;
    }
    const server::HandlerLane* handler = memory.handlers.find(lane.no);
    return lane.kind == Handler && handler != nullptr && handler->error;
  });
  const std::size_t set = slice.lately(has_error(scene.after) ? step : step - 1, has_error);
  if (set == 0 || lane.kind != Handler) return set;
  // A handler may have got its error from another lane.
  const sim::Action action = slice.run().action_before(set);
  const StepScene setter(slice.world_at(set - 1), action, slice.world_at(set));
  return setter.on_lane(Handler) ? set : step_of_error(slice, setter, set);
}

bool follow_error(Slice& slice, const StepScene& scene, std::size_t step) {
  const std::size_t set = step_of_error(slice, scene, step);
  const auto decision = set == 0 ? std::nullopt : trace::decision_at(slice.run(), set);
  if (!decision || !decision->error) return false;
  const trace::StepSubject subject = trace::subject_of(scene.before, scene.action);
  const bool is_timeout = is_timeout_error(decision->error->code);
  const auto call = is_timeout && subject.client != 0
                        ? trace_topic(slice, RequestTopic{subject.client, subject.call}, step)
                        : std::nullopt;
  if (call) {
    follow_waits(slice, call->request);
    return true;
  }
  follow_check(slice, *decision);
  if (is_timeout)
    slice.suspect(trace::leader_obstacle(decision->world, decision->member).blockers, set - 1);
  // No client waits for the revocation of an expired lease.
  if (const LeaseId lease = revoked_lease({.request = decision->request});
      is_timeout && lease != LeaseId(0))
    follow_expiry_on(slice, lease, decision->member, set);
  return true;
}

// Who still has the last entry that a crash took from the member's memory.
void follow_unsynced_entry(Slice& slice, const StepScene& scene, std::size_t step) {
  const raft::Log& log = scene.was->raft.log();
  const auto gone = narration::gone_for_good(scene);
  const Index index = gone ? gone->last : log.last_index();
  if (narration::end_on_disk(*scene.was) >= index || index < log.first_index()) return;
  std::vector<std::string> holders;
  for (std::uint32_t no = 1; no <= scene.after.member_count(); ++no) {
    const server::VolatileState* memory = sim::find_running(scene.after, no);
    if (memory != nullptr && memory->raft.log().has({log.at(index).term, index}))
      holders.push_back(text("n{}", no));
  }
  if (gone) slice.add_state("entry-gone", step, {scene.member}, {{"entry", index}}).remarks();
  if (!holders.empty()) {
    slice
        .add_state("entry-copies", step, {scene.member},
                   {{"entry", index}, {"others", narration::format_list(holders)}})
        .remarks();
  }
  follow_append(slice, log.at(index), step - 1);
}

void follow_act(Slice& slice, const StepScene& scene, std::size_t step) {
  if (scene.act<sim::Crash>() != nullptr && scene.was != nullptr && slice.flow() != nullptr)
    follow_unsynced_entry(slice, scene, step);
  if (scene.act<sim::Restart>() != nullptr)
    slice.suspect(trace::process_obstacle(scene.before, scene.member).blockers, step - 1);
  if (const auto* heal = scene.act<sim::HealLink>())
    slice.suspect(trace::link_obstacle(scene.before, heal->from, heal->to).blockers, step - 1);
}

// An election timer, or the leader's check of its quorum, has fired.
void follow_tick(Slice& slice, const StepScene& scene, std::size_t step) {
  const raft::Raft& was = scene.was->raft;
  const raft::Raft& is = scene.is->raft;
  const bool has_fired = was.role() != is.role() || is.state().election_elapsed == 0;
  if (!has_fired || is.leader() != NodeId(0)) return;
  if (const TermLeader old = last_leader(slice, step - 1); old.member != 0)
    follow_leader_loss(slice, old, scene.member, step);
  const std::vector<trace::Blocker> blockers = blockers_of_any_quorum(scene.after);
  if (blockers.empty() || was.is_leader()) return;
  const std::size_t voters = is.cluster().voters.ids().size();
  slice
      .add_state("quorum-out-of-reach", step, {scene.member},
                 {{"needed", raft::majority_of(voters)}, {"voters", voters}})
      .remarks();
  // Among more faults than voters, a single one rarely decides, so none is offered as a suspect.
  if (blockers.size() <= voters) slice.suspect(blockers, step);
}

void follow_lease_check(Slice& slice, const StepScene& scene, std::size_t step) {
  const auto& found =
      (scene.was->lease_lane.expired.empty() ? scene.is : scene.was)->lease_lane.expired;
  if (!found.empty()) follow_expiry_on(slice, found.front(), scene.member, step);
}

void follow_timer(Slice& slice, std::size_t step) {
  const sim::Action action = slice.run().action_before(step);
  const StepScene scene(slice.world_at(step - 1), action, slice.world_at(step));
  if (scene.runs_on(server::LaneKind::Node)) follow_tick(slice, scene, step);
  if (scene.runs_on(server::LaneKind::Lease)) follow_lease_check(slice, scene, step);
}

// A watcher becomes a victim only if its client does not read, or cannot.
void suspect_idle_reader(Slice& slice, const StepScene& scene, std::size_t step) {
  const auto key = trace::subject_of(scene.before, scene.action).watcher;
  const watch::Watcher* watcher = key ? scene.is->watches.find(*key) : nullptr;
  const server::StreamLane* stream = key ? scene.is->streams.find(key->stream.value()) : nullptr;
  if (watcher != nullptr && stream != nullptr && watcher->place == watch::Place::Victim)
    slice.suspect({{.kind = trace::Blocker::Kind::UnreadWatch, .at = stream->client}}, step);
}

// -- hand-overs

struct StepsBehind {
  std::vector<std::size_t> steps = {};  // the latest first
  std::size_t timer = 0;  // the step at which they begin, if it had no cause but a timer
};

StepsBehind hand_overs_behind(flow::RunFlow& run, std::size_t step) {
  constexpr std::size_t kMaxHops = 40;
  flow::CauseChain chain = flow::causes_of(run, step, {}, nullptr, kMaxHops);
  // In a batch, the hand-overs can lead to another request than the step's own.
  if (chain.lost_subject) {
    flow::Trail trail(*chain.lost_subject);
    trail.read_to(run, step);
    chain = flow::causes_of(run, step, {}, &trail, kMaxHops);
  }
  StepsBehind out;
  for (const flow::Hop& hop : chain.hops)
    out.steps.insert(out.steps.end(), {hop.take_step, hop.put_step});
  out.steps.push_back(chain.origin_step);
  if (chain.origin == flow::CauseChain::Origin::Timer) out.timer = chain.origin_step;
  return out;
}

// A student's program has no queues. It replies to an event, and its reply sends messages and sets timers.
std::size_t step_behind_program(Slice& slice, std::size_t step) {
  const sim::Action action = slice.run().action_before(step);
  const sim::World& before = slice.world_at(step - 1);
  if (const auto* deliver = get_if<sim::Deliver>(&action)) {
    const sim::MessageId& id = deliver->message;
    return slice.since(step - 1, [&](const sim::World& world) {
      const sim::ChannelState* channel =
          world.network().channels().find(sim::ChannelId{id.from, id.to, id.channel});
      return channel != nullptr && channel->sent >= id.number;
    });
  }
  const auto* reply = get_if<sim::Reply>(&action);
  const server::ProgramState* program =
      reply == nullptr ? nullptr : before.member(reply->member).program();
  if (program == nullptr || !program->awaits_answer()) return 0;
  return slice.since(step - 1, [&](const sim::World& world) {
    const server::ProgramState* then = world.member(reply->member).program();
    return then != nullptr && then->event_count >= program->next_number();
  });
}

StepsBehind steps_behind_step(Slice& slice, std::size_t step) {
  constexpr std::size_t kMaxProgramSteps = 8;
  if (slice.flow() != nullptr) return hand_overs_behind(*slice.flow(), step);
  StepsBehind out;
  while (out.steps.size() < kMaxProgramSteps && (step = step_behind_program(slice, step)) != 0)
    out.steps.push_back(step);
  return out;
}

void add_hand_over(Slice& slice, std::size_t step, bool is_row) {
  const sim::Action action = slice.run().action_before(step);
  const auto* call = sim::submitted<client::BeginCall>(action);
  if (call != nullptr) {
    const client::Client* caller =
        sim::find_client(slice.world_at(step), get<sim::Submit>(action).client);
    const auto* made = caller->calls().last();
    add_request(slice, step,
                {server::client_address(caller->no()),
                 server::member_address(made == nullptr ? 0 : made->second.via)},
                call->request);
  } else if (holds_alternative<sim::Submit>(action)) {
    slice.add_narrated(step, LinkRole::Setup).link.group = FactGroup::Sent;
  } else if (narration::is_act_of_people(action)) {
    slice.add_narrated(step, LinkRole::Trigger);
  } else {
    slice.add_narrated(step).as(is_row ? SlicedFact::Part::Row : SlicedFact::Part::Detail);
  }
}

// The check whose error a member's last steps have handed to a client. `steps` has the latest first.
void follow_error_behind(Slice& slice, std::size_t arrival, const std::vector<std::size_t>& steps) {
  for (const std::size_t step : steps) {
    if (step == 0 || step >= arrival) continue;
    const sim::Action action = slice.run().action_before(step);
    const StepScene scene(slice.world_at(step - 1), action, slice.world_at(step));
    if (const auto* watch = sim::external_client_submitted<client::ExternalClientWatch>(action)) {
      const WatchTopic topic{scene.client, watch->ticket, step};
      const auto made = trace_topic(slice, topic, arrival);
      if (made && made->request.error && made->request.last_step == arrival)
        follow_refusal(slice, made->request, made->trace.deciding_step);
    }
    if (scene.member == 0) return;
    if (follow_error(slice, scene, step)) return;
    const auto decision = trace::decision_at(slice.run(), step);
    if (decision && decision->error) return follow_check(slice, *decision);
  }
}

}  // namespace

void follow_decision(Slice& slice, std::size_t step) {
  const sim::Action action = slice.run().action_before(step);
  const StepScene scene(slice.world_at(step - 1), action, slice.world_at(step));
  if (narration::is_act_of_people(action)) return follow_act(slice, scene, step);
  if (scene.is_arrival() && scene.member != 0 && scene.member <= scene.before.member_count() &&
      !scene.before.member(scene.member).up())
    slice.suspect(trace::process_obstacle(scene.before, scene.member).blockers, step - 1);
  if (!scene.runs() || slice.flow() == nullptr || follow_error(slice, scene, step) ||
      follow_vote_refusal(slice, step))
    return;
  if (scene.lane != nullptr) suspect_idle_reader(slice, scene, step);
  const LoggedWrite write = write_of_step(slice, step);
  const LeaseId lease = revoked_lease(write);
  if (lease == LeaseId(0) || !write.is_internal) return;
  // The first member to apply the revocation is not yet ahead of the others.
  const LoggedWrite first = end_of_lease(slice, lease);
  follow_lease_end(slice, lease, first.step != 0 ? first : write);
}

void follow_timer_behind(Slice& slice, std::size_t step) {
  if (const std::size_t timer = steps_behind_step(slice, step).timer) follow_timer(slice, timer);
}

void follow_step(Slice& slice, std::size_t step) {
  constexpr std::size_t kMaxRows = 4;
  follow_decision(slice, step);
  const StepsBehind behind = steps_behind_step(slice, step);
  const sim::Action action = slice.run().action_before(step);
  const auto* deliver = get_if<sim::Deliver>(&action);
  if (deliver != nullptr && deliver->message.to.kind == server::Address::Kind::Client &&
      slice.flow() != nullptr)
    follow_error_behind(slice, step, behind.steps);
  std::size_t rows = 0;
  std::size_t later = step;
  for (const std::size_t one : behind.steps) {
    if (one == 0 || one >= later) continue;
    later = one;
    const narration::Rank rank =
        narration::classify(slice.world_at(one - 1), slice.run().action_before(one),
                            slice.world_at(one))
            .sentence.rank;
    if (rank <= narration::Rank::Story)
      add_hand_over(slice, one, ++rows <= kMaxRows || rank == narration::Rank::Landmark);
  }
  if (behind.timer == 0) return;
  // The timer decided this step only if it fired in it.
  const std::size_t known = slice.fact_count();
  follow_timer(slice, behind.timer);
  if (behind.timer != step) slice.keep_out_of_opening(known);
}

}  // namespace orrery::explain
