#include "analysis/diagnose/rebuild_source.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "analysis/diagnose/member_list.h"
#include "analysis/diagnose/start_check.h"
#include "base/text.h"
#include "datadir/paths.h"

namespace orrery::diagnose {
namespace {

// etcd starts from an older snapshot if the ones that are newer than the store are moved aside.
std::optional<RebuildSource> replay_onto_store(DirectoryScan one) {
  RebuildSource out{.replays_log = true};
  const auto is_in_the_way = [&](const SnapScan& snap) {
    return snap.is_foreign || snap.index > one.store.applied;
  };
  for (const SnapScan& snap : one.snaps) {
    if (is_in_the_way(snap)) out.in_the_way.push_back(text("{}/{}", datadir::kSnapDir, snap.name));
  }
  std::erase_if(one.snaps, is_in_the_way);
  if (has_short_log(one) || check_start(one).fails()) return std::nullopt;
  return out;
}

// Without a store and snapshots, etcd replays the log from its first entry.
std::optional<RebuildSource> replay_from_first_entry(DirectoryScan one) {
  RebuildSource out{.replays_log = true};
  if (!one.disk.list(datadir::kSnapDir).empty()) out.in_the_way.emplace_back(datadir::kSnapDir);
  one.store = {.is_absent = true};
  one.snaps.clear();
  if (began_with_restore(one.log) || check_start(one).fails()) return std::nullopt;
  return out;
}

std::optional<RebuildSource> source_in(const DirectoryScan& one, bool trusts_store, bool is_alone,
                                       bool is_learner) {
  const StoreScan& store = one.store;
  const bool has_store =
      trusts_store && store.is_readable && store.danger.empty() && store.applied != Index(0);
  // --force-new-cluster discards the entries that are not known to be committed. A single member commits them all.
  const Index reach = is_alone ? one.log.last : std::min(one.log.commit, one.log.last);
  // A log that ends among the bootstrap entries has no data, and may lack the member itself.
  const bool has_log = !one.log.segments.empty() && one.log.last_term > Term(1);
  std::optional<RebuildSource> out;
  // --force-new-cluster would leave a learner without any voter.
  if (has_log && !is_learner && (!has_store || reach > store.applied)) {
    if (has_store) out = replay_onto_store(one);
    if (!out) out = replay_from_first_entry(one);
  }
  if (out) out->reach = reach;
  if (!out && has_store) out = RebuildSource{.reach = store.applied};
  return out;
}

}  // namespace

std::optional<RebuildSource> rebuild_source(std::span<const DirectoryScan> members,
                                            const Which& which,
                                            const std::vector<Suspect>& suspects) {
  const bool is_alone = which.size() == 1 && voter_count(members, which) == 1;
  std::optional<RebuildSource> out;
  // Of equal sources, an intact member is the safest, and restoring a store takes the fewest steps.
  const auto rank = [&](const RebuildSource& one) {
    const bool is_intact =
        std::ranges::find(suspects, one.member, &Suspect::member) == suspects.end();
    return std::tuple(one.reach, is_intact, !one.replays_log);
  };
  for (const std::size_t member : which) {
    const bool trusts_store = std::ranges::none_of(suspects, [&](const Suspect& one) {
      return one.member == member && one.has_divergent_store;
    });
    const bool is_learner = member_info(members, members[member].identity.node).is_learner;
    auto next = source_in(members[member], trusts_store, is_alone, is_learner);
    if (!next) continue;
    next->member = member;
    if (!out || rank(*next) > rank(*out)) out = std::move(next);
  }
  return out;
}

}  // namespace orrery::diagnose
