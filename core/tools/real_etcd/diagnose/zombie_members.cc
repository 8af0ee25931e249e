#include "real_etcd/diagnose/zombie_members.h"

#include <algorithm>
#include <set>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "datadir/paths.h"
#include "proto/codec.h"
#include "wal/snap.h"

namespace orrery::diagnose {
namespace {

// The newest snapshot from which the log continues without a gap, or an empty one.
raftpb::Snapshot snapshot_before_log(const DirectoryScan& one) {
  for (const std::string& name : wal::snaps_newest_first(one.disk, datadir::kSnapDir)) {
    const auto snapshot = wal::read_snap(one.disk, datadir::kSnapDir, name);
    if (snapshot && snapshot->index <= one.log.last) return *snapshot;
  }
  return {};
}

// Only these entries need to be decoded, and most logs have few.
std::vector<raftpb::Entry> conf_changes_from(const DirectoryScan& one, Index from) {
  std::vector<Index> found;
  for (Index at = std::max(from, one.log.first); !one.log.entries.empty() && at <= one.log.last;
       ++at) {
    if (one.log.mark(at).type != raftpb::EntryType::Normal) found.push_back(at);
  }
  if (found.empty()) return {};
  auto out = entries_between(one.disk, found.front(), found.back());
  std::erase_if(out, [](const auto& entry) { return entry.type == raftpb::EntryType::Normal; });
  return out;
}

}  // namespace

std::vector<NodeId> zombies_of(const DirectoryScan& one) {
  if (one.store.members.empty() || one.log.last == Index(0) || one.log.is_damaged) return {};
  const raftpb::Snapshot snapshot = snapshot_before_log(one);
  const Index from = std::min(snapshot.index, one.store.applied) + 1;
  const Index first = one.log.entries.empty() ? one.log.last + 1 : one.log.first;
  if (first > from || one.log.last < one.store.applied) return {};
  const raftpb::ConfState& conf = snapshot.conf_state;
  std::set<NodeId> living;
  for (const auto* ids : {&conf.voters, &conf.learners, &conf.voters_outgoing}) {
    living.insert(ids->begin(), ids->end());
  }
  for (const raftpb::Entry& entry : conf_changes_from(one, from)) {
    const auto change = raftpb::decode<raftpb::ConfChange>(entry.data);
    if (entry.type != raftpb::EntryType::ConfChange || !change) return {};
    // The store has yet to apply a later removal. etcd may also have rejected one, and then it records no removal.
    const bool is_gone =
        change->type == raftpb::ConfChangeType::RemoveNode && entry.index <= one.store.applied;
    if (is_gone && is_among(one.store.removed, change->node_id)) {
      living.erase(change->node_id);
    } else {
      living.insert(change->node_id);
    }
  }
  std::vector<NodeId> out = one.store.members;
  std::erase_if(out, [&](NodeId id) { return living.contains(id); });
  return out;
}

std::string zombie_text(const DirectoryScan& one, NodeId zombie) {
  std::string id = text("{:x}", zombie.value());
  const auto row = backend::find_row(one.store.file, backend::Bucket::Members, id);
  const auto info = datadir::parse_member(row ? Bytes(*row) : Bytes());
  if (!info) return id;
  return text("{} ({} at {})", id, excerpt(info->name), excerpt(joined(info->peer_urls, ",")));
}

Advice zombie_advice(std::span<const DirectoryScan> members, const std::vector<NodeId>& zombies) {
  Advice out = keep_copies_of(members);
  out.what =
      "Before you upgrade to 3.6, run every member on the latest 3.5 release, which deletes such "
      "records when the member starts, and open the directories again to check. If the cluster "
      "already runs 3.6 or later and lists these members, remove them.";
  out.commands.emplace_back("# only on 3.6 or later:");
  for (const NodeId zombie : zombies) {
    out.commands.push_back(text("etcdctl --endpoints=ENDPOINT member remove {:x}", zombie.value()));
  }
  out.rests_on =
      "these IDs are in the store's `members` bucket, but not in the Raft configuration rebuilt "
      "from the snapshot and the log.";
  out.caveat =
      "a member with one of these IDs is running: then the store and the log were "
      "copied at different times.";
  return out;
}

}  // namespace orrery::diagnose
