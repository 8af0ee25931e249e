// The subjects of questions about a key, a lease, a compaction, the backend's file and a snapshot.
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "server/snapshots/snapshot_lane.h"
#include "why/question/lock_wait.h"
#include "why/question/subjects.h"

namespace orrery::explain {
namespace {

// Words the question about a key that exists. Returns whether the key's history has answered it already.
bool ask_about_present_key(Slice& slice, const KeyTopic& topic, std::uint32_t member,
                           const mvccpb::KeyValue& kv) {
  const std::string name = narration::shown_key(kv.key);
  const std::string place = topic.member == 0 ? "" : text(" on n{}", topic.member);
  const bool is_detached = topic.member == 0 && follow_detachment(slice, kv.key, kv.mod_revision);
  if (topic.expected != UserExpects::Absent) {
    slice.ask(is_detached ? text("Why does {} have no lease?", name)
                          : text("Why is {} = {}{}?", name, narration::shown(kv.value), place),
              "key " + name);
    return is_detached;
  }
  const bool is_back = !is_detached && follow_return(slice, member, kv);
  slice.ask(is_back ? text("Why did {} come back{}?", name, place)
                    : text("Why does {} still exist{}?", name, place),
            "key " + name);
  return is_detached || is_back;
}

std::size_t last_snapshot_arrival(Slice& slice, std::uint32_t member) {
  const auto is_on_channel = [&](const sim::Action& action) {
    const auto* deliver = get_if<sim::Deliver>(&action);
    return deliver != nullptr && deliver->message.channel == server::Channel::Snapshot &&
           (member == 0 || deliver->message.to.no == member);
  };
  std::size_t step = slice.position();
  while ((step = trace::last_action(slice.run(), step, is_on_channel)) != 0) {
    const sim::InFlight* sent = slice.world_at(step - 1).network().find(
        get<sim::Deliver>(slice.run().action_before(step)).message);
    if (sent != nullptr && holds_alternative<CopyOnWrite<server::SnapshotPost>>(sent->payload) &&
        slice.world_at(step - 1)
            .member(get<sim::Deliver>(slice.run().action_before(step)).message.to.no)
            .up())
      break;
    --step;
  }
  return step;
}

void ask_about_sent_snapshot(Slice& slice, std::size_t arrival) {
  const sim::MessageId message = get<sim::Deliver>(slice.run().action_before(arrival)).message;
  const std::uint32_t leader = message.from.no;
  const std::uint32_t no = message.to.no;
  slice.ask(text("Why did n{} need a snapshot from n{}?", no, leader),
            text("snapshot for n{}", no));
  slice.conclude(slice.add("snapshot-received", arrival, {no, leader}));
  const Index needed = slice.world_at(arrival - 1).member(no).running().raft.log().last_index() + 1;
  const std::size_t dropped =
      slice.since_on(leader, arrival - 1, [&](const server::VolatileState& memory) {
        return memory.raft.log().first_index() > needed;
      });
  const sim::World& then = slice.world_at(dropped != 0 ? dropped : arrival - 1);
  const std::optional<sim::Recovery>& recovery = slice.world_at(arrival).recovery();
  const server::VolatileState* sender = sim::find_running(then, leader);
  // The snapshot of a restore is of term 1, in which no member ever leads.
  if (recovery && recovery->forced_member == 0 && sender != nullptr &&
      sender->raft.log().term_or_zero(sender->raft.log().first_index() - 1) == Term(1)) {
    slice.add("log-restored", dropped, {leader, no}, {{"entry", needed}}).decides();
    return;
  }
  slice.expect(SnapshotSentOutcome{no, snapshots_sent_to(slice.world_at(arrival), no) - 1});
  slice
      .add("log-dropped", dropped, {leader, no},
           {{"entry", needed},
            {"first", sender == nullptr ? needed + 1 : sender->raft.log().first_index()},
            {"kept", then.settings_of(leader).snapshots.catch_up_entries}})
      .decides();
  if (no > then.member_count()) {
    slice.add_state("not-joined", 0, {no}).decides();
  } else if (dropped != 0) {
    slice.suspect(trace::peer_obstacle(then, leader, no).blockers, dropped);
  }
}

void ask_about_own_snapshot(Slice& slice, std::uint32_t no) {
  const server::VolatileState& memory = slice.world().member(no).running();
  const Index index = memory.snapshot_index;
  const std::size_t saved = slice.since_on(
      no, slice.position(),
      [&](const server::VolatileState& then) { return then.snapshot_index == index; });
  const server::VolatileState* before =
      saved == 0 ? nullptr : sim::find_running(slice.world_at(saved - 1), no);
  const bool has_saved = index != Index(0) && before != nullptr;
  const std::string about = text("snapshot of n{}", no);
  if (has_saved) {
    slice.ask(text("Why did n{} take a snapshot at index {}?", no, index.value()), about);
    slice.conclude(slice.add("snapshot-saved", saved, {no}, {{"entry", index}}));
  } else {
    slice.ask(text("Why has n{} taken no {}snapshot?", no, index == Index(0) ? "" : "new "), about);
    slice.conclude(slice.add_state("snapshot-none", slice.position(), {no}, {{"entry", index}}));
  }
  const server::VolatileState& counted = has_saved ? *before : memory;
  const std::uint64_t setting = slice.world().settings_of(no).snapshots.count;
  slice
      .add_state(
          "snapshot-count", has_saved ? saved - 1 : slice.position(), {no},
          {{"count",
            (has_saved ? index : counted.applied).value() - counted.snapshot_index.value()},
           {"entry", counted.snapshot_index},
           {"limit",
            setting != 0 ? setting : slice.world().member(no).behavior().default_snapshot_count}})
      .decides();
}

}  // namespace

Result<void> ask_about(Slice& slice, const KeyTopic& topic) {
  const auto member = member_to_ask(slice.world(), topic.member);
  if (!member) return fail(member.error());
  const Blob key(topic.key);
  slice.involve(key);
  const server::VolatileState& memory = slice.world().member(*member).running();
  const auto kv = key_on(memory, key, memory.store.current_revision());
  if (!kv && !key.empty() && !contenders_for(slice.world(), key).empty())
    return ask_about(slice, LockTopic{topic.key});
  const std::string name = narration::shown_key(key);
  const std::string state = key_state_text(memory, key);
  slice.ask(text("Why is there no key {}{}?", name,
                 topic.member == 0 ? "" : text(" on n{}", topic.member)),
            "key " + name);
  slice.conclude(
      slice.add_state("key-state", slice.position(), {*member},
                      {{"key", name}, {"state", state}, {"modified", kv ? kv->mod_revision : 0}}));
  if (!kv || !ask_about_present_key(slice, topic, *member, *kv))
    follow_key(slice, *member, key, topic.expected);
  slice.expect(
      KeyStateOutcome{.key = topic.key, .state = state, .member = topic.member, .is_absent = !kv},
      millis(100));
  // The result of the program that failed to renew its lease is the key's too.
  const LoggedWrite end =
      kv || topic.member != 0 ? LoggedWrite() : write_of_absence(slice, *member, key);
  if (end.is_internal && revoked_lease(end) != LeaseId(0))
    expect_result_of_renewer(slice, revoked_lease(end));
  return {};
}

Result<void> ask_about(Slice& slice, const LeaseTopic& topic) {
  if (const auto member = member_to_ask(slice.world(), 0); !member) return fail(member.error());
  const LeaseId id = topic.id;
  const narration::Operand lease{"lease", lease_name(slice, id)};
  const std::string about = "lease " + lease.text;
  const std::string name = grant_of(slice.world(), id) ? lease.text : "";
  if (has_lease(slice.world(), id)) {
    slice.ask(text("Why does {} still exist?", about), about);
    slice.conclude(slice.add_state("lease-exists", slice.position(),
                                   {furthest_member(slice.world())}, {lease}));
    if (follow_living_lease(slice, id)) slice.expect(LeaseAliveOutcome{id, name}, millis(600));
    follow_raised_ttl(slice, id);
    if (!topic.renewer.empty()) expect_result_of_renewer(slice, id, topic.renewer);
    return {};
  }
  const LoggedWrite end = end_of_lease(slice, id);
  if (end.step == 0) {
    return fail(
        Errc::NotFound,
        text("there is no lease {:x} up to this step; `lease list` prints the IDs", id.value()));
  }
  slice.ask(text("Why did {} {}?", about, end.is_internal ? "expire" : "end"), about);
  slice.expect(LeaseGoneOutcome{id, name}, end.is_internal ? Nanos(0) : millis(100));
  if (end.is_internal) expect_result_of_renewer(slice, id, topic.renewer);
  slice.conclude(slice.add(end.is_internal ? KindName("lease-expired") : KindName("lease-revoked"),
                           end.step, {end.member}, {lease}));
  follow_lease_end(slice, id, end);
  return {};
}

Result<void> ask_about(Slice& slice, const FileSizeTopic& topic) {
  const auto member = member_to_ask(slice.world(), topic.member);
  if (!member) return fail(member.error());
  const std::uint64_t kib = slice.world().member(*member).running().backend.size() / 1024;
  slice.ask(text("Why does n{}'s backend file take {} KiB?", *member, kib),
            text("backend file of n{}", *member));
  slice.conclude(slice.add_state("file-size", slice.position(), {*member}, {{"kib", kib}}));
  follow_file_size(slice, *member);
  return {};
}

Result<void> ask_about(Slice& slice, const CompactionTopic& topic) {
  const auto member = member_to_ask(slice.world(), topic.member);
  if (!member) return fail(member.error());
  const std::uint32_t no = *member;
  const server::VolatileState& memory = slice.world().member(no).running();
  const std::int64_t revision = memory.store.compact_revision();
  if (revision <= 0) {
    slice.ask(text("Why has n{} not compacted its history?", no), "compaction");
    slice.conclude(slice.add_state("history-whole", slice.position(), {no}));
    follow_missing_compaction(slice, no);
    return {};
  }
  const std::string about = text("compaction at revision {}", revision);
  const bool is_running = !memory.compact.jobs.empty();
  slice.ask(is_running ? text("Why has n{}'s {} not finished?", no, about)
                       : text("Why did n{} compact at revision {}?", no, revision),
            about);
  slice.conclude(slice.add_state(is_running ? KindName("compacting") : KindName("history-starts"),
                                 slice.position(), {no}, {{"revision", revision}}));
  follow_compaction(slice, no, slice.position());
  if (!is_running) return {};
  const trace::Obstacle obstacle =
      trace::lane_obstacle(slice.world(), no, {.kind = server::LaneKind::Compact});
  slice.suspect(obstacle.blockers, slice.position());
  if (!obstacle.blockers.empty()) slice.expect(CompactionPendingOutcome{no}, millis(300));
  return {};
}

Result<void> ask_about(Slice& slice, const SnapshotTopic& topic) {
  if (const std::size_t arrival = last_snapshot_arrival(slice, topic.member)) {
    ask_about_sent_snapshot(slice, arrival);
    return {};
  }
  return member_to_ask(slice.world(), topic.member).transform([&](std::uint32_t no) {
    ask_about_own_snapshot(slice, no);
  });
}

}  // namespace orrery::explain
