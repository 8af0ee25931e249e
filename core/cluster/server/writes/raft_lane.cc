// The steps of the Raft loop (taking a Ready, sending, saving), then the loop itself, and last what it waits for.
#include "server/writes/raft_lane.h"

#include <algorithm>
#include <utility>

#include "base/safety_rules.h"
#include "server/context.h"
#include "server/simulator/bugs.h"
#include "server/writes/apply_parts.h"

namespace orrery::server {
namespace {

// -- Taking a Ready

// Takes Raft's output, and passes on its news of who leads (the soft state) and its answers for the read lane.
void take_from_raft(Context& context, RaftLane& lane) {
  VolatileState& memory = context.memory;
  raft::Ready ready = memory.raft.take_ready();
  if (ready.soft_state) see_leadership(context, *ready.soft_state);
  for (raft::ReadState& state : ready.read_states) memory.read_states.push_back(std::move(state));
  ready.read_states.clear();

  lane.ready = CopyOnWrite<raft::Ready>(std::move(ready));
  lane.leader = memory.raft.is_leader();
  lane.taken_at = context.now();
  lane.wait_conf_job = 0;
}

bool has_conf_change(const std::vector<raftpb::Entry>& entries) {
  return std::ranges::any_of(
      entries, [](const raftpb::Entry& entry) { return entry.type != raftpb::EntryType::Normal; });
}

// Only committed entries are applied. The next leader may discard one that is only appended, and applying it cannot be
// undone (section 5.3).
std::vector<raftpb::Entry> take_entries_to_apply(raft::Ready& ready) {
  if (!ready.entries.empty() && !follows(SafetyRule::ApplyOnlyCommitted)) unsafe_commit_all(ready);
  return std::exchange(ready.committed_entries, {});
}

// Queues the committed entries as one job for the apply lane, which can then work while this lane waits for the disk.
// They may not be in this member's own WAL yet. That is safe, because a majority has them: if a crash erases them here,
// the leader sends them again.
void hand_to_apply(Context& context, RaftLane& lane) {
  ApplyLane& apply = context.memory.apply;
  raft::Ready& ready = lane.ready.edit();
  std::vector<raftpb::Entry> entries = take_entries_to_apply(ready);
  if (entries.empty() && ready.snapshot.empty()) return;
  note_committed_entries(context, entries);

  const std::uint64_t job = ++apply.jobs_taken;
  // A follower must apply a membership change before it sends anything more. Otherwise it could campaign or vote under
  // an outdated configuration, whose majority need not overlap the current one.
  if (!lane.leader && has_conf_change(entries)) lane.wait_conf_job = job;
  /// Bug #7280: the follower does not wait.
  if (context.has_bug(Bug::CampaignWithUnappliedConf)) lane.wait_conf_job = 0;
  apply.jobs.push_back(CopyOnWrite<ApplyJob>(
      ApplyJob{.no = job, .snapshot = ready.snapshot, .entries = std::move(entries)}));
}

// The lessor keeps the leases, and only a leader's is primary, which means that it expires them. So a member whose
// lessor is still primary, and that no longer leads, has just been deposed.
bool has_lost_leadership(const VolatileState& memory) {
  return memory.raft_lane.ready->soft_state && memory.lessor.is_primary() && !is_leader(memory);
}

// -- Sending

// A snapshot message from Raft has only metadata. It waits here until the apply lane merges it with the backend's file.
void ask_for_merge(Context& context, const raftpb::Message& message) {
  constexpr std::size_t kMaxQueued = 16;
  Sequence<raftpb::Message>& queue = context.memory.snap_send.asked;
  /// True if the queue of snapshots to send has room.
  if (queue.size() < kMaxQueued) queue.push_back(message);
}

// Nothing waits for a reply, or repeats a message that is lost. Raft copes with both.
void send_messages(Context& context, const std::vector<raftpb::Message>& messages) {
  for (const raftpb::Message& message : messages) {
    const std::uint32_t to = number_of(context.member, message.to);
    if (to == 0) continue;  // its address is not known yet
    if (message.type == raftpb::MessageType::Snap) {
      ask_for_merge(context, message);
      continue;
    }
    // Entries have a connection of their own, so that a large one cannot hold up heartbeats and votes.
    const bool is_append = message.type == raftpb::MessageType::App;
    context.send(member_address(to), is_append ? Channel::Append : Channel::General, message);
  }
}

// -- Saving

// All of `state` is saved. If a user switches one of these rules off, that part is replaced by what the log alone would
// tell a restarted member.
raftpb::HardState state_to_persist(const raft::Log& log, raftpb::HardState state) {
  // Without its term, a restarted member would let a deposed leader commit over its successor (Figure 2).
  if (!follows(SafetyRule::PersistTerm)) state.term = log.last_entry().term;
  // Without its vote, it could vote again in the same term (Figure 2).
  if (!follows(SafetyRule::PersistVote)) state.vote = raft::kNobody;
  return state;
}

// The records reach only the page cache. Returns what it takes to make them durable. A member that cannot write must
// not go on, so must() stops it.
wal::Next write_to_wal(Context& context, const raft::Ready& ready) {
  VolatileState& memory = context.memory;
  raftpb::HardState state;  // stays empty if it has not changed
  if (ready.hard_state) {
    memory.saved_hard_state = *ready.hard_state;
    state = state_to_persist(memory.raft.log(), *ready.hard_state);
  }
  return must(context.effects, memory.wal.write(context.member.edit_disk(), ready.entries, state),
              "failed to save Raft hard state and entries");
}

// Returns `next`, which runs when the disk has had the time for an fsync.
RaftPhase await_disk(const Context& context, RaftLane& lane, RaftPhase next) {
  lane.due = context.when_synced();
  lane.cut = wal::CutPhase::CloseTail;  // where WalCut begins
  return next;
}

// Raft reads its log from this copy in memory. The WAL is read only at a restart.
void append_to_storage(raft::Storage& storage, const raft::Ready& ready) {
  if (!ready.entries.empty()) storage.append(ready.entries);
  if (ready.hard_state) storage.set_hard_state(*ready.hard_state);
}

}  // namespace

// -- The loop

// A crash can fall between any two phases, so their order is what makes Raft's promises durable.
RaftPhase raft_loop(Context& context, RaftLane& lane) {
  VolatileState& memory = context.memory;
  switch (lane.phase) {
    case RaftPhase::TakeReady:  // waits until Raft has something to save, send or apply
      take_from_raft(context, lane);
      hand_to_apply(context, lane);
      if (has_lost_leadership(memory)) return RaftPhase::Demote;
      if (lane.has_snapshot()) return begin_leader_snapshot(context, lane);
      if (lane.leader && !lane.ready->messages.empty()) return RaftPhase::LeaderSend;
      return lane.has_something_to_save() ? RaftPhase::WalWrite : RaftPhase::Append;

    // A leader sends before its fsync, so that all disks write in parallel (thesis 10.2.1).
    case RaftPhase::LeaderSend:
      send_messages(context, lane.ready->messages);
      return lane.has_something_to_save() ? RaftPhase::WalWrite : RaftPhase::Append;

    case RaftPhase::WalWrite: {  // waits while the snapshot lane uses the WAL
      const wal::Next next = write_to_wal(context, *lane.ready);
      if (next == wal::Next::Cut) return await_disk(context, lane, RaftPhase::WalCut);
      // The leader counts this member's reply as a durable copy, which a power failure must not erase (Figure 2).
      if (next == wal::Next::Sync && follows(SafetyRule::FsyncBeforeReply))
        return await_disk(context, lane, RaftPhase::WalSync);
      // A new commit index alone needs no fsync. If a crash loses it, the member learns it again.
      return after_wal_write(context, lane);  // to Append
    }

    case RaftPhase::WalSync:  // waits for the disk
      must(context, memory.wal.sync(context.member.edit_disk()), "failed to sync the WAL");
      return after_wal_write(context, lane);  // to Append

    // A follower sends only now, when its disk has the vote or the entries that its replies promise.
    case RaftPhase::Append:  // on a follower, waits until a committed membership change is applied
      append_to_storage(memory.raft.storage(), *lane.ready);
      if (!lane.leader) send_messages(context, lane.ready->messages);
      return RaftPhase::Advance;

    // A leader counts its own copy from here on. Once a majority has an entry, a later Ready lists it as committed.
    case RaftPhase::Advance:
      memory.raft.advance(raft_io(context));
      after_raft(context);
      lane.ready = CopyOnWrite<raft::Ready>();
      return RaftPhase::TakeReady;

    // The detours: a lost leadership, a full WAL segment, and a snapshot from the leader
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

// -- What each phase waits for

Readiness raft_readiness(const ConstContext& context) {
  const VolatileState& memory = context.memory;
  const RaftLane& lane = memory.raft_lane;
  switch (lane.phase) {
    case RaftPhase::TakeReady:
      /// Go on only if raft has something to be done.
      if (!memory.raft.has_ready()) return kBlocked;
      return kReady;

    case RaftPhase::WalWrite:
    case RaftPhase::RecordSnap:
      /// Go on only if nobody else writes to the log.
      if (memory.snapshot.phase == SnapshotLane::Phase::SyncRecord) return kBlocked;
      return kReady;

    case RaftPhase::WalSync:
    case RaftPhase::WalCut:
    case RaftPhase::SyncSnap:
    case RaftPhase::SyncRecord:
    case RaftPhase::SyncState: return ready_at(lane.due);

    case RaftPhase::Append:
      /// Go on only if the configuration change is applied.
      if (memory.apply.jobs_done < lane.wait_conf_job) return kBlocked;
      return kReady;

    case RaftPhase::LeaderSend:
    case RaftPhase::Advance:
    case RaftPhase::Demote:
    case RaftPhase::SaveSnap:
    case RaftPhase::StoreSnap:
    case RaftPhase::Release: return kReady;
  }
  return kBlocked;
}

}  // namespace orrery::server
