#include "datadir/force_new_cluster.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "base/switches/bugs.h"
#include "base/text.h"
#include "datadir/member_identity.h"
#include "datadir/paths.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "wal/snap.h"
#include "wal/wal.h"

namespace orrery::datadir {
namespace {

Result<void> follow_change(std::set<NodeId>& members, const raftpb::Entry& entry) {
  const auto change = raftpb::decode<raftpb::ConfChange>(entry.data);
  if (!change) return fail(change.error());
  if (change->type == raftpb::ConfChangeType::RemoveNode) {
    members.erase(change->node_id);
  } else {
    members.insert(change->node_id);
  }
  return {};
}

Result<void> write_durably(wal::Wal& log, disk::Disk& disk,
                           const std::vector<raftpb::Entry>& entries,
                           const raftpb::HardState& state) {
  const auto next = log.write(disk, entries, state);
  if (!next) return fail(next.error());
  if (*next != wal::Next::Cut) return log.sync(disk);
  for (auto phase = wal::CutPhase::CloseTail; phase != wal::CutPhase::Done;) {
    const auto done = log.cut(disk, phase);
    if (!done) return fail(done.error());
    phase = *done;
  }
  return {};
}

raftpb::Entry entry_of(raftpb::ConfChange change, Term term, Index index) {
  change.id = index.value();
  return {.type = raftpb::EntryType::ConfChange,
          .term = term,
          .index = index,
          .data = Blob(raftpb::encode(change))};
}

// Whatever the store has applied was committed, even if the log does not say so yet, and it is not applied twice. If
// the WAL has lost such entries, the removals would get their indexes, and the member would skip them.
// differs: if the backend is ahead of the WAL's end, --force-new-cluster fails in Orrery and leaves the files alone.
//          Before 3.5.36, 3.6.17 and 3.7.4, etcd first appends its removals beyond a gap, and then panics.
Result<Index> commit_index_of(const wal::Opened& log, Index applied,
                              const ForceNewClusterBugs& bugs) {
  const Index commit = log.hard_state.commit;
  /// Bug #20055: the log is cut at `commit`, even if `applied` is beyond it.
  if (bugs.has_bug(Bug::ForceNewClusterIgnoresApplied)) return commit;
  const Index last = log.entries.empty() ? commit : log.entries.back().index;
  if (applied <= last || !bugs.checks_log) return std::max(commit, std::min(applied, last));
  return fail(Errc::Corrupt, text("adjusted commit index {} exceeds the last WAL entry index {}",
                                  applied.value(), last.value()));
}

}  // namespace

Result<Index> force_new_cluster(disk::Disk& disk, Index applied, ForceNewClusterBugs bugs) {
  const auto identity = read_identity(disk);
  if (!identity) return fail(identity.error());
  const auto known = wal::valid_snapshots(disk, kWalDir);
  if (!known) return fail(known.error());
  const auto snapshot = wal::load_newest_snap(disk, kSnapDir, *known).snapshot;
  walpb::Snapshot at;
  std::set<NodeId> members;
  if (snapshot) {
    at.index = snapshot->index;
    at.term = snapshot->term;
    members.insert(snapshot->conf_state.voters.begin(), snapshot->conf_state.voters.end());
    const std::vector<NodeId>& learners = snapshot->conf_state.learners;
    /// Bug #20893: learners are not removed here, and so stay in the new cluster. That matters unless `learners.size()`
    /// is 0.
    if (!bugs.has_bug(Bug::ForceNewClusterKeepsLearners))
      members.insert(learners.begin(), learners.end());
  }
  auto opened = wal::open_repairing(disk, kWalDir, at);
  if (!opened) return fail(opened.error());
  const auto commit = commit_index_of(*opened, applied, bugs);
  if (!commit) return commit;
  raftpb::HardState state = opened->hard_state;
  state.commit = *commit;
  for (const raftpb::Entry& entry : opened->entries) {
    if (entry.index > state.commit || entry.type != raftpb::EntryType::ConfChange) continue;
    if (const auto followed = follow_change(members, entry); !followed)
      return fail(followed.error());
  }
  std::vector<raftpb::Entry> entries;
  const auto append = [&](raftpb::ConfChange change) {
    state.commit = Index(state.commit.value() + 1);
    entries.push_back(entry_of(std::move(change), state.term, state.commit));
  };
  // The member adds itself first, because Raft panics if no voter is left.
  if (!members.contains(identity->node)) {
    const MemberInfo self{.id = identity->node,
                          .name = {},
                          .peer_urls = {"http://localhost:2380"},
                          .client_urls = {}};
    append({.type = raftpb::ConfChangeType::AddNode,
            .node_id = identity->node,
            .context = Blob(to_json(self))});
  }
  for (const NodeId id : members) {
    if (id == identity->node) continue;
    append({.type = raftpb::ConfChangeType::RemoveNode, .node_id = id, .context = {}});
  }
  if (entries.empty()) return state.commit;
  const auto written = write_durably(opened->wal, disk, entries, state);
  if (!written) return fail(written.error());
  return state.commit;
}

}  // namespace orrery::datadir
