#include "gui/scene/queries/member_status.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/digest.h"
#include "base/text.h"
#include "datadir/paths.h"
#include "gui/scene/base/memo.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "server/member.h"
#include "sim/invariants/member_invariants.h"
#include "sim/world_lookups.h"
#include "wal/wal.h"

namespace orrery::scene {
namespace {

// Between two entries, and not replaying entries that the store already contains.
bool is_between_entries(const server::VolatileState& memory) {
  return memory.apply.jobs.empty() && memory.consistent <= memory.applied;
}

std::pair<std::int64_t, std::uint64_t> store_revisions(const server::VolatileState& memory) {
  return {memory.store.current_revision(), memory.auth.revision()};
}

// Counts the members at any applied index.
bool is_auth_revision_of_majority(const sim::World& world, std::uint64_t auth_revision) {
  std::uint32_t count = 0;
  for (const server::VolatileState* memory : sim::all_running(world)) {
    if (memory->auth.revision() == auth_revision) ++count;
  }
  return 2 * count > world.member_count();
}

}  // namespace

bool is_link_cut(const sim::World& world, std::uint32_t from, std::uint32_t to) {
  return world.network().is_cut(server::member_address(from), server::member_address(to));
}

bool is_partitioned(const sim::World& world, std::uint32_t no) {
  if (world.network().cuts().empty() || invariants::was_removed(world.member(no))) return false;
  std::uint32_t voters = 0;
  std::uint32_t reached = 0;
  for (std::uint32_t other = 1; other <= world.member_count(); ++other) {
    if (is_learner(world, other) || invariants::was_removed(world.member(other))) continue;
    ++voters;
    if (!is_link_cut(world, no, other) && !is_link_cut(world, other, no)) ++reached;
  }
  return 2 * reached <= voters;
}

bool is_learner(const sim::World& world, std::uint32_t no) {
  const server::VolatileState* speaker = sim::find_running(world, sim::leader_number(world));
  if (speaker == nullptr) speaker = sim::find_furthest(world);
  if (speaker == nullptr) return false;
  return std::ranges::any_of(speaker->raft.cluster().learners,
                             [&](NodeId id) { return id == world.member(no).id(); });
}

std::size_t live_watcher_count(const server::VolatileState* memory) {
  if (memory == nullptr) return 0;
  const std::size_t grouped = memory->watches.synced().size() + memory->watches.unsynced().size();
  if (grouped == memory->watches.watchers().size()) return grouped;
  std::size_t live = 0;
  for (const auto& [watcher_key, watcher] : memory->watches.watchers()) {
    if (watcher.place != watch::Place::Compacted) ++live;
  }
  return live;
}

std::uint32_t waiting_reader(const server::VolatileState* memory) {
  if (memory == nullptr || memory->read.round.empty() || memory->read.error) return 0;
  const server::HandlerLane* reader = memory->handlers.find(memory->read.round.front());
  return reader == nullptr || reader->is_own() ? 0 : reader->client.no;
}

std::vector<std::uint32_t> members_with_watchers(const sim::World& world) {
  std::vector<std::uint32_t> out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::VolatileState* memory = sim::find_running(world, no);
    if (memory != nullptr && !memory->watches.watchers().empty()) out.push_back(no);
  }
  return out;
}

std::string divergence_of(const sim::World& world, std::uint32_t no) {
  const server::VolatileState* own = sim::find_running(world, no);
  if (own == nullptr || !is_between_entries(*own)) return {};
  std::map<std::pair<std::int64_t, std::uint64_t>, int> votes;
  for (const server::VolatileState* memory : sim::all_running(world)) {
    if (memory->applied == own->applied && is_between_entries(*memory))
      ++votes[store_revisions(*memory)];
  }
  const auto [revision, auth_revision] = store_revisions(*own);
  const int agreeing = votes.extract(store_revisions(*own)).mapped();
  const auto most_common =
      std::ranges::max_element(votes, {}, [](const auto& one) { return one.second; });
  if (most_common == votes.end() || most_common->second < agreeing) return {};
  // A different auth revision is named first, because it is the cause (etcd #11651).
  if (auth_revision != most_common->first.second) {
    const bool is_tie = most_common->second == agreeing;
    if (is_tie && is_auth_revision_of_majority(world, auth_revision)) return {};
    return text("auth revision {}, not {}", auth_revision, most_common->first.second);
  }
  return text("revision {}, not {}", revision, most_common->first.first);
}

MemberLog::MemberLog(const server::Member& member) {
  if (member.up()) {
    memory_ = &member.running();
    return;
  }
  // Decoding a long WAL takes longer than a frame, and a crashed member's disk does not change.
  static Memo<OnDisk, 9> memo;
  disk_ = memo.get(digest_of(member.disk()), [&] { return read(member.disk()); });
}

MemberLog::OnDisk MemberLog::read(disk::Disk disk) {
  const auto snapshots = wal::valid_snapshots(disk, datadir::kWalDir);
  if (!snapshots || snapshots->empty()) return {};
  // A follower can record its own, older snapshot after one that the leader sent.
  const walpb::Snapshot newest = std::ranges::max(*snapshots, {}, &walpb::Snapshot::index);
  auto opened = wal::open_repairing(disk, datadir::kWalDir, newest);
  if (!opened) return {};
  const std::uint64_t snapshot = newest.index.value();
  return {.is_readable = true,
          .snapshot = snapshot,
          .committed = std::max(snapshot, opened->hard_state.commit.value()),
          .entries = std::move(opened->entries)};
}

std::uint64_t MemberLog::first() const {
  return memory_ != nullptr ? memory_->raft.log().first_index().value() : disk_->snapshot + 1;
}

std::uint64_t MemberLog::last() const {
  return memory_ != nullptr ? memory_->raft.log().last_index().value()
                            : disk_->snapshot + disk_->entries.size();
}

std::uint64_t MemberLog::committed() const {
  return memory_ != nullptr ? memory_->raft.log().committed().value() : disk_->committed;
}

std::uint64_t MemberLog::snapshot() const {
  return memory_ != nullptr ? memory_->snapshot_index.value() : disk_->snapshot;
}

const raftpb::Entry* MemberLog::at(std::uint64_t index) const {
  if (memory_ != nullptr) return entry_at(memory_, index);
  return index < first() || index > last() ? nullptr : &disk_->entries[index - first()];
}

}  // namespace orrery::scene
