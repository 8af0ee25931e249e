#include "server/simulator/crash_points.h"

#include <algorithm>
#include <array>

#include "base/text.h"

namespace orrery::server {

namespace {

using Also = CrashPlace::Also;

struct Row {
  std::string_view name;
  std::string_view lane;
  std::string_view phase;
  Also also = Also::Nothing;
};

constexpr std::array kPoints{
    Row{"raftBeforeLeaderSend", "raft", "leader-send"},
    Row{"raftBeforeSaveSnap", "raft", "save-snap"},
    Row{"raftBeforeWALSaveSnaphot", "raft", "record-snap"},
    Row{"raftBeforeWALSaveSnaphot", "snapshot", "record"},
    Row{"raftAfterSaveSnap", "raft", "wal-write", Also::WithSnapshot},
    Row{"raftBeforeSave", "raft", "wal-write"},
    Row{"raftBeforeApplySnap", "raft", "store-snap"},
    Row{"raftAfterApplySnap", "raft", "release"},
    Row{"raftAfterWALRelease", "raft", "append", Also::WithSnapshot},
    Row{"walBeforeSync", "raft", "wal-sync"},
    Row{"walAfterSync", "raft", "append"},
    Row{"raftAfterSave", "raft", "append"},
    Row{"raftBeforeFollowerSend", "raft", "append", Also::Follower},
    Row{"raftBeforeAdvance", "raft", "advance"},
    Row{"beforeApplyOneEntryNormal", "apply", "begin", Also::Normal},
    Row{"beforeApplyOneConfChange", "apply", "begin", Also::ConfChange},
    Row{"beforeWritebackBuf", "apply", "end"},
    Row{"beforeWritebackBuf", "apply", "notify", Also::NoWatcherToNotify},
    Row{"afterWritebackBuf", "apply", "applied"},
    Row{"commitBeforePreCommitHook", "commit", "hook"},
    Row{"commitBeforePreCommitHook", "commit", "idle"},
    Row{"commitAfterPreCommitHook", "commit", "write-pages"},
    Row{"beforeCommit", "commit", "write-pages"},
    Row{"compactBeforeCommitScheduledCompact", "apply", "commit: hook", Also::ForCompaction},
    Row{"compactAfterCommitScheduledCompact", "compact", "index-pass"},
    Row{"compactAfterAcquiredBatchTxLock", "compact", "batch"},
    Row{"compactBeforeCommitBatch", "compact", "commit: hook", Also::AfterBatch},
    Row{"compactAfterCommitBatch", "compact", "sleep"},
    Row{"compactBeforeSetFinishedCompact", "compact", "batch", Also::LastBatch},
    Row{"compactAfterSetFinishedCompact", "compact", "commit: hook", Also::AfterLastBatch},
    Row{"defragBeforeCopy", "handler", "defrag: copy"},
    Row{"defragBeforeRename", "handler", "defrag: rename"},
    Row{"applyBeforeOpenSnapshot", "apply", "install: rename"},
    Row{"applyAfterOpenSnapshot", "apply", "install: index"},
    Row{"beforeCheckpointInLeaseRenew", "handler", "renew"},
    Row{"beforeLookupWhenLeaseTimeToLive", "handler", "serve", Also::TimeToLive},
    Row{"beforePublishing", "node", "tick", Also::Publishes},
    Row{"beforeSyncWatchers", "sync-watchers", "choose"},
    Row{"beforeMoveVictims", "sync-victims", "take"},
    Row{"beforeSendWatchResponse", "stream-send", "response"},
    Row{"raftBeforeSaveWaitWalSync", "raft", "wal-write"},
    Row{"afterCommit", "commit", "sync-meta"},
    Row{"beforeStartDBTxn", "commit", "sync-meta"},
    Row{"afterStartDBTxn", "commit", "sync-meta"},
    Row{"afterIsMemberExist", "handler", "admit"},
    Row{"beforeServeHTTPLeaseRenew", "handler", "renew", Also::Forwarded},
    Row{"beforeLookupWhenForwardLeaseTimeToLive", "handler", "serve", Also::ForwardedTimeToLive},
    Row{"defragOpenFileError", "handler", "defrag: lock"},
    Row{"defragdbFail", "handler", "defrag: copy"},
    Row{"snapDBRenameBeforeDirSync", "snap-receive", "process"},
    Row{"snapDBDirSyncError", "snap-receive", "rename"},
    // bbolt's own failpoints
    Row{"beforeSyncDataPages", "commit", "sync-pages"},
    Row{"beforeWriteMetaError", "commit", "write-meta"},
    Row{"beforeSyncMetaPage", "commit", "sync-meta"},
};

// These follow the last fsync of a backend commit, while the batch tx lock is still held.
constexpr auto kAfterCommit =
    std::to_array<std::string_view>({"afterCommit", "beforeStartDBTxn", "afterStartDBTxn"});

// The failpoints that the code passes to failpoint_error.
constexpr auto kReturning = std::to_array<std::string_view>(
    {"defragOpenFileError", "defragdbFail", "snapDBDirSyncError", "raftDropHeartbeat"});

constexpr auto kPhases = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"node", "tick"},
    {"raft", "take-ready"},
    {"raft", "leader-send"},
    {"raft", "demote"},
    {"raft", "save-snap"},
    {"raft", "sync-snap"},
    {"raft", "record-snap"},
    {"raft", "sync-record"},
    {"raft", "wal-write"},
    {"raft", "wal-sync"},
    {"raft", "wal-cut"},
    {"raft", "sync-state"},
    {"raft", "store-snap"},
    {"raft", "release"},
    {"raft", "append"},
    {"raft", "advance"},
    {"apply", "begin"},
    {"apply", "take-tx"},
    {"apply", "change"},
    {"apply", "notify"},
    {"apply", "send-watch"},
    {"apply", "end"},
    {"apply", "commit"},
    {"apply", "applied"},
    {"apply", "wake"},
    {"apply", "install: rename"},
    {"apply", "install: open"},
    {"apply", "install: index"},
    {"apply", "install: lessor"},
    {"apply", "install: store"},
    {"apply", "install: alarms"},
    {"apply", "install: auth"},
    {"apply", "install: members"},
    {"apply", "install: finish"},
    {"apply", "decide"},
    {"apply", "commit-first"},
    {"apply", "await-snapshot"},
    {"apply", "commit-merge"},
    {"apply", "merge"},
    {"commit", "idle"},
    {"commit", "hook"},
    {"commit", "write-pages"},
    {"commit", "sync-pages"},
    {"commit", "write-meta"},
    {"commit", "sync-meta"},
    {"compact", "index-pass"},
    {"compact", "batch"},
    {"compact", "commit"},
    {"compact", "sleep"},
    {"sync-watchers", "choose"},
    {"sync-watchers", "scan"},
    {"sync-watchers", "send"},
    {"sync-victims", "take"},
    {"sync-victims", "retry"},
    {"sync-victims", "settle"},
    {"sync-victims", "put-back"},
    {"read", "send-read-index"},
    {"read", "wait-index"},
    {"read", "wait-applied"},
    {"read", "release"},
    {"handler", "admit"},
    {"handler", "propose"},
    {"handler", "wait-apply"},
    {"handler", "wait-read"},
    {"handler", "serve"},
    {"handler", "read"},
    {"handler", "answer"},
    {"handler", "check-password"},
    {"handler", "confirm"},
    {"handler", "renew"},
    {"handler", "refresh"},
    {"handler", "snapshot-commit"},
    {"handler", "snapshot-send"},
    {"handler", "defrag: lock"},
    {"handler", "defrag: commit"},
    {"handler", "defrag: copy"},
    {"handler", "defrag: sync"},
    {"handler", "defrag: rename"},
    {"lease", "find"},
    {"lease", "revoke"},
    {"snapshot", "create"},
    {"snapshot", "write-file"},
    {"snapshot", "sync-file"},
    {"snapshot", "record"},
    {"snapshot", "sync-record"},
    {"snapshot", "release"},
    {"snapshot", "compact"},
    {"snap-receive", "write"},
    {"snap-receive", "sync"},
    {"snap-receive", "rename"},
    {"snap-receive", "process"},
    {"snap-receive", "reply"},
    {"snap-send", "settle"},
    {"purge", "purge"},
    {"versions", "ask"},
    {"versions", "decide"},
    {"corruption", "hash"},
    {"corruption", "judge"},
    {"stream-recv", "request"},
    {"stream-send", "response"},
});

