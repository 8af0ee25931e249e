#include "real_etcd/diagnose/member_list.h"

#include <algorithm>
#include <utility>

#include "base/containers/counting.h"
#include "datadir/paths.h"
#include "datadir/v2_store.h"
#include "proto/codec.h"
#include "server/startup/start_checks.h"
#include "wal/snap.h"

namespace orrery::diagnose {
namespace {

void fill_in(datadir::MemberInfo& info, const MemberList& from) {
  const auto known = std::ranges::find(from, info.id, &datadir::MemberInfo::id);
  if (known == from.end()) return;
  if (info.peer_urls.empty()) {
    info.peer_urls = known->peer_urls;
    info.is_learner = known->is_learner;
  }
  if (info.name.empty()) info.name = known->name;
  if (info.client_urls.empty()) info.client_urls = known->client_urls;
}

Which sort_by_progress(std::span<const DirectoryScan> all, Which which) {
  std::ranges::stable_sort(which, std::greater(), [&](std::size_t i) { return last_held(all[i]); });
  return which;
}

// Returns every version of every member that the snapshots and the log have, the oldest first.
MemberList member_history(const DirectoryScan& one) {
  MemberList out;
  for (const SnapScan& snap : one.snaps) {
    const auto read = wal::read_snap(one.disk, datadir::kSnapDir, snap.name);
    if (!read) continue;
    const MemberList list = datadir::read_v2_members(read->data).value_or(MemberList());
    out.insert(out.begin(), list.begin(), list.end());
  }
  for (const raftpb::Entry& entry : entries_between(one.disk, one.log.first, one.log.last)) {
    if (entry.type != raftpb::EntryType::ConfChange) continue;
    const auto change = raftpb::decode<raftpb::ConfChange>(entry.data);
    if (!change) continue;
    if (auto info = datadir::parse_member(change->context)) out.push_back(std::move(*info));
  }
  return out;
}

}  // namespace

MemberList members_without_log(const DirectoryScan& one) {
  MemberList out;
  if (one.store.is_readable) {
    auto at = backend::TreeCursor::seek(one.store.file, backend::Bucket::Members);
    for (; at.valid(); at.next()) {
      if (auto info = datadir::parse_member(at.value())) out.push_back(std::move(*info));
    }
  }
  for (const SnapScan& snap : one.snaps) {
    if (!out.empty()) break;
    const auto read = wal::read_snap(one.disk, datadir::kSnapDir, snap.name);
    if (read) out = datadir::read_v2_members(read->data).value_or(MemberList());
  }
  return out;
}

MemberList member_list(std::span<const DirectoryScan> all, const Which& which) {
  for (const std::size_t member : sort_by_progress(all, which)) {
    MemberList out = all[member].identity.members;
    for (datadir::MemberInfo& info : out) fill_in(info, {member_info(all, info.id)});
    if (!out.empty()) return out;
  }
  return {};
}

datadir::MemberInfo member_info(std::span<const DirectoryScan> all, NodeId id) {
  datadir::MemberInfo out;
  out.id = id;
  for (const std::size_t member : sort_by_progress(all, everyone(all))) {
    fill_in(out, all[member].identity.members);
    fill_in(out, all[member].former);
    if (out.client_urls.empty()) fill_in(out, members_without_log(all[member]));
  }
  return out;
}

bool has_invalid_peer_url(const datadir::MemberInfo& info) {
  return !info.peer_urls.empty() && !server::can_dial(info.peer_urls);
}

std::vector<std::string> last_valid_peer_urls(std::span<const DirectoryScan> all, NodeId id) {
  std::vector<std::string> out;
  for (const std::size_t member : sort_by_progress(all, everyone(all))) {
    for (const datadir::MemberInfo& info : member_history(all[member])) {
      if (info.id == id && server::can_dial(info.peer_urls)) out = info.peer_urls;
    }
    if (!out.empty()) break;
  }
  return out;
}

std::size_t voter_count(std::span<const DirectoryScan> all, const Which& which) {
  const MemberList list = member_list(all, which);
  return static_cast<std::size_t>(
      std::ranges::count(list, false, &datadir::MemberInfo::is_learner));
}

std::size_t voters_among(std::span<const DirectoryScan> all, const Which& which,
                         const MemberList& list) {
  return static_cast<std::size_t>(std::ranges::count_if(which, [&](std::size_t member) {
    const auto info = std::ranges::find(list, all[member].identity.node, &datadir::MemberInfo::id);
    return info == list.end() || !info->is_learner;
  }));
}

MemberList unstarted_voters(std::span<const DirectoryScan> all, MemberList list) {
  std::erase_if(list, [&](const datadir::MemberInfo& info) {
    return info.is_learner || !info.name.empty() ||
           std::ranges::any_of(
               all, [&](const DirectoryScan& one) { return one.identity.node == info.id; });
  });
  return list;
}

bool needs_unstarted_voters(std::span<const DirectoryScan> all, const Which& which) {
  const std::size_t unstarted = unstarted_voters(all, member_list(all, which)).size();
  return unstarted > 0 && 2 * unstarted >= voter_count(all, which);
}

bool has_removed(const DirectoryScan& by, NodeId member) {
  return is_among(by.store.removed, member) ||
         std::ranges::any_of(by.log.removals, [&](const MemberRemoval& one) {
           return one.member == member && one.entry <= committed(by);
         });
}

bool has_forced_out(const DirectoryScan& by, NodeId member) {
  return std::ranges::any_of(by.log.removals, [&](const MemberRemoval& one) {
    return one.member == member && one.is_forced;
  });
}

Which everyone(std::span<const DirectoryScan> all) {
  Which out = counting(all.size());
  return out;
}

Which without(Which which, const Which& left_out) {
  std::erase_if(which, [&](std::size_t member) { return is_among(left_out, member); });
  return which;
}

}  // namespace orrery::diagnose
