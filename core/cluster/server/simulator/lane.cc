// The names of lanes and of their phases, as scripts and the debugger spell them, and the ticks of periodic lanes.
#include "server/simulator/lane.h"

#include <array>

#include "base/text.h"
#include "server/volatile_state.h"

namespace orrery::server {

std::string_view to_text(LaneKind kind) {
  switch (kind) {
    case LaneKind::Node: return "node";
    case LaneKind::Raft: return "raft";
    case LaneKind::Apply: return "apply";
    case LaneKind::Commit: return "commit";
    case LaneKind::Compact: return "compact";
    case LaneKind::SyncWatchers: return "sync-watchers";
    case LaneKind::SyncVictims: return "sync-victims";
    case LaneKind::Read: return "read";
    case LaneKind::Lease: return "lease";
    case LaneKind::Tokens: return "tokens";
    case LaneKind::Compactor: return "compactor";
    case LaneKind::Snapshot: return "snapshot";
    case LaneKind::SnapSend: return "snap-send";
    case LaneKind::SnapReceive: return "snap-receive";
    case LaneKind::Purge: return "purge";
    case LaneKind::Versions: return "versions";
    case LaneKind::Corruption: return "corruption";
    case LaneKind::Handler: return "handler";
    case LaneKind::StreamRecv: return "stream-recv";
    case LaneKind::StreamSend: return "stream-send";
    case LaneKind::Transport: return "transport";
    case LaneKind::Disk: return "disk";
    case LaneKind::Timer: return "timer";
  }
  return "";
}

std::string_view case_of(const LaneId& send_lane) {
  static constexpr auto kCases =
      std::to_array<std::string_view>({"event", "control", "response", "progress"});
  return kCases[send_lane.choice % kSendCases];
}

std::string to_text(const LaneId& lane) {
  std::string out(to_text(lane.kind));
  if (lane.no != 0) out += text("#{}", lane.no);
  if (lane.kind == LaneKind::StreamSend) out += text(".{}", case_of(lane));
  return out;
}

std::string_view to_text(CallPhase phase) {
  switch (phase) {
    case CallPhase::Admit: return "admit";
    case CallPhase::Propose: return "propose";
    case CallPhase::WaitApply: return "wait-apply";
    case CallPhase::WaitRead: return "wait-read";
    case CallPhase::Serve: return "serve";
    case CallPhase::Read: return "read";
    case CallPhase::CheckPassword: return "check-password";
    case CallPhase::Confirm: return "confirm";
    case CallPhase::Renew: return "renew";
    case CallPhase::WaitRevoked: return "wait-revoked";
    case CallPhase::Refresh: return "refresh";
    case CallPhase::Forward: return "forward";
    case CallPhase::WaitPeer: return "wait-peer";
    case CallPhase::CatchUp: return "catch-up";
    case CallPhase::WaitLeader: return "wait-leader";
    case CallPhase::Defrag: return "defrag";
    case CallPhase::SnapshotCommit: return "snapshot-commit";
    case CallPhase::SnapshotSend: return "snapshot-send";
    case CallPhase::Answer: return "answer";
  }
  return "";
}

std::string_view to_text(RaftLane::Phase phase) {
  switch (phase) {
    case RaftLane::Phase::TakeReady: return "take-ready";
    case RaftLane::Phase::Demote: return "demote";
    case RaftLane::Phase::LeaderSend: return "leader-send";
    case RaftLane::Phase::SaveSnap: return "save-snap";
    case RaftLane::Phase::SyncSnap: return "sync-snap";
    case RaftLane::Phase::RecordSnap: return "record-snap";
    case RaftLane::Phase::SyncRecord: return "sync-record";
    case RaftLane::Phase::WalWrite: return "wal-write";
    case RaftLane::Phase::WalSync: return "wal-sync";
    case RaftLane::Phase::WalCut: return "wal-cut";
    case RaftLane::Phase::SyncState: return "sync-state";
    case RaftLane::Phase::StoreSnap: return "store-snap";
    case RaftLane::Phase::Release: return "release";
    case RaftLane::Phase::Append: return "append";
    case RaftLane::Phase::Advance: return "advance";
  }
  return "";
}

std::string_view to_text(ApplyLane::Phase phase) {
  switch (phase) {
    case ApplyLane::Phase::Begin: return "begin";
    case ApplyLane::Phase::TakeTx: return "take-tx";
    case ApplyLane::Phase::Change: return "change";
    case ApplyLane::Phase::Notify: return "notify";
    case ApplyLane::Phase::SendWatch: return "send-watch";
    case ApplyLane::Phase::End: return "end";
    case ApplyLane::Phase::Commit: return "commit";
    case ApplyLane::Phase::Applied: return "applied";
    case ApplyLane::Phase::Wake: return "wake";
    case ApplyLane::Phase::Install: return "install";
    case ApplyLane::Phase::Decide: return "decide";
    case ApplyLane::Phase::CommitFirst: return "commit-first";
    case ApplyLane::Phase::AwaitSnapshot: return "await-snapshot";
    case ApplyLane::Phase::CommitMerge: return "commit-merge";
    case ApplyLane::Phase::Merge: return "merge";
  }
  return "";
}

std::string_view to_text(ReadLane::Phase phase) {
  switch (phase) {
    case ReadLane::Phase::SendReadIndex: return "send-read-index";
    case ReadLane::Phase::WaitIndex: return "wait-index";
    case ReadLane::Phase::WaitApplied: return "wait-applied";
    case ReadLane::Phase::Release: return "release";
  }
  return "";
}

std::string_view to_text(CommitFrame::Phase phase) {
  switch (phase) {
    case CommitFrame::Phase::Hook: return "hook";
    case CommitFrame::Phase::WritePages: return "write-pages";
    case CommitFrame::Phase::SyncPages: return "sync-pages";
    case CommitFrame::Phase::WriteMeta: return "write-meta";
    case CommitFrame::Phase::SyncMeta: return "sync-meta";
  }
  return "";
}

Nanos next_tick_after(Nanos now, Nanos period) {
  return Nanos((now.value() / period.value() + 1) * period.value());
}

Nanos tick_for(Nanos at, Nanos next, Nanos period) {
  if (at <= next) return next;
  return Nanos((at.value() + period.value() - 1) / period.value() * period.value());
}

}  // namespace orrery::server