bool finishes(const VolatileState& memory, const Settings& settings) {
  if (memory.compact.jobs.empty()) return false;
  mvcc::Store store = memory.store;
  backend::Backend backend = memory.backend;
  if (backend.is_committing()) backend.finish_commit();  // the real compaction waits for it
  mvcc::CompactionJob job = memory.compact.jobs.front().job;
  const auto limit = static_cast<std::size_t>(settings.compaction.batch);
  return store.compact_batch(backend, job, limit).done;
}

bool no_watchers_to_notify(const VolatileState& memory) {
  watch::WatchStore watches = memory.watches;
  const mvcc::WriteTxn& txn = memory.apply.cursor.txn;
  return watches.begin_notify(txn.revision(), mvcc::events_of(txn)).done();
}

bool next_is_conf_change(const ApplyLane& lane) {
  if (lane.jobs.empty()) return false;
  const auto& entries = lane.jobs.front()->entries;
  return lane.next_entry < entries.size() &&
         entries[lane.next_entry].type != raftpb::EntryType::Normal;
}

bool is_forwarded_call(const VolatileState& memory, const LaneId& lane) {
  const Address& caller = memory.handlers.find(lane.no)->client;
  return caller.kind == Address::Kind::Member && caller.no != 0;
}

bool asks_time_to_live(const VolatileState& memory, const LaneId& lane) {
  const auto* lease = get_if<rpc::LeaseRequest>(&memory.handlers.find(lane.no)->request);
  return lease != nullptr && holds_alternative<rpc::LeaseTimeToLiveRequest>(*lease);
}

