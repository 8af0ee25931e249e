// Answers Why? about a member's storage: a compaction, the size of the backend's file, and snapshots.
#include <algorithm>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "trace/request_text.h"
#include "why/question/topics.h"
#include "why/question/write_origin.h"

namespace orrery::explain {
namespace {

using server::VolatileState;

std::string kib_text(std::uint64_t bytes) {
  return text("{} KiB", bytes / 1024);
}

const VolatileState& memory_at(Inquiry& inquiry, std::uint32_t member, std::size_t position) {
  return inquiry.world_at(position).member(member).running();
}

// -- compaction

struct CompactionSteps {
  std::size_t scheduled = 0;
  std::size_t finished = 0;  // 0 = it is running
};

CompactionSteps last_compaction(Inquiry& inquiry, std::uint32_t member) {
  const std::int64_t revision =
      memory_at(inquiry, member, inquiry.position()).store.compact_revision();
  if (revision <= 0) return {};
  const auto is_scheduled = [&](const VolatileState& memory) {
    return memory.store.compact_revision() >= revision;
  };
  return {inquiry.since_on(member, inquiry.position(), is_scheduled),
          inquiry.since_on(member, inquiry.position(), [&](const VolatileState& memory) {
            return is_scheduled(memory) && memory.compact.jobs.empty() &&
                   memory.store.is_compaction_finished(memory.backend);
          })};
}

// The size before the last compaction, if the file grew in it and has not changed its size since. Otherwise 0.
std::uint64_t size_before_growth(Inquiry& inquiry, std::uint32_t member,
                                 const CompactionSteps& steps) {
  if (steps.scheduled == 0 ||
      sim::find_running(inquiry.world_at(steps.scheduled - 1), member) == nullptr)
    return 0;
  const std::uint64_t size = memory_at(inquiry, member, inquiry.position()).backend.size();
  const std::uint64_t before = memory_at(inquiry, member, steps.scheduled - 1).backend.size();
  const bool is_since =
      steps.finished == 0 || memory_at(inquiry, member, steps.finished).backend.size() == size;
  return before < size && is_since ? before : 0;
}

struct RecordCounts {
  std::uint64_t live = 0;
  std::uint64_t obsolete = 0;  // old versions and tombstones
};

RecordCounts count_records(const mvcc::Store& store) {
  RecordCounts out;
  for (const auto& [key, index] : store.index().keys()) {
    // The index is ahead of the store's revision during a write.
    out.live += index.find(store.current_revision()) ? 1U : 0U;
    out.obsolete += index.revision_count() - (index.is_alive() ? 1U : 0U);
  }
  return out;
}

// Adds the last of the writes that made the records.
void add_last_write(Inquiry& inquiry, std::size_t position) {
  const sim::World& world = inquiry.world_at(position);
  std::uint64_t count = 0;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls())
      count += acknowledged_revision(call) != 0 ? 1U : 0U;
  }
  const FoundCall last =
      last_call(world, [](const client::Call& call) { return acknowledged_revision(call) != 0; });
  if (!last) return;
  inquiry.add(LinkRole::Setup, inquiry.step_of_call(last.client, last.number, position),
              text("c{} sends \"{}\"{}.", last.client,
                   trace::request_text(last.call->request, trace::LeaseNames(world), world),
                   count == 1 ? "" : text(", the last of {} writes", count)),
              {"request-trace"});
}

// "keeps 2 h of history". Empty if auto-compaction is off.
std::string retention_text(const server::CompactionSettings& settings) {
  if (settings.every != Nanos(0))
    return text("keeps {} of history", narration::time_text(settings.every));
  if (settings.keep_revisions == 0) return {};
  return text("runs every 5 minutes and keeps {}",
              count_text(static_cast<std::uint64_t>(settings.keep_revisions), "revision"));
}

// "auto-compaction is off"
std::string auto_compaction_text(const sim::World& world, std::uint32_t member) {
  const std::uint32_t leader = sim::leader_number(world);
  const std::string retention =
      retention_text(world.settings_of(leader != 0 ? leader : member).compaction);
  if (retention.empty()) return "auto-compaction is off";
  return leader == 0 ? "auto-compaction needs a leader" : "auto-compaction " + retention;
}

std::string explain_no_compaction(Inquiry& inquiry, std::uint32_t member) {
  const FoundCall requested = last_call(inquiry.world(), [](const client::Call& call) {
    return holds_alternative<rpc::CompactionRequest>(call.request);
  });
  if (const auto failed = follow_failure(inquiry, requested)) {
    return text("\"{}\" has not taken effect. {}", failed->request.text,
                explain_failure(inquiry, *failed, false));
  }
  if (sim::find_furthest(inquiry.world())->store.compact_revision() > 0) {
    const std::string lag = explain_lag(inquiry, member, inquiry.position());
    return text("n{} has not applied the compaction{}.", member, lag.empty() ? "" : ": " + lag);
  }
  return text("No client has compacted the history, and {}.",
              auto_compaction_text(inquiry.world(), member));
}

