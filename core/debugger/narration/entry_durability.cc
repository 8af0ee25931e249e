#include "narration/entry_durability.h"

#include <algorithm>

#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"

namespace orrery::narration {
namespace {

using RaftPhase = server::RaftLane::Phase;
using server::VolatileState;

constexpr std::uint64_t kMaxEntriesSearched = 64;  // bounds the search when a long log is lost

// Returns the entries of the current Ready between their fsync and their arrival in Raft's storage.
const std::vector<raftpb::Entry>* synced_entries(const VolatileState& memory) {
  const server::RaftLane& lane = memory.raft_lane;
  const bool cut_synced = lane.phase == RaftPhase::WalCut && lane.cut > wal::CutPhase::SyncTail;
  const bool saved = lane.phase == RaftPhase::SyncState || lane.phase == RaftPhase::StoreSnap ||
                     lane.phase == RaftPhase::Release || lane.phase == RaftPhase::Append;
  return (cut_synced || saved) && !lane.ready->entries.empty() ? &lane.ready->entries : nullptr;
}

bool holds(const std::vector<raftpb::Entry>& entries, raft::EntryId target) {
  return std::ranges::any_of(entries, [&](const raftpb::Entry& entry) {
    return entry.index == target.index && entry.term == target.term;
  });
}

bool carries_entry(const std::vector<raftpb::Message>& messages, raft::EntryId target) {
  return std::ranges::any_of(messages, [&](const raftpb::Message& message) {
    return message.type == raftpb::MessageType::App && holds(message.entries, target);
  });
}

// Whether the entry may be in the member's log or outgoing messages. A compacted index counts as a possible match.
bool may_have(const VolatileState& memory, raft::EntryId target) {
  const raft::Log& log = memory.raft.log();
  if (target.index < log.first_index() || log.has(target)) return true;
  return carries_entry(memory.raft.state().messages, target) ||
         carries_entry(memory.raft_lane.ready->messages, target);
}

bool is_on_its_way(const sim::World& world, raft::EntryId target) {
  for (const auto& [id, channel] : world.network().channels()) {
    if (id.channel != server::Channel::Append) continue;
    for (const sim::InFlight& in_flight : channel.queue) {
      const auto* message = get_if<raftpb::Message>(&in_flight.payload);
      if (message != nullptr && holds(message->entries, target)) return true;
    }
  }
  return false;
}

bool may_exist(const StepScene& scene, raft::EntryId target) {
  const sim::World& world = scene.after;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    // The caller already knows that the member that has just crashed lost the entry.
    if (!member.up() && no != scene.member) return true;
    if (member.up() && may_have(member.running(), target)) return true;
  }
  return is_on_its_way(world, target);
}

// Returns the entries that the step removed from its member's log.
std::optional<EntrySpan> lost_by_member(const StepScene& scene) {
  if (const raftpb::Message* append = scene.arrived(raftpb::MessageType::App)) {
    return taken_from(scene, *append).thrown_away;
  }
  const auto* crash = get_if<sim::Crash>(&scene.action);
  const bool loses_all =
      crash != nullptr && holds_alternative<disk::KeepNone>(crash->survivors.writes);
  if (!loses_all || scene.was == nullptr) return std::nullopt;
  // Entries covered by a newly received snapshot are not in the log.
  const raft::Log& log = scene.was->raft.log();
  const EntrySpan out{std::max(end_on_disk(*scene.was) + 1, log.first_index()), log.last_index()};
  return out.first <= out.last ? std::optional(out) : std::nullopt;
}

}  // namespace

bool has_synced(const StepScene& scene) {
  if (!scene.runs_on(server::LaneKind::Raft)) return false;
  if (scene.after.member(scene.member).faults().sleeping.contains(*scene.lane)) return false;
  const server::RaftLane& lane = scene.was->raft_lane;
  return lane.phase == RaftPhase::WalSync ||
         (lane.phase == RaftPhase::WalCut && lane.cut == wal::CutPhase::SyncTail);
}

// Beyond this index, the disk may still hold entries from an earlier leader.
Index end_on_disk(const VolatileState& memory) {
  const raft::Log& log = memory.raft.log();
  const auto* entries = synced_entries(memory);
  const Index stored =
      entries == nullptr ? memory.raft.storage().last_index() : entries->back().index;
  Index out = std::min(stored, log.last_index());
  while (out >= log.first_index() && !is_on_disk(memory, {log.term_or_zero(out), out})) --out;
  return out;
}

bool is_on_disk(const VolatileState& memory, raft::EntryId entry) {
  const auto* entries = synced_entries(memory);
  if (entries != nullptr && entry.index >= entries->front().index) return holds(*entries, entry);
  const raft::Storage& storage = memory.raft.storage();
  return entry.index < storage.first_index() || storage.known_term(entry.index) == entry.term;
}

std::size_t disks_with(const sim::World& world, const VolatileState& leader, raft::EntryId entry) {
  const raft::ProgressMap& progress = *leader.raft.progress();
  std::size_t out = 0;
  for (const NodeId id : leader.raft.cluster().voters.ids()) {
    const VolatileState* memory = sim::find_running(world, world.number_of(id));
    const raft::Progress* known = progress.find(id);
    const bool has = memory != nullptr ? is_on_disk(*memory, entry)
                                       : known != nullptr && known->match >= entry.index;
    out += has ? 1U : 0U;
  }
  return out;
}

std::size_t confirmed_disks(const sim::World& world, const VolatileState& leader,
                            raft::EntryId entry) {
  const auto known = std::ranges::count_if(leader.raft.cluster().voters.ids(), [&](NodeId id) {
    const raft::Progress* progress = leader.raft.progress()->find(id);
    return progress != nullptr && progress->match >= entry.index;
  });
  return std::min(static_cast<std::size_t>(known), disks_with(world, leader, entry));
}

AppendedEntries taken_from(const StepScene& scene, const raftpb::Message& append) {
  const raft::Log& was = scene.was->raft.log();
  const raft::Log& is = scene.is->raft.log();
  const auto fresh = std::ranges::find_if(append.entries, [&](const raftpb::Entry& entry) {
    return !was.has({entry.term, entry.index});
  });
  if (fresh == append.entries.end()) return {};
  const raftpb::Entry& last = append.entries.back();
  if (!is.has({last.term, last.index}) || fresh->index < was.first_index()) return {};
  AppendedEntries out{.added = EntrySpan{fresh->index, last.index}, .thrown_away = {}};
  if (was.last_index() >= fresh->index) out.thrown_away = EntrySpan{fresh->index, was.last_index()};
  return out;
}

std::optional<EntrySpan> gone_for_good(const StepScene& scene) {
  const auto lost = lost_by_member(scene);
  if (!lost || lost->last - lost->first >= kMaxEntriesSearched) return std::nullopt;
  const raft::Log& log = scene.was->raft.log();
  std::optional<EntrySpan> out;
  for (Index at = lost->first; at <= lost->last; ++at) {
    const raftpb::Entry& entry = log.at(at);
    if (!is_client_request(entry) || may_exist(scene, {entry.term, at})) continue;
    if (!out) out = EntrySpan{at, at};
    out->last = at;
  }
  return out;
}

bool promises_are_known(const sim::World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    if (member.installs() != 0 || !member.plan().bugs.empty()) return false;
  }
  return world.ever_omitted_rules().empty();
}

}  // namespace orrery::narration
