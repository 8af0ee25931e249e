// Answers Why? about a member's storage: a compaction, the size of the backend's file, and snapshots.
#include <algorithm>

#include "base/strings/plural.h"
#include "base/text.h"
#include "explain/question/topics.h"
#include "explain/question/write_origin.h"
#include "sim/world_lookups.h"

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

// Old versions and tombstones.
std::uint64_t history_records(const mvcc::Store& store) {
  std::uint64_t out = 0;
  for (const auto& [key, index] : store.index().keys())
    out += index.revision_count() - (index.is_alive() ? 1 : 0);
  return out;
}

void add_last_deletion(Inquiry& inquiry) {
  const FoundCall erased = last_call(inquiry.world(), [](const client::Call& call) {
    return holds_alternative<rpc::DeleteRangeRequest>(call.request) &&
           acknowledged_revision(call) != 0;
  });
  if (!erased) return;
  const WriteOrigin origin = origin_of_revision(inquiry, acknowledged_revision(*erased.call));
  add_request_link(inquiry, origin);
  inquiry.add_rule(origin.step,
                   "The deletion writes a tombstone for each key, and removes no record.",
                   {"revisions", origin.member}, "");
}

std::string explain_no_compaction(Inquiry& inquiry, std::uint32_t member) {
  const FoundCall asked = last_call(inquiry.world(), [](const client::Call& call) {
    return holds_alternative<rpc::CompactionRequest>(call.request);
  });
  if (asked) {
    const WhyTopic call{.kind = WhyTopic::Kind::Request,
                        .client = asked.client,
                        .number = static_cast<std::int64_t>(asked.number)};
    const auto followed = follow_request(inquiry, call, inquiry.position());
    if (followed && followed->trace.outcome != trace::RequestOutcome::Ok) {
      return text("\"{}\" has not taken effect. {}", followed->request.text,
                  explain_failure(inquiry, *followed));
    }
    const std::string lag = explain_lag(inquiry, member, inquiry.position());
    return text("n{} has not applied the compaction{}.", member, lag.empty() ? "" : ": " + lag);
  }
  const server::CompactionSettings& settings = inquiry.world().settings_of(member).compaction;
  const bool is_off = settings.every == Nanos(0) && settings.keep_revisions == 0;
  return text("No client has requested a compaction, and auto-compaction {}.",
              is_off ? "is off" : "has not found history beyond its retention yet");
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
  inquiry.add_rule(
      dropped, text("After a snapshot, n{} drops entry {} from its log.", leader, needed.value()),
      {"raft-logs", leader}, "");
  const sim::World& then = inquiry.world_at(dropped);
  trace::Obstacle obstacle;
  if (dropped != 0 && no <= then.member_count()) obstacle = trace::peer_obstacle(then, leader, no);
  inquiry.add_faults(obstacle.blockers, dropped);
  if (no > then.member_count()) obstacle.text = text("n{} had not joined yet", no);
  const std::string fact =
      text("n{} needed entry {}, which n{} had dropped from its log after a snapshot", no,
           needed.value(), leader);
  inquiry.expect({.kind = WhyOutcome::Kind::SnapshotSent,
                  .number = snapshots_sent_to(inquiry.world_at(arrival), no) - 1,
                  .member = no});
  inquiry.conclude(obstacle.empty() ? fact + "."
                                    : text("{}. It had fallen behind by step {}: {}.", fact,
                                           dropped, obstacle.text),
                   LinkRole::Outcome, arrival, text("n{} receives n{}'s snapshot.", no, leader),
                   {"raft-logs", no});
}

void conclude_own_snapshot(Inquiry& inquiry, std::uint32_t no) {
  const VolatileState& memory = memory_at(inquiry, no, inquiry.position());
  const std::uint64_t setting = inquiry.world().settings_of(no).snapshots.count;
  const std::string limit =
      setting == 0 ? "--snapshot-count entries" : text("--snapshot-count ({}) entries", setting);
  const std::string about = text("snapshot of n{}", no);
  const std::size_t saved = inquiry.since_on(
      no, inquiry.position(),
      [&](const VolatileState& then) { return then.snapshot_index == memory.snapshot_index; });
  if (memory.snapshot_index == Index(0) || saved == 0) {
    inquiry.ask(text("Why has n{} taken no snapshot?", no), about);
    const std::string state = text(
        "n{} has applied {} since {}", no,
        count_text(memory.applied.value() - memory.snapshot_index.value(), "log record"),
        memory.snapshot_index == Index(0) ? "it was created" : "the snapshot that it started from");
    return inquiry.conclude(text("A member saves a snapshot after more than {}. {}.", limit, state),
                            LinkRole::Outcome, inquiry.position(), state + ".", {"storage", no});
  }
  inquiry.ask(text("Why did n{} take a snapshot at index {}?", no, memory.snapshot_index.value()),
              about);
  inquiry.conclude(
      text("n{} had applied more than {} since its previous snapshot, or since it was created.", no,
           limit),
      LinkRole::Outcome, saved,
      text("n{} has a snapshot at index {}.", no, memory.snapshot_index.value()), {"storage", no});
}

}  // namespace