// A defragmentation is not replicated. Empty unless the last one went to another member.
std::string explain_other_defrag(Inquiry& inquiry, std::uint32_t member) {
  const FoundCall defrag = last_success(inquiry.world(), [](const rpc::Request& request) {
    return trace::message_in<rpc::DefragmentRequest, rpc::MaintenanceRequest>(request) != nullptr;
  });
  if (!defrag) return {};
  const client::Call& call = *defrag.call;
  if (call.via == member || std::ranges::count(call.parts, member, &client::CallPart::via) > 0)
    return {};
  return text("{} went to n{}, and it acts only on its own endpoint.",
              add_call_link(inquiry, defrag, LinkRole::Setup), call.via);
}

// A sentence after a space, or nothing if the file fits its quota.
std::string explain_excess(Inquiry& inquiry, std::uint32_t member) {
  const std::int64_t quota = inquiry.world().settings_of(member).store.quota_bytes;
  if (quota <= 0 ||
      std::cmp_less_equal(memory_at(inquiry, member, inquiry.position()).backend.size(), quota))
    return {};
  return text(" The file exceeds the quota of {} bytes, which counts free pages too.", quota);
}

// -- snapshots

std::size_t last_snapshot_arrival(Inquiry& inquiry, std::uint32_t member) {
  const auto is_on_channel = [&](const sim::Action& action) {
    const auto* deliver = get_if<sim::Deliver>(&action);
    return deliver != nullptr && deliver->message.channel == server::Channel::Snapshot &&
           (member == 0 || deliver->message.to.no == member);
  };
  std::size_t step = inquiry.position();
  while ((step = trace::last_action(inquiry.run(), step, is_on_channel)) != 0) {
    const sim::InFlight* sent = inquiry.world_at(step - 1).network().find(
        get<sim::Deliver>(inquiry.run().action_before(step)).message);
    if (sent != nullptr && holds_alternative<CopyOnWrite<server::SnapshotPost>>(sent->payload) &&
        inquiry.world_at(step - 1)
            .member(get<sim::Deliver>(inquiry.run().action_before(step)).message.to.no)
            .up())
      break;
    --step;
  }
  return step;
}

void conclude_sent_snapshot(Inquiry& inquiry, std::size_t arrival) {
  const sim::MessageId message = get<sim::Deliver>(inquiry.run().action_before(arrival)).message;
  const std::uint32_t leader = message.from.no;
  const std::uint32_t no = message.to.no;
  inquiry.ask(text("Why did n{} need a snapshot from n{}?", no, leader),
              text("snapshot for n{}", no));
  const Index needed = memory_at(inquiry, no, arrival - 1).raft.log().last_index() + 1;
  const std::size_t dropped = inquiry.since_on(
      leader, arrival - 1,
      [&](const VolatileState& memory) { return memory.raft.log().first_index() > needed; });
  const std::optional<sim::Recovery>& recovery = inquiry.world_at(arrival).recovery();
  // The snapshot of a restore is of term 1, in which no member ever leads.
  const raft::Log& log =
      memory_at(inquiry, leader, dropped != 0 ? dropped : arrival - 1).raft.log();
  if (recovery && recovery->forced_member == 0 &&
      log.term_or_zero(log.first_index() - 1) == Term(1)) {
    inquiry.add_narrated(LinkRole::Trigger, dropped);
    return inquiry.conclude(text("n{} needed entry {}, which n{} never had: a restored member "
                                 "begins a new log with a snapshot.",
                                 no, needed.value(), leader),
                            LinkRole::Outcome, arrival,
                            text("n{} receives n{}'s snapshot.", no, leader), {"raft-logs", no});
  }
  inquiry.add_rule(
      dropped, text("After a snapshot, n{} drops entry {} from its log.", leader, needed.value()),
      {"raft-logs", leader});
  const sim::World& then = inquiry.world_at(dropped);
  const std::string cause =
      no > then.member_count() ? text(" n{} had not joined by then.", no) : "";
  inquiry.expect(SnapshotSentOutcome{no, snapshots_sent_to(inquiry.world_at(arrival), no) - 1});
  inquiry.conclude(
      text("n{} needed entry {}, which n{} had dropped from its log: it keeps only {} before its "
           "snapshot.{}",
           no, needed.value(), leader,
           count_text(then.settings_of(leader).snapshots.catch_up_entries, "entry", "entries"),
           cause),
      LinkRole::Outcome, arrival, text("n{} receives n{}'s snapshot.", no, leader),
      {"raft-logs", no});
}