bool holds(const Member& member, const LaneId& lane, Also also, const Settings& settings) {
  const VolatileState& memory = member.running();
  switch (also) {
    case Also::Nothing: return true;
    case Also::Follower: return !memory.raft_lane.leader;
    case Also::NoWatcherToNotify: return no_watchers_to_notify(memory);
    case Also::LastBatch: return finishes(memory, settings);
    case Also::AfterLastBatch: return memory.compact.last_batch_done;
    case Also::AfterBatch: return !memory.compact.last_batch_done;
    case Also::ForCompaction: return holds_alternative<CompactionWork>(memory.apply.work);
    case Also::ConfChange: return next_is_conf_change(memory.apply);
    case Also::Normal: return !memory.apply.jobs.empty() && !next_is_conf_change(memory.apply);
    case Also::WithSnapshot: return !memory.raft_lane.ready->snapshot.empty();
    case Also::TimeToLive: return asks_time_to_live(memory, lane);
    case Also::Forwarded: return is_forwarded_call(memory, lane);
    case Also::ForwardedTimeToLive:
      return is_forwarded_call(memory, lane) && asks_time_to_live(memory, lane);
    case Also::Publishes: {
      const rpc::Member* self = memory.membership.find(member.id());
      return self != nullptr && self->name.empty();
    }
  }
  return false;
}

// Reports whether this is the first row with its name. A point has one row for each of its places.
bool is_first(const Row& row) {
  const auto first =
      std::ranges::find_if(kPoints, [&](const Row& one) { return one.name == row.name; });
  return &*first == &row;
}

