// Follows an event forward from its write to a watch, and finds where it waits, was late or was not wanted.
#include <algorithm>

#include "base/strings/split.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "trace/watch_obstacles.h"
#include "why/question/follow.h"

namespace orrery::explain {
namespace {

// A name such as "late" would read as a word of the sentence.
std::string name_in_sentence(const client::Watch& watch, std::uint32_t client) {
  if (watch.name.empty()) return text("c{}'s watch", client);
  const bool is_numbered = watch.name.starts_with('w') && whole_number(watch.name.substr(1));
  return is_numbered ? watch.name : text("c{}'s watch \"{}\"", client, watch.name);
}

narration::Operand watched_keys(const client::Watch& watch) {
  return {"keys", narration::describe_range(watch.request.key, watch.request.range_end)};
}

// Whether it is certain that no watched key changed from this revision up to the compacted one. It reads the store
// just before each compaction.
bool was_idle_since(Slice& slice, const trace::Milestone& refused, const trace::KeyRange& keys,
                    std::int64_t from, std::int64_t end) {
  constexpr int kMaxCompactions = 32;
  for (int i = 0; i < kMaxCompactions && from < end; ++i) {
    const std::size_t step =
        slice.since_on(refused.member, refused.step - 1, [&](const server::VolatileState& memory) {
          return memory.store.compact_revision() >= from;
        });
    const auto* memory =
        step == 0 ? nullptr : sim::find_running(slice.world_at(step - 1), refused.member);
    if (memory == nullptr) return false;
    const std::int64_t until = std::min(end, memory->store.current_revision() + 1);
    const auto events = memory->store.events_in(memory->backend, from, until);
    if (until <= from || !events || std::ranges::any_of(*events, [&](const mvccpb::Event& one) {
          return range_covers(keys.key, keys.range_end, one.kv.key);
        }))
      return false;
    from = until;
  }
  return from >= end;
}

void follow_compacted_watch(Slice& slice, const trace::TracedRequest& request,
                            const trace::Milestone& placed, const narration::Operand& name) {
  const auto needed = static_cast<std::int64_t>(placed.detail);
  slice
      .add("watch-compacted", placed.step, {placed.member},
           {name, {"needed", needed}, {"revision", request.revision}})
      .decides();
  follow_compaction(slice, placed.member, placed.step - 1);
  if (needed > 0 && was_idle_since(slice, placed, request.keys.front(), needed, request.revision))
    slice.add_state("only-other-keys", 0, {}).remarks();
  const trace::RpcAttempt& attempt = *request.attempt_at(placed.step);
  const auto victim = std::ranges::find_if(attempt.milestones, [](const trace::Milestone& one) {
    return one.stage == trace::TraceStage::Placed &&
           static_cast<watch::Place>(one.number) == watch::Place::Victim;
  });
  if (victim != attempt.milestones.end() && victim->step < placed.step) {
    slice.add("watcher-victim", victim->step, {victim->member}, {name}).decides();
    if (const trace::Milestone* pause = attempt.find_last(trace::TraceStage::Paused, victim->step);
        pause != nullptr && pause->number == 1)
      slice.add_narrated(pause->step, LinkRole::Trigger);
  } else if (&attempt != request.attempts.data()) {
    slice
        .add("watch-resumed", attempt.step,
             {server::client_address(request.client), server::member_address(attempt.member)},
             {name, {"revision", needed}})
        .decides();
  }
}

// A client logs in for each new stream, and gives the watch up if that is refused.
bool follow_failed_login(Slice& slice, std::uint32_t client, std::uint64_t watch) {
  FoundCall login;
  for (const auto& [number, call] : sim::find_client(slice.world(), client)->calls()) {
    if (call.login_for_watch == watch) login = {client, number, &call};
  }
  const auto failed =
      login && login.call->auth.has_failed ? trace_failure(slice, login) : std::nullopt;
  if (failed) follow_other_failure(slice, *failed);
  return failed.has_value();
}

void follow_synced_watcher(Slice& slice, const FollowedWatch& one, const watch::Watcher& watcher,
                           std::int64_t wanted) {
  const std::size_t now = slice.position();
  const std::uint32_t no = one.watch.via;
  const server::VolatileState& memory = slice.world().member(no).running();
  const std::int64_t own = memory.store.current_revision();
  const std::int64_t newest = sim::find_furthest(slice.world())->store.current_revision();
  const auto stored = memory.store.events_in(memory.backend, wanted, wanted + 1);
  if (own < newest && (wanted == 0 || own < wanted)) {
    slice
        .add_state("watcher-starved", now, {no},
                   {one.operand(), {"revision", own}, {"newer", newest}})
        .decides();
    follow_lag(slice, no, now);
  } else if (watcher.start_revision > own + 1 || (wanted != 0 && watcher.start_revision > wanted)) {
    slice
        .add_state("watcher-ahead", now, {no},
                   {one.operand(), {"needed", watcher.start_revision}, {"revision", own}})
        .decides();
    add_recovery(slice);
  } else if (wanted != 0 && stored && stored->empty()) {
    slice.add_state("no-record", now, {no}, {{"revision", wanted}}).decides();
  } else {
    slice
        .add_state(wanted != 0 ? KindName("event-undelivered") : KindName("watcher-synced"), now,
                   {no}, {one.operand(), {"revision", own}})
        .decides();
    if (!trace::leader_obstacle(slice.world(), no).blockers.empty())
      slice.add_state("leader-unreached", now, {no}).decides();
  }
  if (memory.raft.leader() == NodeId(0) && !one.watch.needs_leader)
    slice.add_state("watch-stays-open", now, {no}, {one.operand()}).remarks();
}

// The response that had the event, or else the first, if a watch that caught up got it with many others.
void add_batch(Slice& slice, const FollowedWatch& one) {
  for (const rpc::WatchResponse& response : one.watch.responses) {
    if (response.events.size() < 2 ||
        response.events.back().kv.mod_revision >= response.header.revision ||
        response.events.front().kv.mod_revision == response.events.back().kv.mod_revision)
      continue;
    slice
        .add("event-batch", step_of_receipt(slice, one, response.events.back()), one.client(),
             {one.operand(),
              {"count", response.events.size()},
              {"first", response.events.front().kv.mod_revision},
              {"last", response.events.back().kv.mod_revision},
              {"revision", response.header.revision}})
        .remarks();
    return;
  }
}

void follow_watch_permission(Slice& slice, const FollowedWatch& one, const mvccpb::Event& event) {
  const auto check_in = [&](const sim::World& world) {
    return trace::try_access(world, 0, one.watch.login.name, rpc::PermissionType::Read,
                             {event.kv.key, {}});
  };
  const std::size_t received = step_of_receipt(slice, one, event);
  const auto check = check_in(slice.world_at(received));
  if (!check || !check->is_enabled || !check->refusal) return;
  const LoggedWrite write =
      write_of_step(slice, slice.since(received, [&](const sim::World& world) {
        const auto then = check_in(world);
        return then && then->refusal;
      }));
  if (write.step < one.created || !write.request) return;
  slice
      .add("auth-revoked", write.step, {write.member},
           {add_sending(slice, write, LinkRole::Trigger)})
      .decides();
  slice.add_state("watch-checked-once", 0, {}, {one.operand()}).remarks();
}

}  // namespace

FollowedWatch::FollowedWatch(Slice& slice, const WatchTopic& about, const client::Watch& found)
    : topic(about),
      watch(found),
      name(name_in_sentence(found, about.client)),
      created(slice.since(slice.position(), [&](const sim::World& world) {
        return find_watch(world, about.client, about.watch) != nullptr;
      })) {
  slice.involve(found.request.key);
}

std::string change_text(const mvccpb::Event& event) {
  const std::string key = narration::shown_key(event.kv.key);
  return event.type == mvccpb::EventType::Delete
             ? "the deletion of " + key
             : text("the put of {} = {}", key, narration::shown(event.kv.value));
}

const watch::Watcher* watcher_of(const sim::World& world, const FollowedWatch& one) {
  const server::VolatileState* memory = sim::find_running(world, one.watch.via);
  if (memory == nullptr || one.watch.state != client::Watch::State::Open) return nullptr;
  const std::uint64_t* stream =
      memory->stream_numbers.find(std::pair(one.client().at, one.watch.stream));
  return stream == nullptr
             ? nullptr
             : memory->watches.find({.stream = watch::StreamId(*stream), .id = one.watch.watch_id});
}

std::size_t step_of_receipt(Slice& slice, const FollowedWatch& one, const mvccpb::Event& event) {
  std::size_t count = one.watch.responses.size();
  while (count > 1 && !std::ranges::contains(one.watch.responses[count - 1].events, event)) --count;
  return slice.since(slice.position(), [&](const sim::World& world) {
    const client::Watch* then = find_watch(world, one.topic.client, one.topic.watch);
    return then != nullptr && then->responses.size() >= count;
  });
}

bool is_from_history(Slice& slice, const FollowedWatch& one, const mvccpb::Event& event) {
  const server::VolatileState* then = sim::find_furthest(slice.world_at(one.created));
  return then != nullptr && event.kv.mod_revision <= then->store.current_revision();
}

std::vector<trace::Blocker> blockers_of_watch(Slice& slice, const FollowedWatch& one) {
  if (!one.watch.is_read())
    return {{.kind = trace::Blocker::Kind::UnreadWatch, .at = one.client().at}};
  // A synced watcher needs no history, which saves replaying the whole life of the watch.
  if (const watch::Watcher* watcher = watcher_of(slice.world(), one);
      watcher != nullptr && watcher->place == watch::Place::Synced) {
    return trace::describe_synced_watcher(slice.world(), one.watch.via, one.topic.client,
                                          watcher->start_revision)
        .blockers;
  }
  const auto followed = trace_topic(slice, one.topic, slice.position());
  return followed ? followed->trace.blockers : std::vector<trace::Blocker>();
}

void add_watch_history(Slice& slice, const FollowedWatch& one) {
  const client::Watch* then =
      find_watch(slice.world_at(one.created), one.topic.client, one.topic.watch);
  slice.add("watch-begun", one.created,
            {one.client().at, server::member_address(then == nullptr ? 0 : then->via)},
            {one.operand(), watched_keys(one.watch)});
  follow_decisions(slice, one.topic.client, {.watch = one.topic.watch},
                   {one.created, slice.position()});
}

void follow_watch_end(Slice& slice, const FollowedRequest& followed, const std::string& name) {
  const trace::TracedRequest& request = followed.request;
  const narration::Operand watch{"watch", name};
  const trace::RpcAttempt* attempt = request.attempt_at(request.last_step);
  slice.suspect(followed.trace.blockers, followed.trace.blocked_at);
  if (!request.is_external && follow_failed_login(slice, request.client, request.call)) return;
  if (!request.error) {
    const std::size_t step =
        trace::last_action(slice.run(), request.last_step, [&](const sim::Action& action) {
          const auto* cancel = sim::submitted<client::CancelWatch>(action);
          return cancel != nullptr && cancel->name == request.watch_name;
        });
    slice.add("watch-canceled", step, {server::client_address(request.client)}, {watch})
        .as(LinkRole::Trigger)
        .decides();
    return;
  }
  const trace::Milestone* placed =
      attempt == nullptr ? nullptr
                         : attempt->find_last(trace::TraceStage::Placed, request.last_step);
  if (request.error->code == Errc::Compacted && placed != nullptr)
    return follow_compacted_watch(slice, request, *placed, watch);
  if (request.error->code != Errc::NoLeader || attempt == nullptr)
    return follow_refusal(slice, request, followed.trace.deciding_step);
  slice.add_state("watch-needs-leader", request.last_step, {attempt->member}, {watch}).decides();
  if (const TermLeader old = last_leader(slice, slice.timeouts_before(request.last_step, 30));
      old.member != 0)
    follow_leader_loss(slice, old, attempt->member, request.last_step);
}

void follow_watcher(Slice& slice, const FollowedWatch& one, std::int64_t revision) {
  if (follow_failed_login(slice, one.topic.client, one.topic.watch)) return;
  const std::size_t now = slice.position();
  const watch::Watcher* watcher = watcher_of(slice.world(), one);
  const FactPlaces member{one.watch.via};
  if (!one.watch.is_read())
    slice.add_state("watch-unread", now, one.client(), {one.operand()}).decides();
  if (watcher == nullptr) {
    slice.add_state("watch-unplaced", now, member, {one.operand()}).decides();
    if (one.watch.fixed_via)
      slice.add_state("watch-one-endpoint", now, one.client(), {one.operand()}).remarks();
  } else if (watcher->place == watch::Place::Synced) {
    follow_synced_watcher(slice, one, *watcher, revision);
  } else if (watcher->place == watch::Place::Victim || watcher->place == watch::Place::Moving) {
    slice.add_state("watcher-victim", now, member, {one.operand()}).decides();
  } else if (watcher->place == watch::Place::Unsynced) {
    slice
        .add_state("watcher-unsynced", now, member,
                   {one.operand(), {"revision", watcher->min_revision}})
        .decides();
  } else {
    slice
        .add_state(
            "watch-compacted", now, member,
            {one.operand(),
             {"needed", watcher->min_revision},
             {"revision", slice.world().member(one.watch.via).running().store.compact_revision()}})
        .decides();
  }
  follow_blockers(slice, blockers_of_watch(slice, one), now);
}

void follow_external_watcher(Slice& slice, const trace::TracedRequest& request) {
  const std::size_t now = slice.position();
  const trace::RpcAttempt* attempt = request.attempt_at(now);
  if (attempt == nullptr) return;
  const server::VolatileState* memory = sim::find_running(slice.world(), attempt->member);
  const trace::Milestone* placed = attempt->find_last(trace::TraceStage::Placed, now);
  const narration::Operand name{"watch", "the watch"};
  const auto add = [&](KindName kind, narration::Operands operands) {
    slice.add_state(kind, now, {attempt->member}, std::move(operands)).decides();
  };
  if (memory == nullptr || placed == nullptr ||
      attempt->find(trace::TraceStage::Crashed, now) != nullptr)
    return add("watch-unplaced", {name});
  switch (static_cast<watch::Place>(placed->number)) {
    case watch::Place::Synced:
      add("watcher-synced", {name, {"revision", memory->store.current_revision()}});
      return follow_lag(slice, attempt->member, now);
    case watch::Place::Unsynced:
      return add("watcher-unsynced", {name, {"revision", placed->detail}});
    case watch::Place::Compacted:
      return add(
          "watch-compacted",
          {name, {"needed", placed->detail}, {"revision", memory->store.compact_revision()}});
    case watch::Place::Victim:
    case watch::Place::Moving: return add("watcher-victim", {name});
  }
}

void follow_unwanted_event(Slice& slice, const FollowedWatch& one, const mvccpb::Event& event) {
  const rpc::WatchCreateRequest& request = one.watch.request;
  const std::int64_t start = first_wanted_revision(one.watch);
  const narration::Operands operands{one.operand(),
                                     watched_keys(one.watch),
                                     {"key", narration::shown_key(event.kv.key)},
                                     {"revision", event.kv.mod_revision},
                                     {"start", start}};
  KindName kind =
      request.start_revision > 0 ? KindName("event-before-start") : KindName("event-before-watch");
  if (!range_covers(request.key, request.range_end, event.kv.key)) {
    const bool lacks_prefix =
        request.range_end.empty() && event.kv.key.view().starts_with(request.key.view());
    kind = lacks_prefix ? KindName("event-not-prefix") : KindName("event-outside");
  } else if (event.kv.mod_revision >= start) {
    kind = "event-filtered";
  }
  slice.add_state(kind, 0, {}, operands).decides();
  if (one.watch.resumed > 0 && event.kv.mod_revision < start) add_recovery(slice);
  follow_revision(slice, event.kv.mod_revision);
}

void follow_event(Slice& slice, const FollowedWatch& one, const mvccpb::Event& event) {
  const std::int64_t revision = event.kv.mod_revision;
  const narration::Operand key{"key", narration::shown_key(event.kv.key)};
  slice.involve(event.kv.key);
  const std::size_t received = step_of_receipt(slice, one, event);
  const client::Watch* then =
      find_watch(slice.world_at(received), one.topic.client, one.topic.watch);
  follow_revision_on(slice, then == nullptr ? 0 : then->via, revision, received).decides();
  if (const LeaseId lease = revoked_lease(write_of_revision(slice, revision)); lease != LeaseId(0))
    follow_lease(slice, lease);
  follow_watch_permission(slice, one, event);
  add_batch(slice, one);
  if (is_from_history(slice, one, event)) {
    slice
        .add_state("event-from-history", 0, {},
                   {one.operand(), {"start", first_wanted_revision(one.watch)}})
        .remarks();
  }
  const server::VolatileState* memory = sim::find_furthest(slice.world());
  const auto before = memory == nullptr || revision <= 2
                          ? std::nullopt
                          : key_on(*memory, event.kv.key, revision - 1);
  if (event.type == mvccpb::EventType::Put && before && before->value == event.kv.value)
    slice.add_state("event-same-value", 0, {}, {key}).remarks();
}

void follow_delivery(Slice& slice, const FollowedWatch& one, const mvccpb::Event& event) {
  const std::int64_t revision = event.kv.mod_revision;
  const LoggedWrite write = write_of_revision(slice, revision);
  const std::size_t received = step_of_receipt(slice, one, event);
  const std::uint32_t no =
      find_watch(slice.world_at(received), one.topic.client, one.topic.watch)->via;
  const std::size_t own =
      std::max(write.step, slice.since_on(no, received, [&](const server::VolatileState& memory) {
        return memory.store.current_revision() >= revision;
      }));
  const bool is_member_late =
      slice.time_between(write.step, own) > slice.time_between(own, received);
  const Slice::Stretch stretch = is_member_late ? Slice::Stretch{write.step, own - 1, own}
                                                : Slice::Stretch{own, received - 1, received};
  slice
      .add_wait(is_member_late ? KindName("applied-late") : KindName("delivered-late"), stretch,
                {no, write.member}, {one.operand(), {"revision", revision}})
      .decides();
  follow_revision(slice, revision);
  const Nanos began = slice.world_at(stretch.step).now();
  const std::size_t middle =
      slice.position_at(began + slice.time_between(stretch.step, stretch.end).value() / 2);
  const sim::World& world = slice.world_at(middle);
  const client::Watch* then = find_watch(world, one.topic.client, one.topic.watch);
  if (then == nullptr || then->via == 0 || then->via > world.member_count()) return;
  if (!then->is_read())
    slice.suspect({{.kind = trace::Blocker::Kind::UnreadWatch, .at = one.client().at}}, middle);
  slice.suspect(trace::delivery_obstacle(world, then->via, one.topic.client).blockers, middle);
  if (!is_member_late || !world.member(then->via).up()) return;
  follow_blockers(slice, trace::starvation_obstacle(world, then->via).blockers, middle);
  if (SlicedFact* loss = add_first_loss(slice, sim::leader_number(world), then->via, stretch))
    loss->decides();
}

}  // namespace orrery::explain