void conclude_own_snapshot(Inquiry& inquiry, std::uint32_t no, UserExpects expected) {
  const VolatileState& memory = memory_at(inquiry, no, inquiry.position());
  const std::uint64_t setting = inquiry.world().settings_of(no).snapshots.count;
  const std::string limit =
      setting == 0 ? "--snapshot-count entries" : text("--snapshot-count ({}) entries", setting);
  const std::string about = text("snapshot of n{}", no);
  const std::size_t saved = inquiry.since_on(
      no, inquiry.position(),
      [&](const VolatileState& then) { return then.snapshot_index == memory.snapshot_index; });
  const bool is_own = saved != 0 && sim::find_running(inquiry.world_at(saved - 1), no) != nullptr;
  if (memory.snapshot_index == Index(0) || !is_own) {
    inquiry.ask(text("Why has n{} taken no {}snapshot?", no,
                     memory.snapshot_index == Index(0) ? "" : "new "),
                about);
    const std::string state = text(
        "n{} has applied {} since {}", no,
        count_text(memory.applied.value() - memory.snapshot_index.value(), "log record"),
        memory.snapshot_index == Index(0) ? "it was created" : "the snapshot that it started from");
    return inquiry.conclude(text("A member saves a snapshot after more than {}. {}.", limit, state),
                            LinkRole::Outcome, inquiry.position(), state + ".", {"storage", no});
  }
  if (expected == UserExpects::Present) inquiry.correct_user(text("n{} has taken a snapshot.", no));
  inquiry.ask(text("Why did n{} take a snapshot at index {}?", no, memory.snapshot_index.value()),
              about);
  inquiry.conclude(
      text("n{} had applied more than {} since {}.", no, limit,
           memory_at(inquiry, no, saved - 1).snapshot_index == Index(0) ? "it was created"
                                                                        : "its previous snapshot"),
      LinkRole::Outcome, saved,
      text("n{} has a snapshot at index {}.", no, memory.snapshot_index.value()), {"storage", no});
}

}  // namespace

std::string explain_compaction(Inquiry& inquiry, std::uint32_t member, std::size_t position) {
  const std::int64_t revision = memory_at(inquiry, member, position).store.compact_revision();
  const WriteOrigin origin = origin_of_state(inquiry, position, [&](const VolatileState& memory) {
    return memory.store.compact_revision() >= revision;
  });
  if (!origin.request)
    return text("That compaction was in the data that n{} started from.", member);
  add_request_link(inquiry, origin, LinkRole::Trigger);
  const sim::World& then = inquiry.world_at(origin.step);
  const std::uint32_t leader = sim::leader_number(then);
  const std::string retention =
      retention_text(then.settings_of(leader != 0 ? leader : member).compaction);
  if (origin.client != 0 || retention.empty()) {
    inquiry.note_cause(FoundCause::ClientCompaction);
    // Another member may have applied it first.
    const std::size_t own = inquiry.since_on(member, position, [&](const VolatileState& memory) {
      return memory.store.compact_revision() >= revision;
    });
    const bool is_applied = origin_of_step(inquiry, own).request == origin.request;
    inquiry.add_narrated(LinkRole::Spread, is_applied ? own : origin.step);
    return text("The compaction came from {}.", origin_text(inquiry, origin));
  }
  inquiry.add(LinkRole::Spread, origin.step,
              text("n{} applies an automatic compaction at revision {}.", origin.member, revision),
              {"revisions", origin.member});
  return text("The compaction was automatic: it {} (--auto-compaction-retention).", retention);
}

std::string explain_file_contents(Inquiry& inquiry, std::uint32_t member, std::size_t position) {
  const VolatileState& memory = memory_at(inquiry, member, position);
  const std::uint64_t size = memory.backend.size();
  const backend::FreeList& pages = memory.backend.free_list();
  const std::uint64_t free = (pages.free_count() + pages.pending_count()) * backend::kPageSize;
  const RecordCounts records = count_records(memory.store);
  const bool is_compacted = memory.store.compact_revision() > 0;
  const bool has_history = records.obsolete > records.live / 4;
  if (free * 2 >= size ? (is_compacted || !has_history)
                       : (is_compacted && !has_history && free * 4 >= size)) {
    return text(
        "Of the file's {}, {} are free pages, which later writes reuse and only `defrag` gives "
        "back.",
        kib_text(size), kib_text(free));
  }
  add_last_write(inquiry, position);
  if (records.live == 0 && !has_history) return "The file holds no key, only etcd's own metadata.";
  if (!has_history) {
    return text("The file holds {}, which no compaction removes.",
                count_text(records.live, "live key"));
  }
  return text(
      "Puts and deletions only add records: n{} keeps {} (old versions and tombstones) until a "
      "compaction, and {}.",
      member, count_text(records.obsolete, "obsolete record"),
      auto_compaction_text(inquiry.world_at(position), member));
}

