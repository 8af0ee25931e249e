#include "script/runs/schedule_follower.h"

#include <algorithm>
#include <string>
#include <utility>

#include "server/simulator/external_node_state.h"

namespace orrery::script {

namespace {

sim::ChannelId channel_carrying(const sim::MessageId& message) {
  return {.from = message.from, .to = message.to, .channel = message.channel};
}

bool is_same_kind(const server::Payload& a, const server::Payload& b) {
  const auto* first = get_if<server::ProgramMessage>(&a);
  const auto* second = get_if<server::ProgramMessage>(&b);
  return first != nullptr && second != nullptr ? first->type == second->type
                                               : a.index() == b.index();
}

// The message of the channel that `is_alike` accepts and that has as many such messages ahead of it as `message` had,
// or else the last one that it accepts.
template <class Alike>
std::optional<sim::MessageId> at_same_rank(const sim::World& recorded, sim::MessageId message,
                                           const sim::World& now, Alike is_alike) {
  const sim::ChannelState* channel = now.network().channels().find(channel_carrying(message));
  if (channel == nullptr) return std::nullopt;
  std::size_t ahead = 0;
  for (const auto& one : recorded.network().channels().find(channel_carrying(message))->queue) {
    if (one.number == message.number) break;
    if (is_alike(one.payload)) ++ahead;
  }
  std::optional<sim::MessageId> found;
  for (const sim::InFlight& one : channel->queue) {
    if (!is_alike(one.payload)) continue;
    message.number = one.number;
    found = message;
    if (ahead-- == 0) break;
  }
  return found;
}

std::optional<sim::MessageId> matching_message(const sim::World& recorded,
                                               const sim::MessageId& message,
                                               const sim::World& now) {
  const sim::InFlight* sent = recorded.network().find(message);
  if (sent == nullptr) return std::nullopt;
  const auto equal =
      at_same_rank(recorded, message, now, [&](const auto& one) { return one == sent->payload; });
  if (equal) return equal;
  return at_same_rank(recorded, message, now,
                      [&](const auto& one) { return is_same_kind(one, sent->payload); });
}

// Timers are numbered in the order in which a program first sets them, which an edit may change.
std::optional<sim::RunLane> matching_lane(const sim::World& from, sim::RunLane run,
                                          const sim::World& to) {
  if (run.lane.kind != server::LaneKind::Timer) return run;
  const server::ProgramState* source = from.member(run.member).program();
  const server::ProgramState* target = to.member(run.member).program();
  if (source == nullptr || target == nullptr) return std::nullopt;
  for (const auto& [name, timer] : source->timers) {
    const server::ProgramTimer* namesake = target->timers.find(name);
    if (timer.no != run.lane.no || namesake == nullptr) continue;
    run.lane.no = namesake->no;
    return run;
  }
  return std::nullopt;
}

template <class OnMessage>
std::optional<sim::Action> on_matching_message(const sim::World& recorded, OnMessage action,
                                               const sim::World& now) {
  const auto message = matching_message(recorded, action.message, now);
  if (!message) return std::nullopt;
  action.message = *message;
  return sim::Action(action);
}

template <class Holding>
std::optional<sim::Action> on_matching_lane(const sim::World& recorded, const Holding& action,
                                            const sim::World& now) {
  const auto* run = get_if<sim::RunLane>(&action.what);
  if (run == nullptr) return sim::Action(action);
  const auto lane = matching_lane(recorded, *run, now);
  return lane ? std::optional<sim::Action>(Holding{.what = *lane}) : std::nullopt;
}

std::optional<sim::Action> matching_action(const sim::World& recorded, const sim::Action& action,
                                           const sim::World& now) {
  using namespace sim;  // NOLINT(google-build-using-namespace): the kinds of action
  if (const auto* one = get_if<Deliver>(&action)) return on_matching_message(recorded, *one, now);
  if (const auto* one = get_if<Drop>(&action)) return on_matching_message(recorded, *one, now);
  if (const auto* one = get_if<Duplicate>(&action)) return on_matching_message(recorded, *one, now);
  if (const auto* one = get_if<Delay>(&action)) return on_matching_message(recorded, *one, now);
  if (const auto* one = get_if<Hold>(&action)) return on_matching_lane(recorded, *one, now);
  if (const auto* one = get_if<ReleaseHold>(&action)) return on_matching_lane(recorded, *one, now);
  const auto* run = get_if<RunLane>(&action);
  if (run == nullptr) return action;
  const auto lane = matching_lane(recorded, *run, now);
  return lane ? std::optional<Action>(*lane) : std::nullopt;
}

// Whether the recording, too, had something pending on this action's channel, lane or client.
bool was_pending(const sim::World& now, const sim::Action& action, const sim::World& recorded,
                 const std::vector<sim::EnabledAction>& pending) {
  if (const auto* deliver = get_if<sim::Deliver>(&action)) {
    return recorded.network().front(channel_carrying(deliver->message)) != nullptr;
  }
  const auto counterpart = matching_action(now, action, recorded);
  return counterpart && std::ranges::any_of(pending, [&](const sim::EnabledAction& one) {
           return one.action == *counterpart;
         });
}

}  // namespace

ScheduleFollower::ScheduleFollower(sim::Timeline& timeline, sim::ExternalNodeInterface programs,
                                   std::size_t max_steps)
    : timeline_(timeline), programs_(std::move(programs)), steps_left_(max_steps) {}

Result<void> ScheduleFollower::process_program_replies() {
  while (const std::uint32_t member = world().awaited_program()) {
    const auto reply = programs_.ask(world(), member);
    if (!reply) return fail(reply.error());
    if (auto done = timeline_.perform(*reply); !done) return done;
  }
  return {};
}

Result<bool> ScheduleFollower::perform(const sim::Action& action) {
  if (is_exhausted()) return false;
  const bool is_default = world().next() == action;
  if (!timeline_.perform(action)) return false;
  --steps_left_;
  if (!is_default) timeline_.mark_last("perform " + sim::to_text(action));
  if (is_default && !is_stepping_) timeline_.mark_last("step phase");
  is_stepping_ = is_default;
  return process_program_replies().transform([] { return true; });
}

std::optional<sim::Action> ScheduleFollower::next_new_action(const sim::World& recorded,
                                                             Nanos until) const {
  const std::vector<sim::EnabledAction> pending = recorded.enabled();
  for (const sim::EnabledAction& one : world().enabled()) {
    if (one.due > until) break;
    if (!one.held && !was_pending(world(), one.action, recorded, pending)) return one.action;
  }
  return std::nullopt;
}

Result<void> ScheduleFollower::deliver_those_ahead_of(const sim::MessageId& message) {
  while (const sim::InFlight* head = world().network().front(channel_carrying(message))) {
    if (head->number == message.number) break;
    sim::MessageId ahead = message;
    ahead.number = head->number;
    const auto done = perform(sim::Deliver{.message = ahead});
    if (!done) return fail(done.error());
    if (!*done) break;
  }
  return {};
}

Result<bool> ScheduleFollower::follow(const sim::World& before, const sim::Action& action,
                                      const sim::World& after) {
  const Nanos until = world().now() + (after.now() - before.now());
  for (;;) {
    // A message that has yet to be sent may be waiting for a disk write that the recording did not have.
    const Nanos write_time = world().config().settings.disk.fsync_latency;
    const bool is_missing = !matching_action(before, action, world());
    const auto next = next_new_action(before, is_missing ? until + write_time.value() : until);
    if (!next) break;
    const auto done = perform(*next);
    if (!done) return done;
    if (!*done) break;
  }
  const auto matching = matching_action(before, action, world());
  if (!matching) return false;
  if (const auto* deliver = get_if<sim::Deliver>(&*matching)) {
    if (const auto done = deliver_those_ahead_of(deliver->message); !done)
      return fail(done.error());
  }
  return perform(*matching);
}

Result<void> ScheduleFollower::run_for(Nanos time) {
  const Nanos until = world().now() + time.value();
  for (auto next = world().next(); next && *world().next_due() <= until; next = world().next()) {
    const auto done = perform(*next);
    if (!done) return fail(done.error());
    if (!*done) break;
  }
  return {};
}

}  // namespace orrery::script
