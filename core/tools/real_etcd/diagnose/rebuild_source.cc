#include "real_etcd/diagnose/rebuild_source.h"

#include <algorithm>
#include <functional>
#include <tuple>
#include <utility>

#include "base/text.h"
#include "datadir/paths.h"
#include "real_etcd/diagnose/member_list.h"
#include "real_etcd/diagnose/trial_start.h"

namespace orrery::diagnose {
namespace {

// Adds the ways to rebuild from one directory, the simplest first.
void add_sources(std::span<const DirectoryScan> members, std::size_t member, bool trusts_store,
                 bool is_alone, std::vector<RebuildSource>& out) {
  const DirectoryScan& one = members[member];
  const StoreScan& store = one.store;
  const bool has_store =
      trusts_store && store.is_readable && store.danger.empty() && store.applied != Index(0);
  if (has_store) out.push_back({.member = member, .reach = store.applied});
  // A log that ends among the bootstrap entries has no data, and may lack the member itself.
  if (one.log.segments.empty() || one.log.last_term <= Term(1)) return;
  // --force-new-cluster would leave a learner without any voter.
  if (member_info(members, one.identity.node).is_learner) return;
  // --force-new-cluster discards the entries that are not known to be committed. A single member commits them all.
  RebuildSource log{.member = member,
                    .reach = is_alone ? one.log.last : std::min(one.log.commit, one.log.last),
                    .replays_log = true};
  if (has_store && log.reach >= store.applied) {
    log.in_the_way = snapshots_in_the_way(one, store.applied);
    out.push_back(log);
  }
  if (began_with_restore(one.log)) return;
  // Without a store and snapshots, etcd replays the log from its first entry.
  log.in_the_way.clear();
  if (!one.disk.list(datadir::kSnapDir).empty()) log.in_the_way.emplace_back(datadir::kSnapDir);
  out.push_back(std::move(log));
}

bool is_single_member(std::span<const DirectoryScan> members, const Which& which) {
  return which.size() == 1 && voter_count(members, which) == 1;
}

}  // namespace

std::vector<std::string> snapshots_in_the_way(const DirectoryScan& one, Index applied) {
  std::vector<std::string> out;
  for (const SnapScan& snap : one.snaps) {
    if (!snap.is_foreign && snap.index <= applied) continue;
    out.push_back(text("{}/{}", datadir::kSnapDir, snap.name));
  }
  return out;
}

std::vector<RebuildSource> rebuild_sources(std::span<const DirectoryScan> members,
                                           const Which& which, const std::vector<Suspect>& suspects,
                                           bool has_v2_data) {
  const bool is_alone = is_single_member(members, which);
  std::vector<RebuildSource> sources;
  for (const std::size_t member : which) {
    const bool trusts_store = std::ranges::none_of(suspects, [&](const Suspect& one) {
      return one.member == member && one.has_divergent_store;
    });
    add_sources(members, member, trusts_store, is_alone, sources);
  }
  // Of sources that reach equally far, only a log keeps v2 data, an intact member is the safest, and restoring a store
  // takes the fewest steps.
  std::ranges::stable_sort(sources, std::greater(), [&](const RebuildSource& one) {
    const bool is_intact =
        std::ranges::find(suspects, one.member, &Suspect::member) == suspects.end();
    return std::tuple(one.reach, has_v2_data && one.replays_log, is_intact, !one.replays_log);
  });
  return sources;
}

bool can_start_from(std::span<const DirectoryScan> members, const RebuildSource& source,
                    const Which& which) {
  DirectoryScan one = members[source.member];
  if (!source.replays_log) return !TrialStart::try_store(one).fails();
  for (const std::string& path : source.in_the_way) move_aside(one.disk, path);
  // The members that join replay this log too, and unlike its owner they dial every peer in it.
  constexpr NodeId kJoiningMember(0x6a6f696e);  // any ID that is not in the cluster
  if (!is_single_member(members, which)) one.identity.node = kJoiningMember;
  TrialStart trial(one, members);
  trial.replay_membership(one, source.reach);
  return trial.check().obstacle == StartObstacle::None;
}

}  // namespace orrery::diagnose