std::string explain_file_size(Inquiry& inquiry, std::uint32_t member) {
  const CompactionSteps steps = last_compaction(inquiry, member);
  add_request_link(inquiry, origin_of_step(inquiry, steps.scheduled));
  if (steps.finished != 0) {
    inquiry.add_rule(steps.finished,
                     "The compaction has deleted the old records. Their pages stay in the file.",
                     {"pages", member});
  }
  const std::string contents = explain_file_contents(inquiry, member, inquiry.position());
  const std::uint64_t before = size_before_growth(inquiry, member, steps);
  if (before == 0) {
    const std::string defrag = explain_other_defrag(inquiry, member);
    return defrag.empty() ? contents : contents + " " + defrag;
  }
  const std::size_t grew =
      inquiry.since_on(member, inquiry.position(),
                       [&](const VolatileState& then) { return then.backend.size() > before; });
  inquiry.add_rule(grew, "The commit writes each changed page to a new place, and the file grows.",
                   {"pages", member});
  return text(
      "The file grew from {} to {} in the compaction: bbolt writes changed pages to new ones, "
      "and frees the old ones only after the commit. {}",
      kib_text(before), kib_text(memory_at(inquiry, member, inquiry.position()).backend.size()),
      contents);
}

Result<void> ask_about(Inquiry& inquiry, const FileSizeTopic& topic) {
  const auto member = member_to_ask(inquiry.world(), topic.member);
  if (!member) return fail(member.error());
  const std::string size = kib_text(memory_at(inquiry, *member, inquiry.position()).backend.size());
  inquiry.ask(text("Why does n{}'s backend file take {}?", *member, size),
              text("backend file of n{}", *member));
  const std::string sentence = explain_file_size(inquiry, *member);
  inquiry.conclude(sentence + explain_excess(inquiry, *member), LinkRole::Outcome,
                   inquiry.position(), text("n{}'s file takes {}.", *member, size),
                   {"pages", *member});
  return {};
}

Result<void> ask_about(Inquiry& inquiry, const CompactionTopic& topic) {
  const auto member = member_to_ask(inquiry.world(), topic.member);
  if (!member) return fail(member.error());
  const std::uint32_t no = *member;
  const VolatileState& memory = memory_at(inquiry, no, inquiry.position());
  const std::int64_t revision = memory.store.compact_revision();
  if (revision <= 0) {
    inquiry.ask(text("Why has n{} not compacted its history?", no), "compaction");
    inquiry.conclude(explain_no_compaction(inquiry, no), LinkRole::Outcome, inquiry.position(),
                     text("n{} still has every revision.", no), {"revisions", no});
    return {};
  }
  const std::string about = text("compaction at revision {}", revision);
  const std::string origin = explain_compaction(inquiry, no, inquiry.position());
  if (!memory.compact.jobs.empty()) {
    inquiry.ask(text("Why has n{}'s {} not finished?", no, about), about);
    const trace::Obstacle obstacle =
        trace::lane_obstacle(inquiry.world(), no, {.kind = server::LaneKind::Compact});
    inquiry.add_faults(obstacle.blockers, inquiry.position());
    if (!obstacle.blockers.empty()) inquiry.expect(CompactionPendingOutcome{no}, millis(300));
    inquiry.conclude(
        trace::with_obstacle(text("n{} deletes the old records in batches, and some are left", no),
                             obstacle)
            .text,
        LinkRole::Outcome, inquiry.position(), text("n{} is still compacting.", no),
        {"revisions", no});
    return {};
  }
  inquiry.ask(text("Why did n{} compact at revision {}?", no, revision), about);
  if (topic.expected == UserExpects::Present) inquiry.correct_user(text("n{} has compacted.", no));
  inquiry.conclude(
      origin + " A compaction frees pages inside the file, and only `defrag` shrinks it.",
      LinkRole::Outcome, inquiry.position(),
      text("n{} has no history before revision {}.", no, revision), {"revisions", no});
  return {};
}

Result<void> ask_about(Inquiry& inquiry, const SnapshotTopic& topic) {
  if (const std::size_t arrival = last_snapshot_arrival(inquiry, topic.member)) {
    if (topic.expected == UserExpects::Present) inquiry.correct_user("A snapshot was sent.");
    conclude_sent_snapshot(inquiry, arrival);
    return {};
  }
  const auto member = member_to_ask(inquiry.world(), topic.member);
  if (!member) return fail(member.error());
  conclude_own_snapshot(inquiry, *member, topic.expected);
  return {};
}

}  // namespace orrery::explain
