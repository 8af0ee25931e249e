#include "real_etcd/diagnose/store_repair.h"

#include <algorithm>
#include <utility>

#include "datadir/paths.h"
#include "real_etcd/diagnose/rebuild_source.h"
#include "real_etcd/diagnose/start_check.h"

namespace orrery::diagnose {
namespace {

// A log that lacks a committed entry may come from a backup, and its member would then have forgotten its votes.
bool has_intact_log(const DirectoryScan& one, Index newest_commit) {
  const LogScan& log = one.log;
  return one.stranger.empty() && !log.segments.empty() && !log.is_damaged && !log.is_cut &&
         log.last >= newest_commit;
}

std::optional<std::size_t> donor_among(std::span<const DirectoryScan> members, Which intact) {
  std::erase_if(intact, [&](std::size_t member) { return !members[member].store.is_readable; });
  if (intact.empty()) return std::nullopt;
  return std::ranges::max(intact, {}, [&](std::size_t i) { return members[i].store.applied; });
}

}  // namespace

std::vector<StoreRepair> store_repairs(std::span<const DirectoryScan> members, const Which& faulty,
                                       const Which& intact) {
  Index newest_commit;
  for (const Which* some : {&faulty, &intact}) {
    for (const std::size_t member : *some)
      newest_commit = std::max(newest_commit, committed(members[member]));
  }
  const std::optional<std::size_t> donor = donor_among(members, intact);
  std::vector<StoreRepair> out;
  for (const std::size_t member : faulty) {
    const DirectoryScan& one = members[member];
    if (!has_intact_log(one, newest_commit)) continue;
    StoreRepair repair{.member = member};
    if (one.log.first == Index(1) && !began_with_restore(one.log)) {
      if (!one.disk.list(datadir::kSnapDir).empty())
        repair.in_the_way.emplace_back(datadir::kSnapDir);
    } else if (donor) {
      repair.donor = donor;
      repair.in_the_way = snapshots_in_the_way(one, members[*donor].store.applied);
      if (one.disk.exists(datadir::kDbPath)) repair.in_the_way.emplace_back(datadir::kDbPath);
    } else {
      continue;
    }
    out.push_back(std::move(repair));
  }
  return out;
}

}  // namespace orrery::diagnose