bool is_in(const Member& member, const LaneId& lane, const CrashPlace& place,
           const Settings& settings) {
  constexpr std::string_view kCommit = "commit: ";
  const std::string position = position_of(member, lane);
  const bool in_commit = position.starts_with(kCommit);
  const bool of_lane = to_text(lane.kind) == place.lane;
  if (of_lane && (position == place.phase || (in_commit && place.phase == "commit"))) {
    return holds(member, lane, place.also, settings);
  }
  return in_commit && place.lane == "commit" && position.substr(kCommit.size()) == place.phase &&
         holds(member, lane, place.also, settings);
}

}  // namespace

namespace {

// A script takes one word, so the phase "install: open" is named "apply.install-open".
std::string point_name(std::string_view lane, std::string_view phase) {
  std::string name = text("{}.{}", lane, phase);
  const std::size_t colon = name.find(": ");
  return colon == std::string::npos ? name : name.replace(colon, 2, "-");
}

}  // namespace

std::vector<std::string> crash_point_names() {
  std::vector<std::string> out;
  for (const Row& row : kPoints) {
    if (is_first(row)) out.emplace_back(row.name);
  }
  for (const auto& [lane, phase] : kPhases) out.push_back(point_name(lane, phase));
  return out;
}

Result<CrashPoint> find_crash_point(std::string_view name) {
  CrashPoint point{.name = std::string(name),
                   .places = {},
                   .is_after_phase = std::ranges::count(kAfterCommit, name) != 0};
  for (const Row& row : kPoints) {
    if (row.name != name) continue;
    point.places.push_back({std::string(row.lane), std::string(row.phase), row.also});
  }
  for (const auto& [lane, phase] : kPhases) {
    if (!name.starts_with(lane) || point_name(lane, phase) != name) continue;
    point.places.push_back({std::string(lane), std::string(phase), Also::Nothing});
  }
  if (!point.places.empty()) return point;
  const std::string known = joined(crash_point_names(), ", ");
  return fail(Errc::NotFound, text("there is no crash point {}; expected one of {}", name, known));
}

bool is_at(const Member& member, const LaneId& lane, const CrashPoint& point,
           const Settings& settings) {
  return member.up() && std::ranges::any_of(point.places, [&](const CrashPlace& place) {
           return is_in(member, lane, place, settings);
         });
}

bool is_at_failpoint(const Member& member, const LaneId& lane, std::string_view name,
                     const Settings& settings) {
  const auto point = find_crash_point(name);
  return point && is_at(member, lane, *point, settings);
}

bool can_return(std::string_view name) {
  return std::ranges::count(kReturning, name) != 0;
}

Result<void> check_failpoint(std::string_view name, const FailpointTerm& term) {
  const bool is_phase = find_crash_point(name).has_value();
  if (!is_phase && !can_return(name)) {
    return fail(Errc::NotFound, text("there is no failpoint {}; expected one of {}, {}", name,
                                     kReturning.back(), joined(crash_point_names(), ", ")));
  }
  const bool returns = term.kind == FailpointTerm::Kind::Return;
  if (returns && !can_return(name)) {
    return fail(Errc::Unsupported,
                text("the failpoint {} does not support `return`; use sleep or panic "
                     "there, or use `return` with one of {}",
                     name, joined({kReturning.begin(), kReturning.end()}, ", ")));
  }
  if (!is_phase && !returns && term.kind != FailpointTerm::Kind::Off) {
    return fail(Errc::Unsupported, text("the failpoint {} supports only `return` and `off`", name));
  }
  if (parse_failpoint_term(to_text(term)) != term) {
    return fail(Errc::InvalidArgument,
                text("a gofail failpoint cannot be set to {}: a sleep must last from 0 to 8760h, "
                     "and the text given to `return` or `panic` must be printable ASCII without "
                     "quotes or backslashes",
                     to_text(term)));
  }
  return {};
}

}  // namespace orrery::server