std::string explain_file_size(Inquiry& inquiry, std::uint32_t member) {
  const VolatileState& memory = memory_at(inquiry, member, inquiry.position());
  const std::uint64_t size = memory.backend.size();
  const backend::FreeList& pages = memory.backend.free_list();
  const std::uint64_t free = (pages.free_count() + pages.pending_count()) * backend::kPageSize;
  const CompactionSteps steps = last_compaction(inquiry, member);
  std::vector<std::string> out;
  if (const std::uint64_t before = size_before_growth(inquiry, member, steps)) {
    const std::size_t grew =
        inquiry.since_on(member, inquiry.position(),
                         [&](const VolatileState& then) { return then.backend.size() > before; });
    inquiry.add_rule(grew,
                     "The commit writes each changed page to a new place, and the file grows.",
                     {"pages", member}, "");
    out.push_back(text(
        "The file grew from {} to {} in the compaction: bbolt writes changed pages to new ones, "
        "and frees the old ones only after the commit.",
        kib_text(before), kib_text(size)));
  }
  if (const std::uint64_t history = history_records(memory.store); history > 0) {
    add_last_deletion(inquiry);
    out.push_back(
        text("Puts and deletions only add records: n{} keeps {} (old versions and tombstones) "
             "until a compaction.",
             member, count_text(history, "obsolete record")));
  }
  add_request_link(inquiry, origin_of_step(inquiry, steps.scheduled));
  if (steps.finished != 0) {
    inquiry.add_rule(steps.finished,
                     "The compaction has deleted the old records. Their pages stay in the file.",
                     {"pages", member}, "");
  }
  out.push_back(
      text("Of the file's {}, {} are free pages, which later writes reuse. Only `defrag` shrinks "
           "the file.",
           kib_text(size), kib_text(free)));
  return joined(out, " ");
}

Result<void> ask_about_file_size(Inquiry& inquiry) {
  const auto member = member_to_ask(inquiry.world(), inquiry.topic().member);
  if (!member) return fail(member.error());
  const std::string size = kib_text(memory_at(inquiry, *member, inquiry.position()).backend.size());
  inquiry.ask(text("Why does n{}'s backend file take {}?", *member, size),
              text("backend file of n{}", *member));
  inquiry.conclude(explain_file_size(inquiry, *member), LinkRole::Outcome, inquiry.position(),
                   text("n{}'s file takes {}.", *member, size), {"pages", *member});
  return {};
}

Result<void> ask_about_compaction(Inquiry& inquiry) {
  const auto member = member_to_ask(inquiry.world(), inquiry.topic().member);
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
  const WriteOrigin origin = origin_of_step(inquiry, last_compaction(inquiry, no).scheduled);
  add_request_link(inquiry, origin);
  inquiry.add_narrated(LinkRole::Spread, origin.step);
  if (!memory.compact.jobs.empty()) {
    inquiry.ask(text("Why has n{}'s {} not finished?", no, about), about);
    const trace::Obstacle obstacle =
        trace::lane_obstacle(inquiry.world(), no, {.kind = server::LaneKind::Compact});
    inquiry.add_faults(obstacle.blockers, inquiry.position());
    if (!obstacle.blockers.empty())
      inquiry.expect({.kind = WhyOutcome::Kind::CompactionPending, .member = no}, millis(300));
    inquiry.conclude(
        trace::with_obstacle(text("n{} deletes the old records in batches, and some are left", no),
                             obstacle)
            .text,
        LinkRole::Outcome, inquiry.position(), text("n{} is still compacting.", no),
        {"revisions", no});
    return {};
  }
  inquiry.ask(text("Why did n{} compact at revision {}, and its file not shrink?", no, revision),
              about);
  std::string cause = text("n{} had this compaction on its disk when it started.", no);
  if (origin.request) {
    cause = origin.client == 0 ? "Auto-compaction proposed it."
                               : text("c{} requested it.", origin.client);
  }
  inquiry.conclude(cause + " " + explain_file_size(inquiry, no), LinkRole::Outcome,
                   inquiry.position(), text("n{} has no history before revision {}.", no, revision),
                   {"revisions", no});
  return {};
}

Result<void> ask_about_snapshot(Inquiry& inquiry) {
  if (const std::size_t arrival = last_snapshot_arrival(inquiry, inquiry.topic().member)) {
    conclude_sent_snapshot(inquiry, arrival);
    return {};
  }
  const auto member = member_to_ask(inquiry.world(), inquiry.topic().member);
  if (!member) return fail(member.error());
  conclude_own_snapshot(inquiry, *member);
  return {};
}

}  // namespace orrery::explain
