#include "server/lanes/raft_lane.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/assert.h"
#include "base/safety_rules.h"
#include "base/text.h"
#include "server/context.h"
#include "wal/snap.h"

namespace orrery::server {

namespace {

using RaftPhase = RaftLane::Phase;

raft::Ready take_from_raft(Context& context, RaftLane& lane);
void hand_to_apply(Context& context, raft::Ready& ready);
bool has_lost_leadership(const VolatileState& memory);
bool has_snapshot(const RaftLane& lane);
bool leader_has_messages(const RaftLane& lane);
bool writes_wal(const RaftLane& lane);
void send_messages(Context& context, const std::vector<raftpb::Message>& messages);
wal::Next write_to_wal(Context& context, const raft::Ready& ready);
RaftPhase await_disk(const Context& context, RaftLane& lane, RaftPhase next);
void fsync_wal(Context& context, RaftLane& lane);
RaftPhase skip_fsync(const Context& context, RaftLane& lane);
void append_to_storage(raft::Storage& storage, const raft::Ready& ready);

RaftPhase demote(Context& context, const RaftLane& lane);
RaftPhase wal_cut(Context& context, RaftLane& lane);
RaftPhase begin_leader_snapshot(const Context& context, const RaftLane& lane);
RaftPhase resume_leader_snapshot(const Context& context, const RaftLane& lane);
RaftPhase save_leader_snapshot(Context& context, RaftLane& lane);

}  // namespace

// A crash can fall between any two phases, so their order is what makes Raft's promises durable.
RaftPhase raft_loop(Context& context, RaftLane& lane) {
  switch (lane.phase) {
    case RaftPhase::TakeReady:  // waits until Raft has something to save, send or apply
      lane.ready = CopyOnWrite<raft::Ready>(take_from_raft(context, lane));
      hand_to_apply(context, lane.ready.edit());  // the entries that are committed by now
      if (has_lost_leadership(context.memory)) return RaftPhase::Demote;
      if (has_snapshot(lane)) return begin_leader_snapshot(context, lane);
      if (leader_has_messages(lane)) return RaftPhase::LeaderSend;
      return writes_wal(lane) ? RaftPhase::WalWrite : RaftPhase::Append;

    // A leader sends before its fsync, so that all disks write in parallel (thesis 10.2.1).
    case RaftPhase::LeaderSend:
      send_messages(context, lane.ready->messages);
      return writes_wal(lane) ? RaftPhase::WalWrite : RaftPhase::Append;

    case RaftPhase::WalWrite: {  // waits while the snapshot lane uses the WAL
      const wal::Next next = write_to_wal(context, *lane.ready);
      if (next == wal::Next::Cut) return await_disk(context, lane, RaftPhase::WalCut);
      // The leader counts this member's reply as a durable copy, which a power failure must not erase (Figure 2).
      if (next == wal::Next::Sync && follows(SafetyRule::FsyncBeforeReply))
        return await_disk(context, lane, RaftPhase::WalSync);
      return skip_fsync(context, lane);  // to Append: a new commit index alone need not be durable
    }

    case RaftPhase::WalSync:  // waits for the disk
      fsync_wal(context, lane);
      return has_snapshot(lane) ? resume_leader_snapshot(context, lane) : RaftPhase::Append;

    // A follower sends only now, when its disk has the vote or the entries that its replies promise.
    case RaftPhase::Append:  // on a follower, waits until a committed membership change is applied
      append_to_storage(context.memory.raft.storage(), *lane.ready);
      if (!lane.leader) send_messages(context, lane.ready->messages);
      return RaftPhase::Advance;

    // A leader counts its own copy from here on. Once a majority has an entry, a later Ready lists it as committed.
    case RaftPhase::Advance:
      context.memory.raft.advance(raft_io(context));
      after_raft(context);
      lane.ready = CopyOnWrite<raft::Ready>();
      return RaftPhase::TakeReady;

    // Rare: a lost leadership, a full WAL segment, and a snapshot from the leader
    case RaftPhase::Demote: return demote(context, lane);
    case RaftPhase::WalCut: return wal_cut(context, lane);
    case RaftPhase::SaveSnap:
    case RaftPhase::SyncSnap:
    case RaftPhase::RecordSnap:
    case RaftPhase::SyncRecord:
    case RaftPhase::SyncState:
    case RaftPhase::StoreSnap:
    case RaftPhase::Release: return save_leader_snapshot(context, lane);
  }
  return lane.phase;
}

Readiness raft_readiness(const ConstContext& context) {
  const RaftLane& lane = context.memory.raft_lane;
  switch (lane.phase) {
    case RaftPhase::TakeReady:
      return ready_if(guards(context.memory.raft.has_ready(), "raft has something to be done"));
    case RaftPhase::SyncSnap:
    case RaftPhase::SyncRecord:
    case RaftPhase::WalSync:
    case RaftPhase::WalCut:
    case RaftPhase::SyncState: return ready_at(lane.due);
    case RaftPhase::RecordSnap:
    case RaftPhase::WalWrite:
      return ready_if(guards(context.memory.snapshot.phase != SnapshotLane::Phase::SyncRecord,
                             "nobody else writes to the log"));
    case RaftPhase::Append:
      return ready_if(
          guards(context.memory.apply.jobs_done >= lane.wait_conf_job,
                 "the configuration change is applied",
                 {{"apply job", lane.wait_conf_job}, {"done", context.memory.apply.jobs_done}}));
    case RaftPhase::Demote:
    case RaftPhase::LeaderSend:
    case RaftPhase::SaveSnap:
    case RaftPhase::StoreSnap:
    case RaftPhase::Release:
    case RaftPhase::Advance: return kReady;
  }
  return kBlocked;
}

// -- The parts of the normal path

namespace {

void note_committed_entries(Context& context, const raft::Ready& ready);
bool has_conf_change(const std::vector<raftpb::Entry>& entries);
void ask_for_merge(Context& context, const raftpb::Message& message);
void apply_uncommitted_without_rule(const Context& context, raft::Ready& ready);
raftpb::HardState state_to_persist(const Context& context, raftpb::HardState state);

// Takes Raft's output, and passes on its news of the leader and its answers for the read loop.
raft::Ready take_from_raft(Context& context, RaftLane& lane) {
  VolatileState& memory = context.memory;
  raft::Ready ready = memory.raft.take_ready();
  if (ready.soft_state) see_leadership(context, *ready.soft_state);
  lane.leader = memory.raft.role() == raft::RoleName::Leader;
  lane.taken_at = context.now();
  lane.wait_conf_job = 0;
  for (raft::ReadState& state : ready.read_states) memory.read_states.push_back(std::move(state));
  ready.read_states.clear();
  return ready;
}

// Passes committed entries on before this member's own write, as etcd does, although ready.h says to persist them
// first. That is safe, because they are on a majority's disks already. If a crash erases them here, the leader sends
// them again, and the consistent index says which are applied.
void hand_to_apply(Context& context, raft::Ready& ready) {
  VolatileState& memory = context.memory;
  apply_uncommitted_without_rule(context, ready);
  if (ready.committed_entries.empty() && ready.snapshot.empty()) return;
  note_committed_entries(context, ready);
  const std::uint64_t job = ++memory.apply.jobs_taken;
  // A follower must apply a configuration change before it sends anything more. Otherwise it could campaign or vote
  // under an outdated configuration, whose majority need not overlap the current one (etcd #7280).
  if (!memory.raft_lane.leader && has_conf_change(ready.committed_entries)) {
    memory.raft_lane.wait_conf_job = job;
  }
  if (context.has_bug(Bug::CampaignWithUnappliedConf)) memory.raft_lane.wait_conf_job = 0;
  memory.apply.jobs.push_back(CopyOnWrite<ApplyJob>(ApplyJob{
      .no = job, .snapshot = ready.snapshot, .entries = std::move(ready.committed_entries)}));
  ready.committed_entries.clear();
}

bool leader_has_messages(const RaftLane& lane) {
  return lane.leader && !lane.ready->messages.empty();
}

Channel channel_of(const raftpb::Message& message) {
  if (message.type == raftpb::MessageType::App) return Channel::Append;
  if (message.type == raftpb::MessageType::Snap) return Channel::Snapshot;
  return Channel::General;
}

void send_messages(Context& context, const std::vector<raftpb::Message>& messages) {
  for (const raftpb::Message& message : messages) {
    const std::uint32_t to = number_of(context.member, message.to);
    if (to == 0) continue;
    if (message.type == raftpb::MessageType::Snap) {
      ask_for_merge(context, message);
      continue;
    }
    context.send(member_address(to), channel_of(message), message);
  }
}

bool writes_wal(const RaftLane& lane) {
  return !lane.ready->entries.empty() || lane.ready->hard_state.has_value();
}

// The records reach only the page cache. Returns what it takes to make them durable.
wal::Next write_to_wal(Context& context, const raft::Ready& ready) {
  VolatileState& memory = context.memory;
  if (ready.hard_state) memory.saved_hard_state = *ready.hard_state;
  const raftpb::HardState state =
      ready.hard_state ? state_to_persist(context, *ready.hard_state) : raftpb::HardState{};
  return must(context.effects, memory.wal.write(context.member.edit_disk(), ready.entries, state),
              "failed to save Raft hard state and entries");
}

// Returns `next`, which runs when the disk has had the time for an fsync.
RaftPhase await_disk(const Context& context, RaftLane& lane, RaftPhase next) {
  lane.due = context.when_synced();
  lane.cut = wal::CutPhase::CloseTail;  // where WalCut begins
  return next;
}

void fsync_wal(Context& context, RaftLane& lane) {
  must(context, context.memory.wal.sync(context.member.edit_disk()), "failed to sync the WAL");
  lane.due = context.when_synced();  // for a snapshot's SyncState, if that follows
}

// Goes on as WalSync does, for a write that needs no fsync of its own.
RaftPhase skip_fsync(const Context& context, RaftLane& lane) {
  lane.due = context.when_synced();  // for a snapshot's SyncState, if that follows
  return has_snapshot(lane) ? resume_leader_snapshot(context, lane) : RaftPhase::Append;
}

// Raft reads its log from this copy in memory, and never from the WAL.
void append_to_storage(raft::Storage& storage, const raft::Ready& ready) {
  if (!ready.entries.empty()) storage.append(ready.entries);
  if (ready.hard_state) storage.set_hard_state(*ready.hard_state);
}

bool has_conf_change(const std::vector<raftpb::Entry>& entries) {
  return std::ranges::any_of(
      entries, [](const raftpb::Entry& entry) { return entry.type != raftpb::EntryType::Normal; });
}

void note_committed_entries(Context& context, const raft::Ready& ready) {
  if (context.effects.noting() && !ready.committed_entries.empty()) {
    context.effects.note(text("n{}: entries {}..{} are committed", context.member.no(),
                              ready.committed_entries.front().index.value(),
                              ready.committed_entries.back().index.value()));
  }
}

// -- A lost leadership, and a full WAL segment

bool has_lost_leadership(const VolatileState& memory) {
  return memory.raft_lane.ready->soft_state && memory.lessor.is_primary() && !is_leader(memory);
}

// Renewals go to the new leader from now on, so this member must stop expiring leases.
RaftPhase demote(Context& context, const RaftLane& lane) {
  VolatileState& memory = context.memory;
  memory.lessor.demote();
  memory.lease_lane.expired.clear();
  touch_renewals(context);
  if (has_snapshot(lane)) return begin_leader_snapshot(context, lane);
  return writes_wal(lane) ? RaftPhase::WalWrite : RaftPhase::Append;
}

// Runs one phase of rolling over to a new segment, which also syncs what was written.
RaftPhase wal_cut(Context& context, RaftLane& lane) {
  lane.cut = must(context.effects, context.memory.wal.cut(context.member.edit_disk(), lane.cut),
                  "failed to cut the WAL");
  if (lane.cut == wal::CutPhase::Done) return skip_fsync(context, lane);
  const bool syncing = lane.cut == wal::CutPhase::SyncTail || lane.cut == wal::CutPhase::SyncHead ||
                       lane.cut == wal::CutPhase::SyncDir;
  lane.due = syncing ? context.when_synced() : context.now();
  return RaftPhase::WalCut;
}

// -- A snapshot from the leader

// Raft does not campaign while a snapshot is unsaved, so a leader's Ready never has one.
bool has_snapshot(const RaftLane& lane) {
  return !lane.ready->snapshot.empty();
}

// A snapshot must be saved before the hard state that refers to it. Otherwise a crash in between leaves a commit index
// beyond the end of the log, and the member cannot start (etcd #10219).
bool writes_state_first(const Context& context, const RaftLane& lane) {
  if (!writes_wal(lane)) return false;
  /// Bug: TODO. Shows `lane.ready->snapshot.index`.
  if (context.has_bug(Bug::WalHardstateBeforeSnapshot)) return true;
  return !follows(SafetyRule::SnapshotBeforeHardState);
}

RaftPhase begin_leader_snapshot(const Context& context, const RaftLane& lane) {
  return writes_state_first(context, lane) ? RaftPhase::WalWrite : RaftPhase::SaveSnap;
}

RaftPhase resume_leader_snapshot(const Context& context, const RaftLane& lane) {
  return writes_state_first(context, lane) ? RaftPhase::SaveSnap : RaftPhase::SyncState;
}

RaftPhase save_leader_snapshot(Context& context, RaftLane& lane) {
  VolatileState& memory = context.memory;
  disk::Disk& disk = context.member.edit_disk();
  const raftpb::Snapshot& snapshot = lane.ready->snapshot;
  switch (lane.phase) {
    // The file is written before the WAL's record of it, so that a restart never trusts an incomplete snapshot.
    case RaftPhase::SaveSnap:
      lane.snap_path = must(context.effects, wal::write_snap(disk, kSnapDir, snapshot),
                            "failed to save Raft snapshot");
      lane.due = context.when_synced();
      return RaftPhase::SyncSnap;

    case RaftPhase::SyncSnap:  // waits for the disk
      must(context, wal::sync_snap(disk, lane.snap_path), "failed to save Raft snapshot");
      return RaftPhase::RecordSnap;

    case RaftPhase::RecordSnap:  // waits while the snapshot lane uses the WAL
      must(context,
           memory.wal.write_snapshot(disk, {snapshot.index, snapshot.term, snapshot.conf_state}),
           "failed to save Raft snapshot");
      lane.due = context.when_synced();
      return RaftPhase::SyncRecord;

    case RaftPhase::SyncRecord:  // waits for the disk
      fsync_wal(context, lane);
      if (!writes_wal(lane) || writes_state_first(context, lane)) return RaftPhase::SyncState;
      return RaftPhase::WalWrite;  // and from there to SyncState

    // The hard state must be durable before the apply loop installs the snapshot, and before older segments go.
    case RaftPhase::SyncState:  // waits for the disk
      must(context, memory.wal.sync(disk), "failed to sync Raft snapshot");
      lane.persisted_job = memory.apply.jobs_taken;
      return RaftPhase::StoreSnap;

    case RaftPhase::StoreSnap:
      must(context, memory.raft.storage().apply_snapshot(snapshot),
           "failed to apply Raft snapshot");
      return RaftPhase::Release;

    case RaftPhase::Release: release_snapshot(context, snapshot.index); return RaftPhase::Append;

    // raft_loop runs these.
    case RaftPhase::TakeReady:
    case RaftPhase::Demote:
    case RaftPhase::LeaderSend:
    case RaftPhase::WalWrite:
    case RaftPhase::WalSync:
    case RaftPhase::WalCut:
    case RaftPhase::Append:
    case RaftPhase::Advance: break;
  }
  return lane.phase;
}

// -- A snapshot for a follower

constexpr std::size_t kMaxInFlightSnapshots = 16;

// Raft's MsgSnap has only metadata, so it waits until the apply lane has attached the backend file.
void ask_for_merge(Context& context, const raftpb::Message& message) {
  Sequence<raftpb::Message>& requested = context.memory.snap_send.asked;
  /// True if the queue of snapshots to send has room.
  const bool has_capacity = requested.size() < kMaxInFlightSnapshots;
  if (has_capacity) requested.push_back(message);
}

// -- What happens only when a safety rule is off

void apply_uncommitted_without_rule(const Context& /*context*/, raft::Ready& ready) {
  // The next leader may discard an entry that is only appended, and applying it cannot be undone (section 5.3).
  if (!ready.entries.empty() && !follows(SafetyRule::ApplyOnlyCommitted)) {
    std::ranges::copy(ready.entries, std::back_inserter(ready.committed_entries));
  }
}

raftpb::HardState state_to_persist(const Context& context, raftpb::HardState state) {
  // A member that restarted in an earlier term would let a deposed leader commit over its successor (Figure 2).
  if (!follows(SafetyRule::PersistTerm)) {
    state.term = context.memory.raft.log().last_entry().term;
  }
  // A member that forgot its vote could vote again in the same term (Figure 2).
  if (!follows(SafetyRule::PersistVote)) state.vote = raft::kNobody;
  return state;
}

}  // namespace

std::string_view to_text(RaftLane::Phase phase) {
  switch (phase) {
    case RaftPhase::TakeReady: return "take-ready";
    case RaftPhase::Demote: return "demote";
    case RaftPhase::LeaderSend: return "leader-send";
    case RaftPhase::SaveSnap: return "save-snap";
    case RaftPhase::SyncSnap: return "sync-snap";
    case RaftPhase::RecordSnap: return "record-snap";
    case RaftPhase::SyncRecord: return "sync-record";
    case RaftPhase::WalWrite: return "wal-write";
    case RaftPhase::WalSync: return "wal-sync";
    case RaftPhase::WalCut: return "wal-cut";
    case RaftPhase::SyncState: return "sync-state";
    case RaftPhase::StoreSnap: return "store-snap";
    case RaftPhase::Release: return "release";
    case RaftPhase::Append: return "append";
    case RaftPhase::Advance: return "advance";
  }
  return "";
}

}  // namespace orrery::server
