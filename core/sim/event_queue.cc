// Maintains the World's event queue: which actions are enabled, when they are due, and why the others are not
// enabled.
#include <algorithm>

#include "base/assert.h"
#include "base/text.h"
#include "sim/external_node/dispatch.h"
#include "sim/external_node/go_raft.h"
#include "sim/waiting_proposals.h"
#include "sim/world.h"

namespace orrery::sim {
namespace {

using server::LaneId;
using server::Member;
using server::Readiness;
using server::Slot;

Subject lane_subject(std::uint32_t member, const LaneId& lane) {
  return {.kind = Subject::Kind::Lane, .channel = {}, .owner = member, .lane = lane, .number = 0};
}

Subject message_subject(const ChannelId& id) {
  return {.kind = Subject::Kind::Message, .channel = id, .owner = 0, .lane = {}, .number = 0};
}

Subject deadline_subject(std::uint32_t client, std::uint64_t call) {
  return {.kind = Subject::Kind::ClientTimer, .owner = client, .number = call};
}

Subject wake_subject(std::uint32_t client, const client::TimerId& timer) {
  return {.kind = Subject::Kind::ClientWake, .owner = client, .timer = timer};
}

Subject subject_of(const OneOf<ChannelId, RunLane>& what) {
  if (const auto* channel = get_if<ChannelId>(&what)) return message_subject(*channel);
  const auto& lane = get<RunLane>(what);
  return lane_subject(lane.member, lane.lane);
}

// Whether a plain cut does. External nodes exchange datagrams, and a merged world only mirrors its members' networks.
bool closes_connections(const WorldConfig& config) {
  return config.program.empty() && config.worlds.empty() &&
         !server::cuts_keep_messages(config.settings.model());
}

// Returns the commit index of a leader that the member can reach, and that has committed an entry of its own term.
std::optional<Index> reachable_commit(const World& world, std::uint32_t no) {
  const server::Address own = server::member_address(no);
  for (std::uint32_t other = 1; other <= world.member_count(); ++other) {
    const server::Address peer = server::member_address(other);
    if (!world.member(other).up() || world.is_paused(peer)) continue;
    if (world.network().is_cut(own, peer) || world.network().is_cut(peer, own)) continue;
    const raft::Raft& raft = world.member(other).running().raft;
    if (!raft.is_leader() || !raft.cluster().is_member(world.member(no).id())) continue;
    const Index committed = raft.log().committed();
    if (raft.log().term_or_zero(committed) == raft.term()) return committed;
  }
  return std::nullopt;
}

}  // namespace

Action action_of(const World& world, const Subject& subject) {
  switch (subject.kind) {
    case Subject::Kind::Message: {
      const InFlight* head = world.network().front(subject.channel);
      check(head != nullptr, "a channel in the event queue has a message");
      return Deliver{
          {subject.channel.from, subject.channel.to, subject.channel.channel, head->number}};
    }
    case Subject::Kind::Lane: return RunLane{.member = subject.owner, .lane = subject.lane};
    case Subject::Kind::ClientTimer:
      return ClientTimeout{.client = subject.owner, .call = subject.number};
    case Subject::Kind::ClientWake:
      return ClientWake{.client = subject.owner, .timer = subject.timer};
  }
  return {};
}

Result<void> World::act(ActionContext& /*effects*/, const Hold& action) {
  if (!held_.put(subject_of(action.what), true)) {
    return fail(Errc::InvalidState,
                text("{}: these messages or goroutines are already paused by `hold`",
                     to_text(Action(action))));
  }
  return {};
}

Result<void> World::act(ActionContext& /*effects*/, const ReleaseHold& action) {
  if (!held_.erase(subject_of(action.what))) {
    return fail(Errc::InvalidState,
                text("{}: there is nothing to release, because these messages or "
                     "goroutines are not paused by `hold`",
                     to_text(Action(action))));
  }
  return {};
}

Result<void> World::act(ActionContext& /*effects*/, const Delay& action) {
  if (network_.find(action.message) == nullptr) {
    return fail(Errc::NotFound, text("{}: no such message in flight", to_text(Action(action))));
  }
  const ChannelId channel{action.message.from, action.message.to, action.message.channel};
  unschedule_head(channel);
  network_.delay(action.message, action.by);
  schedule_head(channel);
  return {};
}

Result<void> World::act(ActionContext& /*effects*/, const Wait& action) {
  if (action.member != 0) {
    return fail(Errc::Unsupported,
                text("{}: cannot advance time for one member only, because all members share the "
                     "simulated time. Members have separate times only in a run merged from their "
                     "recordings (`orrery join`)",
                     to_text(Action(action))));
  }
  const EventQueueKey* row = first_row();
  if (row != nullptr && row->due < action.until) {
    return fail(Errc::InvalidState,
                text("{}: cannot advance the clock that far, because {} is due earlier",
                     to_text(Action(action)), to_text(action_of(*this, row->subject))));
  }
  now_ = std::max(now_, action.until);
  return {};
}

Result<void> World::act(ActionContext& effects, const Cut& action) {
  if (network_.is_cut(action.from, action.to)) {
    return fail(Errc::InvalidState, text("the network link {}->{} is already cut",
                                         server::to_text(action.from), server::to_text(action.to)));
  }
  if (action.is_silent && (config_.settings.members.others_outside || !config_.worlds.empty())) {
    return fail(Errc::Unsupported,
                "--silent needs all members in one simulation, because only the simulated network "
                "can hold their messages; leave it out to drop the messages");
  }
  for (const auto& [id, channel] : network_.channels()) {
    if (id.from == action.from && id.to == action.to) unschedule_head(id);
  }
  network_.cut(action.from, action.to, action.is_silent ? CutKind::Silent : CutKind::Drops);
  if (action.is_silent) {
    track_peer_streams();
  } else if (external_node::is_go_raft(config_.program) && action.from.kind == action.to.kind) {
    // The network of the 6.5840 labs keeps nothing for a disconnected member.
    fail_calls_on(action.from, action.to);
    network_.clear(action.from, action.to);
  } else if (closes_connections(config_)) {
    drop_in_flight(effects, action.from, action.to);
  }
  if (action.from.kind != action.to.kind) announce_endpoints(effects);
  return {};
}

Result<void> World::act(ActionContext& effects, const HealLink& action) {
  if (!network_.is_cut(action.from, action.to)) {
    return fail(Errc::InvalidState,
                text("the network link {}->{} is not cut, so there is nothing to heal",
                     server::to_text(action.from), server::to_text(action.to)));
  }
  const bool was_silent = network_.is_silent(action.from, action.to);
  if (was_silent) drop_timed_out_streams(action.from, action.to);
  network_.heal_link(action.from, action.to);
  if (was_silent) track_peer_streams();
  const ChannelId general{action.from, action.to, server::Channel::General};
  if (was_silent && network_.front(general) != nullptr && is_up(action.to))
    put_proposals_last(member(action.to.no), general, now_, network_);
  for (const auto& [id, channel] : network_.channels()) {
    if (id.from == action.from && id.to == action.to) schedule_head(id);
  }
  if (action.from.kind != action.to.kind) announce_endpoints(effects);
  return {};
}

std::vector<EnabledAction> World::enabled() const {
  std::vector<EnabledAction> out;
  for (const auto& [key, present] : event_queue_) {
    out.push_back({.action = action_of(*this, key.subject),
                   .due = key.due,
                   .held = !held_.empty() && held_.contains(key.subject)});
  }
  return out;
}

const EventQueueKey* World::first_row() const {
  for (const auto& [key, present] : event_queue_) {
    if (held_.empty() || !held_.contains(key.subject)) return &key;
  }
  return nullptr;
}

std::optional<Action> World::next() const {
  if (awaited_program() != 0) return std::nullopt;
  const EventQueueKey* row = first_row();
  if (row == nullptr) return std::nullopt;
  return action_of(*this, row->subject);
}

std::optional<Nanos> World::next_due() const {
  if (awaited_program() != 0) return std::nullopt;
  const EventQueueKey* row = first_row();
  if (row == nullptr) return std::nullopt;
  return std::max(now_, row->due);
}

std::vector<BlockedAction> World::blocked(std::size_t per_member) const {
  std::vector<BlockedAction> out;
  for (const auto& member : members_) {
    if (!member->up()) {
      BlockedAction down{.subject = text("n{}", member->no()), .reasons = {}};
      with_conditions(down.reasons, [&] { return can_take_steps(*member); });
      out.push_back(std::move(down));
      continue;
    }
    const std::size_t earlier = out.size();
    for (const LaneId& lane : member_lanes(*member)) {
      if (out.size() - earlier == per_member) break;
      BlockedAction blocked{.subject = text("n{} {}", member->no(), server::to_text(lane)),
                            .reasons = {}};
      if (!with_conditions(blocked.reasons, [&] { return readiness(*member, lane).enabled; })) {
        out.push_back(std::move(blocked));
      }
    }
  }
  for (const auto& [id, channel] : network_.channels()) {
    if (channel.queue.empty() || (!network_.is_cut(id.from, id.to) && !is_paused(id.to))) continue;
    const Deliver deliver{{id.from, id.to, id.channel, channel.queue.front().number}};
    BlockedAction blocked{.subject = to_text(Action(deliver)), .reasons = {}};
    (void)with_conditions(blocked.reasons, [&] { return possible(deliver); });
    out.push_back(std::move(blocked));
  }
  return out;
}

void World::schedule_head(const ChannelId& id) {
  const InFlight* head = network_.front(id);
  if (head == nullptr || network_.is_cut(id.from, id.to) || is_paused(id.to)) return;
  event_queue_.put(EventQueueKey{head->due, message_subject(id)}, true);
}

void World::unschedule_head(const ChannelId& id) {
  const InFlight* head = network_.front(id);
  if (head == nullptr || network_.is_cut(id.from, id.to)) return;
  event_queue_.erase(EventQueueKey{head->due, message_subject(id)});
}

void World::do_client_work(ActionContext& effects, server::Effects& member_effects,
                           std::uint32_t client) {
  client::PendingClientWork pending_work = edit_client(client).take_pending_work();
  for (const auto& [member, call] : pending_work.unsent) withdraw_request(client, member, call);
  flush(member_effects);
  for (client::ExternalClientResponse& response : pending_work.responses)
    external_responses_.push_back(std::move(response));
  const auto& calls = (*clients_.find(client))->calls();
  for (const auto& [call, was] : pending_work.extended) {
    event_queue_.erase(EventQueueKey{was, deadline_subject(client, call)});
    pending_work.opened.push_back(call);
  }
  for (const std::uint64_t call : pending_work.opened) {
    if (!calls.find(call)->has_deadline) continue;
    event_queue_.put(EventQueueKey{calls.find(call)->deadline, deadline_subject(client, call)},
                     true);
  }
  for (const std::uint64_t call : pending_work.closed) {
    event_queue_.erase(EventQueueKey{calls.find(call)->deadline, deadline_subject(client, call)});
  }
  for (const client::TimerMove& move : pending_work.timers) {
    const Subject subject = wake_subject(client, move.id);
    if (move.was) event_queue_.erase(EventQueueKey{*move.was, subject});
    if (move.is) event_queue_.put(EventQueueKey{*move.is, subject}, true);
  }
  // A member that is already down stays down, because this program did not stop it.
  for (const std::uint32_t no : pending_work.restarts) {
    if (no < 1 || no > members_.size() || !member(no).up()) continue;
    (void)act(effects, Crash{.member = no, .survivors = {}});
    (void)act(effects, Restart{.member = no});
  }
}

// Fixed lanes are rechecked after each of the member's steps, and handlers and streams only if the step touched them.
void World::refresh_member(std::uint32_t no) {
  Member& member = edit_member(no);
  if (config_.settings.hashes_prose()) hash_prose(member);
  if (member.up() && !member.running().client_port.is_open) {
    server::open_client_port_if_caught_up(member, reachable_commit(*this, no));
  }
  for (std::size_t kind = 0; kind < server::kFixedLanes; ++kind) {
    refresh_lane(no, member, LaneId{.kind = static_cast<server::LaneKind>(kind)});
  }
  for (const LaneId& lane : member.take_touched()) refresh_lane(no, member, lane);
}

// Removes all of a dead member's lanes from the event queue, including its handlers and streams.
void World::unschedule_member(std::uint32_t no) {
  if (member(no).faults().paused) set_paused(no, false);
  Member& member = edit_member(no);
  for (const auto& [lane, slot] : member.slots()) {
    event_queue_.erase(EventQueueKey{slot.due, lane_subject(no, lane)});
  }
  member.clear_slots();
}

void World::refresh_lane(std::uint32_t no, Member& member, const LaneId& lane) {
  // What the lanes wait for after a step is no reason for that step.
  const ConditionTrace untraced(nullptr);
  const Readiness ready = member.up() ? readiness(member, lane) : server::kBlocked;
  const Slot* found = member.find_slot(lane);
  const Slot slot = found == nullptr ? Slot{} : *found;
  if (!ready.enabled) {
    if (slot.scheduled) event_queue_.erase(EventQueueKey{slot.due, lane_subject(no, lane)});
    const bool is_over = slot.scheduled || member.behavior().frees_finished_lanes;
    if (found != nullptr && is_over) member.drop_slot(lane);
    return;
  }
  // A lane that waited for a deadline may have become ready before it.
  const Nanos since = slot.scheduled ? std::min(slot.due, now_) : now_;
  const Nanos due = ready.due == Nanos(0) ? since : ready.due;
  if (slot.scheduled && slot.due == due) return;
  if (slot.scheduled) event_queue_.erase(EventQueueKey{slot.due, lane_subject(no, lane)});
  event_queue_.put(EventQueueKey{due, lane_subject(no, lane)}, true);
  member.edit_slot(lane) = Slot{.scheduled = true, .due = due};
}

namespace {

// Each of these checks removes the subjects that it accounts for from `listed`.
template <class Ready>
void check_lanes(const server::Member& member, const Ready& is_ready,
                 OrderedMap<Subject, Nanos>& listed, std::vector<std::string>& out) {
  if (!member.up()) return;
  for (const LaneId& lane : member_lanes(member)) {
    const bool ready = is_ready(member, lane);
    const bool stands = listed.erase(lane_subject(member.no(), lane));
    if (ready == stands) continue;
    out.push_back(
        text("n{} {}: {}", member.no(), server::to_text(lane),
             ready ? "ready but not in the event queue" : "in the event queue but not ready"));
  }
}

void check_messages(const World& world, OrderedMap<Subject, Nanos>& listed,
                    std::vector<std::string>& out) {
  const Network& network = world.network();
  for (const auto& [id, channel] : network.channels()) {
    const bool deliverable =
        !channel.queue.empty() && !network.is_cut(id.from, id.to) && !world.is_paused(id.to);
    if (deliverable == listed.erase(message_subject(id))) continue;
    out.push_back(
        to_text(id) +
        ": the channel and the event queue disagree on whether a message can be delivered");
  }
}

}  // namespace

std::vector<std::string> event_queue_violations(const World& world) {
  OrderedMap<Subject, Nanos> listed;
  std::vector<std::string> out;
  for (const auto& [key, present] : world.event_queue_) {
    if (!listed.put(key.subject, key.due))
      out.emplace_back("an event appears twice in the event queue");
  }
  const auto is_ready = [&](const Member& member, const LaneId& lane) {
    return world.readiness(member, lane).enabled;
  };
  for (const auto& member : world.members_) check_lanes(*member, is_ready, listed, out);
  check_messages(world, listed, out);
  for (const auto& [no, client] : world.clients_) {
    for (const auto& [call, open] : client->open_calls()) {
      if (!client->calls().find(call)->has_deadline || listed.erase(deadline_subject(no, call)))
        continue;
      out.push_back(text("c{} call {}: its deadline is not in the event queue", no, call));
    }
    for (const auto& [timer, due] : client->timers()) {
      if (listed.erase(wake_subject(no, timer))) continue;
      out.push_back(text("c{} {}#{}: this timer is not in the event queue", no,
                         client::to_text(timer.kind), timer.no));
    }
  }
  for (const auto& [subject, due] : listed) {
    out.push_back(text("an event queue entry of kind {} matches no possible action",
                       static_cast<int>(subject.kind)));
  }
  return out;
}

}  // namespace orrery::sim
