#include "real_etcd/diagnose/start_check.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "server/startup/stop_reason.h"

namespace orrery::diagnose {
namespace {

struct KnownPanic {
  std::string_view words;  // of the simulated server
  StartObstacle obstacle = StartObstacle::Other;
  std::string_view error;  // of etcd
};

constexpr std::string_view kCannotReadWal = "failed to read WAL, cannot be repaired";
constexpr std::string_view kStaleBackend = "failed to recover v3 backend from snapshot";

constexpr auto kKnownPanics = std::to_array<KnownPanic>({
    {"failed NewURLs", StartObstacle::Other, "failed NewURLs"},
    {"removed all voters", StartObstacle::Other, "removed all voters"},
    {"open db: ", StartObstacle::DamagedStore, ""},
    {kStaleBackend, StartObstacle::StaleStore, kStaleBackend},
    {"crc mismatch", StartObstacle::DamagedLog, "crc mismatch"},
    {"the file ends after", StartObstacle::DamagedLog, "unexpected EOF"},
    {"goes past the end of the file", StartObstacle::DamagedLog, "unexpected EOF"},
    {"wal: file not found", StartObstacle::LogGap, "failed to open WAL"},
    {"wal: slice bounds out of range", StartObstacle::LogGap, kCannotReadWal},
    {"wal: conflicting metadata", StartObstacle::Other, kCannotReadWal},
    {"wal: snapshot mismatch", StartObstacle::Other, kCannotReadWal},
    {"wal: snapshot not found", StartObstacle::NoMetadata, "cannot use none as id"},
    {"state.commit", StartObstacle::LogGap, "is out of range"},
});

bool may_etcd_continue(const DirectoryScan& one, StartObstacle obstacle,
                       server::StopReason reason) {
  // bbolt reads only the pages that it needs, and etcd overlooks a missing snapshot record in a WAL with metadata.
  if (obstacle == StartObstacle::DamagedStore) return one.store.may_open;
  if (obstacle == StartObstacle::NoMetadata) return !one.log.members.empty();
  // Before 3.6, etcd does not read the backend's member records.
  if (reason == server::StopReason::UnreadableMemberRecord) return one.store.version < "3.6";
  // A release that is newer than Orrery may have written the store or the entry.
  return reason == server::StopReason::OlderBinary || reason == server::StopReason::UnreadableEntry;
}

}  // namespace

StartCheck interpret_panic(const DirectoryScan& one, const server::MemberPanic& panic) {
  StartCheck out{.obstacle = StartObstacle::Other, .panic = panic.text};
  const auto known = std::ranges::find_if(
      kKnownPanics, [&](const KnownPanic& row) { return panic.text.contains(row.words); });
  if (known != kKnownPanics.end()) {
    out.obstacle = known->obstacle;
    out.error = known->error;
  }
  const StoreScan& store = one.store;
  if (may_etcd_continue(one, out.obstacle, panic.reason)) {
    out.obstacle = StartObstacle::Unchecked;
  } else if (store.is_absent && out.obstacle == StartObstacle::DamagedStore) {
    out.obstacle = StartObstacle::StaleStore;
    out.error = "of the backend is missing";
  }
  // etcd opens the store before the log, so it may stop with another message.
  if (!store.is_readable && !store.is_absent) out.error.clear();
  return out;
}

// A leader's first term is 2, so only `snapshot restore` takes a snapshot in term 1.
bool began_with_restore(const LogScan& log) {
  return std::ranges::any_of(log.snapshots,
                             [](const walpb::Snapshot& one) { return one.term == Term(1); });
}

}  // namespace orrery::diagnose
