#include "analysis/diagnose/start_check.h"

#include <algorithm>
#include <optional>
#include <span>

namespace orrery::diagnose {
namespace {

constexpr const char* kCannotReadWal = "failed to read WAL, cannot be repaired";

// Returns the segments from the last one that begins at or before the snapshot, or none if one is missing.
std::span<const SegmentScan> segments_from(std::span<const SegmentScan> all, Index snapshot) {
  std::size_t begin = all.size();
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (all[i].first <= snapshot) begin = i;
  }
  // etcd does not check what follows segment 0.
  const auto is_gap = [](const SegmentScan& one, const SegmentScan& next) {
    return one.sequence != 0 && one.sequence + 1 != next.sequence;
  };
  const auto out = all.subspan(begin);
  return std::ranges::adjacent_find(out, is_gap) == out.end() ? out : out.first(0);
}

// Returns the last index of the Raft log, or nothing if an entry does not follow the ones before it.
std::optional<Index> last_index_read(std::span<const SegmentScan> segments, Index snapshot) {
  Index last = snapshot;
  for (const SegmentScan& segment : segments) {
    for (const EntryRun& run : segment.runs) {
      if (run.last <= snapshot) continue;
      if (run.first > last + 1) return std::nullopt;
      last = run.last;
    }
  }
  return last;
}

StartCheck check_log_from(const LogScan& log, Index snapshot) {
  const auto segments = segments_from(log.segments, snapshot);
  if (segments.empty()) return {StartObstacle::LogGap, "failed to open WAL"};
  const auto last = last_index_read(segments, snapshot);
  if (!last) return {StartObstacle::LogGap, kCannotReadWal};
  // etcd repairs only the last segment, and fails with another message if that is damaged too.
  if (!std::ranges::all_of(segments.first(segments.size() - 1), &SegmentScan::is_whole)) {
    return {StartObstacle::DamagedLog, "unexpected EOF"};
  }
  if (std::ranges::none_of(segments, &SegmentScan::has_metadata)) {
    return {StartObstacle::NoMetadata, "cannot use none as id"};
  }
  if (log.commit > *last) return {StartObstacle::LogGap, "is out of range"};
  return {};
}

}  // namespace

StartCheck check_start(const DirectoryScan& one) {
  const StoreScan& store = one.store;
  if (!store.is_readable && !store.is_absent && !store.may_open) {
    return {StartObstacle::DamagedStore, ""};
  }
  if (one.log.segments.empty()) return {};
  if (one.log.is_damaged) {
    const bool is_known = one.log.has_crc_mismatch && !store.may_open;
    return {StartObstacle::DamagedLog, is_known ? "crc mismatch" : ""};
  }
  const SnapScan* const snap = start_snapshot(one);
  const Index snapshot = snap == nullptr ? Index(0) : snap->index;
  if (snapshot > store.applied && !store.may_open) {
    return {StartObstacle::StaleStore, one.disk.exists(received_store_path(snapshot))
                                           ? "of the backend is missing"
                                           : "failed to recover v3 backend from snapshot"};
  }
  StartCheck out = check_log_from(one.log, snapshot);
  if (store.may_open) out.error.clear();  // it may fail earlier
  return out;
}

// A leader's first term is 2, so only `snapshot restore` takes a snapshot in term 1.
bool began_with_restore(const LogScan& log) {
  return std::ranges::any_of(log.snapshots,
                             [](const walpb::Snapshot& one) { return one.term == Term(1); });
}

}  // namespace orrery::diagnose
