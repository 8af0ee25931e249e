// The table of all messages in a simulated member's server log, apart from its panics. The log is written from this
// table and `logged` checks its argument against it, so a new message needs only a row and the code that logs it.
// A hole holds a value, such as an ID or a duration, or the error that a client got. It never holds a part of the
// message's own wording, which `logged` would then refuse.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

#include "script/console/show/server_log.h"

namespace orrery::script {

enum class LogMessage : std::uint8_t {
  Starting,
  Restarting,
  StoreRestored,
  NewElection,
  BecameFollower,
  BecamePreCandidate,
  BecameCandidate,
  BecameLeader,
  ElectedLeader,
  ChangedLeader,
  LostLeader,
  PeerActive,
  PeerInactive,
  LateHeartbeat,
  SlowFsync,
  LostQuorum,
  ReadIndexRetry,
  ReadIndexTimeout,
  SlowRead,
  SlowFailedRead,
  SlowApply,
  FailedRevocation,
  ResumeCompaction,
  CompactIndex,
  FinishedCompaction,
  MoreSlowWatchers,
  FewerSlowWatchers,
  SavedSnapshot,
  SavedSnapshotToDisk,
  CompactedRaftLog,
  RestoredSnapshot,
};

struct LogMessageRow {
  LogMessage message;
  std::string_view format;
  ServerLogLine::Level level = ServerLogLine::Level::Info;
};

inline constexpr auto kLogMessages = [] {
  using enum LogMessage;
  constexpr auto kWarn = ServerLogLine::Level::Warn;
  return std::to_array<LogMessageRow>({
      {Starting, R"(starting local member {{"local-member-id":"{}"}})"},
      {Restarting, R"(restarting local member {{"local-member-id":"{}","commit-index":{}}})"},
      {StoreRestored, R"(kvstore restored {{"current-rev":{}}})"},
      {NewElection, "{} is starting a new election at term {}"},
      {BecameFollower, "{} became follower at term {}"},
      {BecamePreCandidate, "{} became pre-candidate at term {}"},
      {BecameCandidate, "{} became candidate at term {}"},
      {BecameLeader, "{} became leader at term {}"},
      {ElectedLeader, "raft.node: {} elected leader {} at term {}"},
      {ChangedLeader, "raft.node: {} changed leader from {} to {} at term {}"},
      {LostLeader, "raft.node: {} lost leader {} at term {}"},
      {PeerActive, R"(peer became active {{"peer-id":"{}"}})"},
      {PeerInactive, R"(peer became inactive (message send to peer failed) {{"peer-id":"{}"}})",
       kWarn},
      {LateHeartbeat,
       R"(leader failed to send out heartbeat on time; took too long, leader is overloaded )"
       R"(likely from slow disk {{"to":"{}","heartbeat-interval":"{}",)"
       R"("expected-duration":"{}","exceeded-duration":"{}"}})",
       kWarn},
      {SlowFsync, R"(slow fdatasync {{"took":"{}","expected-duration":"{}"}})", kWarn},
      {LostQuorum, "{} stepped down to follower since quorum is not active", kWarn},
      {ReadIndexRetry,
       R"(waiting for ReadIndex response took too long, retrying {{"retry-timeout":"{}"}})", kWarn},
      {ReadIndexTimeout,
       R"(timed out waiting for read index response (local node might have slow network) )"
       R"({{"timeout":"{}"}})",
       kWarn},
      {SlowRead,
       R"(apply request took too long {{"took":"{}","expected-duration":"{}",)"
       R"("prefix":"read-only range "}})",
       kWarn},
      {SlowFailedRead,
       R"(apply request took too long {{"took":"{}","expected-duration":"{}",)"
       R"("prefix":"read-only range ","error":"{}"}})",
       kWarn},
      {SlowApply,
       R"(apply request took too long {{"took":"{}","expected-duration":"{}","prefix":""}})",
       kWarn},
      {FailedRevocation, R"(failed to revoke lease {{"lease-id":"{}","error":"{}"}})", kWarn},
      {ResumeCompaction, R"(resume scheduled compaction {{"scheduled-compact-revision":{}}})"},
      {CompactIndex, R"(compact tree index {{"revision":{}}})"},
      {FinishedCompaction, R"(finished scheduled compaction {{"compact-revision":{}}})"},
      {MoreSlowWatchers, R"(slow watchers {{"etcd_debugging_mvcc_slow_watcher_total":{}}})", kWarn},
      {FewerSlowWatchers, R"(slow watchers {{"etcd_debugging_mvcc_slow_watcher_total":{}}})"},
      {SavedSnapshot, R"(saved snapshot {{"snapshot-index":{}}})"},
      {SavedSnapshotToDisk, R"(saved snapshot to disk {{"snapshot-index":{}}})"},
      {CompactedRaftLog, R"(compacted Raft logs {{"compact-index":{}}})"},
      {RestoredSnapshot, "{} [commit: {}] restored snapshot [index: {}, term: {}]"},
  });
}();

// A message without a row does not compile.
consteval LogMessageRow log_message_row(LogMessage message) {
  return *std::ranges::find(kLogMessages, message, &LogMessageRow::message);
}

}  // namespace orrery::script
