// Connects the simulator to a member's lanes: which lanes exist, whether one can run, running one phase of it, and
// naming that phase. It has nothing of etcd's logic, so a reader can skip it.
//   from: etcd server/etcdserver/server.go (Start, run), which start these goroutines
#include <string>
#include <vector>

#include "base/text.h"
#include "server/context.h"
#include "server/simulator/bugs.h"
#include "server/simulator/failpoints.h"

namespace orrery::server {
namespace {

// Returns the number of cases of a stream's send loop. The ticker's case is the last.
std::uint8_t stream_cases(const VolatileState& memory, std::uint64_t stream) {
  const StreamLane* lane = memory.streams.find(stream);
  return lane == nullptr || lane->progress_every != Nanos(0) ? kSendCases : kSendCases - 1;
}

Readiness stream_readiness(const ConstContext& context, const LaneId& lane) {
  const StreamLane* stream = context.memory.streams.find(lane.no);
  /// Go on only if the stream is open.
  if (stream == nullptr) return kBlocked;
  if (lane.kind == LaneKind::StreamRecv) return stream_recv_readiness(context, *stream);
  return stream_send_readiness(context, lane.no, *stream, lane.send_case());
}

Readiness initial_check_readiness(const VolatileState& memory) {
  /// Go on only if the corruption check of the start is over.
  if (awaits_initial_check(memory)) return kBlocked;
  return kReady;
}

Readiness lane_readiness(const ConstContext& context, const LaneId& lane) {
  // Few members make this check, so it appears in an explanation only while it holds the lane up.
  if (awaits_initial_check(context.memory) && lane.kind != LaneKind::Corruption)
    return initial_check_readiness(context.memory);
  switch (lane.kind) {
    case LaneKind::Node: return node_readiness(context);
    case LaneKind::Raft: return raft_readiness(context);
    case LaneKind::Apply: return apply_readiness(context);
    case LaneKind::Commit: return commit_readiness(context);
    case LaneKind::Compact: return compact_readiness(context);
    case LaneKind::SyncWatchers: return sync_readiness(context);
    case LaneKind::SyncVictims: return victim_readiness(context);
    case LaneKind::Read: return read_readiness(context);
    case LaneKind::Lease: return lease_readiness(context);
    case LaneKind::Tokens: return token_readiness(context);
    case LaneKind::Compactor: return compactor_readiness(context);
    case LaneKind::Snapshot: return snapshot_readiness(context);
    case LaneKind::SnapSend: return snap_send_readiness(context);
    case LaneKind::SnapReceive: return snap_receive_readiness(context);
    case LaneKind::Purge: return purge_readiness(context);
    case LaneKind::Versions: return versions_readiness(context);
    case LaneKind::Corruption: return corruption_readiness(context);
    case LaneKind::Handler: {
      const HandlerLane* handler = context.memory.handlers.find(lane.no);
      /// Go on only if the call is in flight.
      if (handler == nullptr) return kBlocked;
      return handler_readiness(context, *handler);
    }
    case LaneKind::StreamRecv:
    case LaneKind::StreamSend: return stream_readiness(context, lane);
    case LaneKind::Transport: return transport_readiness(context, lane.no);
    case LaneKind::Disk:
    case LaneKind::Timer: return kBlocked;
  }
  return kBlocked;
}

Readiness readiness_under_faults(const ConstContext& context, const LaneId& lane) {
  /// Go on only if the process is not paused.
  if (context.member.faults().paused) return kBlocked;
  return after_failpoint_sleep(context, lane, lane_readiness(context, lane));
}

void run_lane(Context& context, const LaneId& lane) {
  VolatileState& memory = context.memory;
  switch (lane.kind) {
    case LaneKind::Node: return tick_loop(context);
    case LaneKind::Raft: memory.raft_lane.phase = raft_loop(context, memory.raft_lane); return;
    case LaneKind::Apply:
      memory.apply.phase = apply_loop(context, memory.apply);
      return update_stored_work(memory.apply);
    case LaneKind::Commit: return commit_loop(context);
    case LaneKind::Compact: memory.compact.phase = compact_loop(context, memory.compact); return;
    case LaneKind::SyncWatchers:
      memory.sync.phase = sync_watchers_loop(context, memory.sync);
      return;
    case LaneKind::SyncVictims:
      memory.victims.phase = sync_victims_loop(context, memory.victims);
      return;
    case LaneKind::Read: memory.read.phase = read_loop(context, memory.read); return;
    case LaneKind::Lease: return lease_expiry_loop(context, memory.lease_lane);
    case LaneKind::Tokens: return token_loop(context);
    case LaneKind::Compactor: return compactor_loop(context);
    case LaneKind::Snapshot:
      memory.snapshot.phase = snapshot_loop(context, memory.snapshot);
      return;
    case LaneKind::SnapSend: return snapshot_send_loop(context);
    case LaneKind::SnapReceive:
      memory.snap_receive.phase = snapshot_receive_loop(context, memory.snap_receive);
      return;
    case LaneKind::Purge: return purge_loop(context);
    case LaneKind::Versions:
      memory.versions.phase = versions_loop(context, memory.versions);
      return;
    case LaneKind::Corruption:
      memory.corruption.phase = corruption_loop(context, memory.corruption);
      return;
    case LaneKind::Handler: return run_handler(context, lane.no);
    case LaneKind::StreamRecv: return stream_recv_loop(context, lane.no);
    case LaneKind::StreamSend: return stream_send_loop(context, lane.no, lane.send_case());
    case LaneKind::Transport: return transport_loop(context, lane.no);
    case LaneKind::Disk:
    case LaneKind::Timer: return;  // only external nodes have these
  }
}

std::string position_of(const HandlerLane& handler) {
  const CommitFrame* commit = commit_of(handler);
  if (commit != nullptr) return text("commit: {}", to_text(commit->phase));
  if (const DefragFrame* defrag = defrag_of(handler))
    return text("defrag: {}", to_text(defrag->phase));
  return std::string(to_text(phase_of(handler)));
}

}  // namespace

void Member::touch_stream(std::uint64_t stream) {
  const std::uint8_t cases = stream_cases(running(), stream);
  touched_.reserve(1 + kSendCases);
  touch({.kind = LaneKind::StreamRecv, .no = stream, .choice = 0});
  for (std::uint8_t choice = 0; choice < cases; ++choice) {
    touch({.kind = LaneKind::StreamSend, .no = stream, .choice = choice});
  }
}

std::vector<LaneId> lanes(const Member& member) {
  std::vector<LaneId> out;
  out.reserve(kFixedLanes);
  for (std::size_t kind = 0; kind < kFixedLanes; ++kind) {
    out.push_back({.kind = static_cast<LaneKind>(kind)});
  }
  for (const auto& [no, handler] : member.running().handlers) {
    out.push_back({.kind = LaneKind::Handler, .no = no, .choice = 0});
  }
  for (const auto& [no, stream] : member.running().streams) {
    out.push_back({.kind = LaneKind::StreamRecv, .no = no, .choice = 0});
    for (std::uint8_t choice = 0; choice < stream_cases(member.running(), no); ++choice) {
      out.push_back({.kind = LaneKind::StreamSend, .no = no, .choice = choice});
    }
  }
  for (const auto& [client, connection] : member.running().connections) {
    out.push_back({.kind = LaneKind::Transport, .no = client, .choice = 0});
  }
  return out;
}

Readiness readiness(const Member& member, const LaneId& lane) {
  const ConstContext context(member);
  const InjectedFaults& faults = member.faults();
  const bool has_faults = faults.paused || !faults.sleeping.empty();
  return has_faults ? readiness_under_faults(context, lane) : lane_readiness(context, lane);
}

void run(Effects& effects, Member& member, const LaneId& lane) {
  Context context(effects, member);
  const InjectedFaults& faults = member.faults();
  const bool has_failpoints = !faults.failpoints.empty() || !faults.sleeping.empty();
  if (has_failpoints && stops_at_failpoint(context, lane)) return;
  const bool was_free = context.memory.batch_tx.free();
  const bool were_readers_blocked = are_new_reads_blocked(context.memory);
  try {
    run_lane(context, lane);
  } catch (const raft::Panic& panic) {
    effects.panic(panic.text);
  }
  if (were_readers_blocked != are_new_reads_blocked(context.memory)) touch_readers(context);
  if (!was_free || context.memory.batch_tx.free()) return;
  // This phase has taken the batch tx lock.
  /// Bug #18810: after a failed defragmentation, there is no transaction behind it.
  if (context.has_bug(Bug::DefragFailureLeavesNilTx)) bug_use_nil_backend_tx(context);
  // Lanes that are waiting for the lock, to copy or send the file, are no longer ready.
  for (const std::uint64_t no : context.memory.waiting_for_batch_tx) context.touch_handler(no);
}

std::string position_of(const Member& member, const LaneId& lane) {
  const VolatileState& memory = member.running();
  const auto inside = [](std::string_view phase, const std::optional<CommitFrame>& frame) {
    return frame ? text("commit: {}", to_text(frame->phase)) : std::string(phase);
  };
  switch (lane.kind) {
    case LaneKind::Node: return "tick";
    case LaneKind::Raft: return std::string(to_text(memory.raft_lane.phase));
    case LaneKind::Apply:
      if (memory.apply.install) return text("install: {}", to_text(memory.apply.install->phase));
      return inside(to_text(memory.apply.phase), memory.apply.commit);
    case LaneKind::Commit: return inside("idle", memory.commit.commit);
    case LaneKind::Compact: return inside(to_text(memory.compact.phase), memory.compact.commit);
    case LaneKind::SyncWatchers: return std::string(to_text(memory.sync.phase));
    case LaneKind::SyncVictims: return std::string(to_text(memory.victims.phase));
    case LaneKind::Read: return std::string(to_text(memory.read.phase));
    case LaneKind::Lease: return std::string(to_text(memory.lease_lane.phase()));
    case LaneKind::Tokens: return "expire";
    case LaneKind::Compactor: return "sample";
    case LaneKind::Snapshot: return std::string(to_text(memory.snapshot.phase));
    case LaneKind::SnapSend: return "settle";
    case LaneKind::SnapReceive: return std::string(to_text(memory.snap_receive.phase));
    case LaneKind::Purge: return "purge";
    case LaneKind::Versions: return std::string(to_text(memory.versions.phase));
    case LaneKind::Corruption: return std::string(to_text(memory.corruption.phase));
    case LaneKind::Handler: {
      const HandlerLane* handler = memory.handlers.find(lane.no);
      if (handler == nullptr) return "gone";
      return position_of(*handler);
    }
    case LaneKind::StreamRecv: return "request";
    case LaneKind::StreamSend: return std::string(case_of(lane));
    case LaneKind::Transport: return "frame";
    case LaneKind::Disk: return "save";
    case LaneKind::Timer: return "over";
  }
  return "";
}

}  // namespace orrery::server
