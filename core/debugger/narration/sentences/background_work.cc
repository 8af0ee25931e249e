// Sentences for the lanes other than Raft and apply: backend commits, compaction, watchers, reads, leases, snapshots
// and request handlers.
#include "base/strings/plural.h"
#include "narration/key_and_entry_format.h"
#include "narration/sentence_conditions.h"

namespace orrery::narration {
namespace {

using server::CommitFrame;
using server::HandlerLane;
using server::LaneKind;

const HandlerLane* handler_of(const StepScene& s) {
  return s.runs_on(LaneKind::Handler) ? s.was->handlers.find(s.lane->no) : nullptr;
}

// Returns the handler after the step, or null if it has finished.
const HandlerLane* handler_now(const StepScene& s) {
  return s.runs_on(LaneKind::Handler) ? s.is->handlers.find(s.lane->no) : nullptr;
}

const CommitFrame* frame_of(const StepScene& s) {
  const auto get = [](const std::optional<CommitFrame>& frame) {
    return frame ? &*frame : nullptr;
  };
  if (s.on_lane(LaneKind::Apply)) return get(s.was->apply.commit);
  if (s.on_lane(LaneKind::Commit)) return get(s.was->commit.commit);
  if (s.on_lane(LaneKind::Compact)) return get(s.was->compact.commit);
  const HandlerLane* handler = handler_of(s);
  if (handler == nullptr) return nullptr;
  return server::commit_of(*handler);
}

const server::StreamLane* stream_of(const StepScene& s) {
  const bool is_stream = s.on_lane(LaneKind::StreamRecv) || s.on_lane(LaneKind::StreamSend);
  return s.runs() && is_stream ? s.was->streams.find(s.lane->no) : nullptr;
}

// -- backend commits

bool begins_commit(const StepScene& s, SentenceValues& v) {
  v.set("last", s.is->consistent_in_tx);
  return true;
}

bool writes_pages(const StepScene& s, SentenceValues& v) {
  const CommitFrame* frame = frame_of(s);
  if (frame == nullptr) return false;
  v.set("count", count_text(frame->plan.data.size(), "page"));
  return true;
}

// -- compaction, leases, reads

// A last batch that deletes nothing needs no commit.
bool ends_compaction(const StepScene& s, SentenceValues& v) {
  if (!s.on_lane(LaneKind::Compact) || s.is->compact.jobs.size() >= s.was->compact.jobs.size())
    return false;
  v.set("rev", s.was->compact.jobs.front().revision);
  return true;
}

bool compacts_batch(const StepScene& s, SentenceValues& v) {
  v.set("count", count_text(s.is->compact.jobs.front().job.rows_deleted -
                                s.was->compact.jobs.front().job.rows_deleted,
                            "record"));
  return true;
}

bool compacts_last_batch(const StepScene& s, SentenceValues& v) {
  return s.is->compact.last_batch_done && compacts_batch(s, v);
}

bool commits_batch(const StepScene& s, SentenceValues& v) {
  if (!s.on_lane(LaneKind::Compact)) return false;
  // A job that follows an interrupted one does not count what that one deleted.
  const mvcc::CompactionJob& job = s.was->compact.jobs.front().job;
  v.set("count", text("{} deleted {}", count_text(job.rows_deleted, "record"),
                      job.stores_hash ? "so far" : "since it resumed"));
  return true;
}

bool proposes_lease_end(const StepScene& s, SentenceValues& v) {
  if (s.is->lease_lane.workers <= s.was->lease_lane.workers) return false;
  v.set("lease", describe_lease(s.was->lease_lane.expired.front()));
  return true;
}

bool asks_for_compaction(const StepScene& s, SentenceValues& v) {
  if (s.is->compactor.compacted == s.was->compactor.compacted) return false;
  v.set("rev", s.is->compactor.compacted);
  return true;
}

bool knows_no_leader(const StepScene& s, SentenceValues& /*v*/) {
  return s.is->raft.leader() == NodeId(0);
}

bool learns_read_index(const StepScene& s, SentenceValues& v) {
  if (s.is->read.phase != server::ReadLane::Phase::WaitApplied) return false;
  v.set("last", s.is->read.index);
  return true;
}

bool gives_up_read(const StepScene& s, SentenceValues& /*v*/) {
  return s.is->read.phase == server::ReadLane::Phase::Release;
}

// -- request handlers

bool refuses_call(const StepScene& s, SentenceValues& v) {
  const HandlerLane* now = handler_now(s);
  if (now == nullptr || !now->error || phase_of(*now) != server::CallPhase::Answer) return false;
  v.set("reason", describe_error(*now->error));
  return true;
}

bool opens_held_read(const StepScene& s, SentenceValues& /*v*/) {
  const HandlerLane* now = handler_now(s);
  return now != nullptr && held_read_of(*now) != nullptr;
}

bool reads_old_state(const StepScene& s, SentenceValues& /*v*/) {
  const HandlerLane* handler = handler_of(s);
  const auto* range = handler == nullptr ? nullptr : get_if<rpc::RangeRequest>(&handler->request);
  return range != nullptr && range->serializable;
}

bool password_outdated(const StepScene& s, SentenceValues& /*v*/) {
  const HandlerLane* now = handler_now(s);
  return now != nullptr && phase_of(*now) == server::CallPhase::CheckPassword;
}

// -- watches

bool ends_watcher(const StepScene& s, SentenceValues& /*v*/) {
  return s.is->watches.watchers().size() < s.was->watches.watchers().size();
}

bool sends_events(const StepScene& s, SentenceValues& v) {
  const server::StreamLane* stream = stream_of(s);
  if (stream == nullptr || stream->stream.outbox.empty()) return false;
  const rpc::WatchResponse& response = stream->stream.outbox.front();
  if (response.events.empty()) return false;
  v.set("rev", response.events.back().kv.mod_revision);
  return true;
}

bool compares_equal(const StepScene& s, SentenceValues& /*v*/) {
  return s.is->handlers.size() == s.was->handlers.size();
}

bool is_no_voter(const StepScene& s, SentenceValues& /*v*/) {
  return s.is != nullptr && !s.is->raft.cluster().is_voter(s.is->raft.id());
}

}  // namespace

bool is_itself_leader(const StepScene& s, SentenceValues& /*v*/) {
  return s.is->raft.is_leader();
}

bool is_own_call(const StepScene& s, SentenceValues& /*v*/) {
  const HandlerLane* handler = handler_of(s);
  return handler != nullptr && handler->client.no == 0;
}

void set_client_values(const server::Address& client, SentenceValues& v) {
  v.set("c", client.no == 0 ? "itself" : server::to_text(client));
  if (client.kind == server::Address::Kind::Client) v.about().client = client.no;
}

void set_lane_values(const StepScene& s, SentenceValues& v) {
  // A leader may send other entries than it writes, and the sentence must point at those that it names.
  const bool names_sent = v.about().last_entry != Index(0);
  if (s.on_lane(LaneKind::Raft) && !names_sent && !ready_of(s).entries.empty()) {
    v.set_span("e", ready_of(s).entries.front().index, ready_of(s).entries.back().index);
  }
  const raftpb::Entry* entry = s.on_lane(LaneKind::Apply) ? current_entry(s.was->apply) : nullptr;
  if (entry != nullptr) v.set_span("e", entry->index, entry->index);
  if (const HandlerLane* handler = handler_of(s)) {
    set_client_values(handler->client, v);
    v.set("what", describe_request(handler->request));
  }
  if (const server::StreamLane* stream = stream_of(s)) set_client_values(stream->client, v);
  if (s.on_lane(LaneKind::Transport)) {
    set_client_values(server::client_address(static_cast<std::uint32_t>(s.lane->no)), v);
  }
  const NodeId leader = s.is->raft.leader();
  v.set("leader", leader == NodeId(0) ? "unknown" : s.name(leader));
}

constexpr auto kOtherWorkRows = std::to_array<SentenceTemplate>({
    // backend commits, on any lane
    {"commit idle", kStorage, kNeutral, begins_commit,
     "{n} starts a backend commit, up to entry {last}.",
     "The backend batches writes and commits them periodically, by default every 100 ms.",
     "A backend commit writes applied changes to the bbolt file. It is not a Raft commit."},
    {"commit: hook", kStorage, kNeutral, begins_commit,
     "{n} starts a backend commit, up to entry {last}.",
     "Either the batch of backend writes is full, or an operation needs the backend file to be up "
     "to date.",
     "A backend commit writes applied changes to the bbolt file. It is not a Raft commit."},
    {"commit: write-pages", kStorage, kNeutral, writes_pages,
     "{n} writes {count} to its backend file.",
     "Only changed pages are written, and the old pages stay intact in case of a crash.",
     "bbolt is copy-on-write: it never overwrites a page that is in use."},
    {"commit: sync-pages", kStorage, kNeutral, kAlways,
     "{n} fsyncs the new backend pages. bbolt's meta page still points to the old ones.",
     "The new pages must be durable before the meta page refers to them."},
    {"commit: write-meta", kStorage, kNeutral, kAlways,
     "{n} writes bbolt's meta page, which now points to the new backend pages.",
     "Every page that the new meta page refers to is already on disk.",
     "Until the next fsync, a crash can still undo this backend commit."},
    {"commit: sync-meta", kStorage, kSafe, ends_compaction,
     "{n} commits the last batch of its compaction at revision {rev}.",
     "A backend commit takes effect atomically when its meta page reaches the disk.",
     "The same commit marks the compaction finished, so a restart does not repeat it."},
    {"commit: sync-meta", kStorage, kSafe, commits_batch,
     "{n} commits a batch of its compaction: {count}.",
     "A backend commit takes effect atomically when its meta page reaches the disk.",
     "Each batch survives a crash, and the compaction then resumes after the restart."},
    {"commit: sync-meta", kStorage, kSafe, kAlways,
     "{n} fsyncs bbolt's meta page: the backend commit is durable.",
     "A backend commit takes effect atomically when its meta page reaches the disk."},
    // compaction
    {"compact index-pass", kDetail, kNeutral, kAlways,
     "{n} removes compacted revisions from its key index.",
     "A compaction was committed, and {n} has applied it.",
     "The index is only in memory. The records are still in the backend, and go in batches."},
    {"compact batch", kStorage, kNeutral, ends_compaction,
     "{n} finds nothing more to delete for its compaction at revision {rev}.",
     "The key index no longer refers to the records of the compacted revisions.",
     "The next backend commit marks the compaction finished on disk."},
    {"compact batch", kStorage, kNeutral, compacts_last_batch,
     "{n} deletes {count} from its backend in the compaction's last batch.",
     "The key index no longer refers to the records of the compacted revisions.",
     "Until the batch is committed, a crash undoes it."},
    {"compact batch", kStorage, kNeutral, compacts_batch,
     "{n} deletes {count} from its backend in one batch of the compaction.",
     "The key index no longer refers to the records of the compacted revisions.",
     "Until the batch is committed, a crash undoes it."},
    {"compact sleep", kDetail, kNeutral, kAlways, "{n} resumes its compaction.",
     "Some compacted revisions still have to be deleted from the backend.",
     "Compaction pauses between batches so that writes can proceed."},
    // watchers
    {"sync-watchers choose", kDetail, kNeutral, kAlways,
     "{n} selects up to 512 unsynced watchers to bring up to date.",
     "Unsynced watchers are behind the current revision and must catch up."},
    {"sync-watchers scan", kStory, kNeutral, kAlways,
     "{n} scans its history for the events that unsynced watchers missed.",
     "One scan of the backend serves the whole batch of unsynced watchers.",
     "syncWatchersLoop replays history until each unsynced watcher has caught up."},
    {"sync-watchers send", kDetail, kNeutral, kAlways,
     "{n} checks a watcher and has no events to send it.",
     "The missed revisions changed no watched key, or the watcher has since been canceled."},
    {"sync-victims take", kDetail, kNeutral, kAlways,
     "{n} starts to retry its victims, the watchers whose channels were full.",
     "Their clients may have read some events since the last attempt, which frees space in the "
     "channels."},
    {"sync-victims retry", kDetail, kNeutral, kAlways,
     "{n} retries a victim (blocked watcher), but the watch channel is still full.",
     "The watcher's client has not read enough events to make room."},
    {"sync-victims settle", kDetail, kNeutral, kAlways,
     "{n} removes unblocked watchers from its victims list.",
     "The pending events of these watchers are now in their channels."},
    {"sync-victims put-back", kDetail, kNeutral, kAlways,
     "{n} keeps the blocked watchers on its victims list for a later retry.",
     "The channels of these watchers are still full."},
    {"stream-recv request", kDetail, kNeutral, ends_watcher, "{n} cancels one of {c}'s watchers.",
     "{c} sent a cancel request."},
    {"stream-recv request", kDetail, kNeutral, kAlways,
     "{n} reads the next request on {c}'s watch stream.",
     "{c} sent the request on its watch stream."},
    {"stream-send event", kDetail, kNeutral, kAlways,
     "{n} dequeues the next response from {c}'s watch channel.",
     "The channel holds events or a progress notification for {c}."},
    {"stream-send control", kDetail, kNeutral, kAlways,
     "{n} dequeues its response to {c}'s request to create or cancel a watch.",
     "{c} sent a request to create or cancel a watch."},
    {"stream-send response", kDetail, kNeutral, sends_events,
     "{n} sends {c} watch events up to revision {rev}.",
     "{c} watches a key that revision {rev} changed."},
    {"stream-send response", kDetail, kNeutral, kAlways,
     "{n} sends {c} a watch response without events.",
     "The response reports the creation, cancellation or progress of {c}'s watch."},
    {"stream-send progress", kDetail, kNeutral, kAlways,
     "{n} sends progress notifications to {c}'s idle watchers.",
     "{c} asked for periodic progress notifications."},
    {"transport frame", kDetail, kNeutral, kAlways, "{n} sends {c} part of a response.",
     "{c}'s HTTP/2 flow-control window has room for another frame."},
    // reads
    {"read send-read-index", kStory, kNeutral, knows_no_leader,
     "{n} cannot send ReadIndex: it knows of no leader.",
     "Only a leader can confirm the current commitIndex.",
     "A linearizable read needs the leader's commitIndex, which ReadIndex asks for."},
    {"read send-read-index", kStory, kNeutral, is_itself_leader,
     "{n} starts ReadIndex: it confirms its leadership with a round of heartbeats.",
     "A client wants a linearizable read, and a newer leader may have been elected.",
     "Without this leadership check, a deposed leader could return stale data."},
    {"read send-read-index", kStory, kNeutral, kAlways,
     "{n} sends ReadIndex to the leader, {leader}.",
     "A client wants a linearizable read, and {n}'s store may be behind.",
     "ReadIndex asks the leader for its commitIndex, which a linearizable read must see."},
    {"read wait-index", kDetail, kNeutral, learns_read_index,
     "{n} has its read index: it must apply entry {last} before serving the read.",
     "The leader confirmed its leadership with a quorum and returned its commitIndex."},
    {"read wait-index", kDetail, kNeutral, gives_up_read,
     "{n} stops waiting for the ReadIndex reply.",
     "The request timed out, or the leader changed, before the reply arrived."},
    {"read wait-index", kDetail, kNeutral, kAlways, "{n} retries ReadIndex.",
     "No reply to the ReadIndex request has arrived yet."},
    {"read wait-applied", kDetail, kNeutral, kAlways, "{n}'s applied index reaches the read index.",
     "The member has applied every entry that the linearizable read must see."},
    // leases, tokens, automatic compaction
    {"lease find", kDetail, kNeutral, kAlways, "{n} checks for expired leases.",
     "Only the leader expires leases, and it checks every 500 ms."},
    {"lease revoke", kStory, kNeutral, proposes_lease_end, "{n} proposes to revoke lease {lease}.",
     "{n} treats lease {lease} as expired. Every member must revoke it at the same position in the "
     "log.",
     "Expiry goes through the log, so every member deletes the same keys."},
    {"lease revoke", kDetail, kNeutral, kAlways, "{n} does not revoke a lease: it was renewed.",
     "A keep-alive renewed the lease just before it would have been revoked."},
    {"tokens expire", kDetail, kNeutral, kAlways, "{n} deletes expired auth tokens.",
     "A token expires when it is not used within its TTL."},
    {"compactor sample", kStory, kNeutral, asks_for_compaction,
     "{n}'s auto-compactor proposes a compaction at revision {rev}.",
     "Auto-compaction is configured to keep only a limited history.",
     "Auto-compaction periodically discards old revisions."},
    {"compactor sample", kDetail, kNeutral, kAlways,
     "{n}'s auto-compactor records the current revision.",
     "The auto-compactor uses these samples to find the revisions that are older than the "
     "retention period."},
    // Raft snapshots
    {"snapshot create", kDetail, kNeutral, kAlways, "{n} creates a Raft snapshot in memory.",
     "The number of entries applied since the last snapshot exceeds --snapshot-count."},
    {"snapshot write-file", kStorage, kNeutral, kAlways, "{n} writes the snapshot file.",
     "With a snapshot file, a restart replays the log from the snapshot instead of from the first "
     "entry."},
    {"snapshot sync-file", kStorage, kNeutral, kAlways, "{n} fsyncs the snapshot file.",
     "Only data that has been fsynced is sure to survive a crash."},
    {"snapshot record", kStorage, kNeutral, kAlways, "{n} writes a snapshot record to its WAL.",
     "Recovery uses a snapshot only if the WAL has a record of it."},
    {"snapshot release", kDetail, kNeutral, kAlways,
     "{n} unlocks its old WAL segments so that they can be purged.",
     "The new snapshot covers all entries in the old WAL segments."},
    {"snapshot compact", kDetail, kNeutral, kAlways, "{n} compacts its in-memory Raft log.",
     "The snapshot covers the old entries. {n} discards all but the most recent ones, which slow "
     "followers may need."},
    {"snap-send settle", kDetail, kNeutral, kAlways,
     "{n} stops tracking a snapshot that it sent to a follower.",
     "The snapshot has arrived, or the transfer has timed out."},
    {"snap-receive write", kStorage, kNeutral, kAlways,
     "{n} writes the received snapshot to a temporary file.",
     "The leader has compacted the log entries that {n} needs, so it sent a snapshot."},
    {"snap-receive sync", kStorage, kNeutral, kAlways, "{n} fsyncs the received snapshot.",
     "Only data that has been fsynced is sure to survive a crash."},
    {"snap-receive rename", kStorage, kNeutral, kAlways,
     "{n} stores the received snapshot next to its backend file.",
     "The received snapshot replaces the backend only after Raft has accepted it."},
    {"snap-receive process", kDetail, kNeutral, kAlways,
     "{n} passes the InstallSnapshot message to Raft.",
     "The received snapshot is on disk, so Raft can now restore its log from it."},
    {"snap-receive reply", kDetail, kNeutral, kAlways,
     "{n} reports the result of the snapshot transfer to the sender.",
     "The member that sent the snapshot is waiting for the result of the transfer."},
    // file purging, version monitor, corruption checks
    {"purge purge", kDetail, kNeutral, kAlways, "{n} purges old WAL and snapshot files.",
     "The member has more old WAL and snapshot files than it is configured to keep."},
    {"versions ask", kDetail, kNeutral, kAlways, "{n} asks the other members for their versions.",
     "The leader chooses a cluster version that every member supports."},
    {"versions decide", kDetail, kNeutral, kAlways, "{n} determines the cluster version.",
     "Every member has reported its version, or the request to it has timed out."},
    {"corruption hash", kStory, kNeutral, kAlways,
     "{n} starts a corruption check: it compares store hashes with its peers.",
     "Periodic corruption checks are enabled. The same log must produce the same store."},
    {"corruption initial", kStory, kNeutral, kAlways,
     "{n} compares store hashes with its peers before it serves clients.",
     "The initial corruption check is enabled."},
    {"corruption judge-initial", kDetail, kNeutral, kAlways,
     "{n} passes the initial corruption check.",
     "Every peer that replied has the same hash at the same revision."},
    {"corruption confirm", kDetail, kNeutral, kAlways,
     "{n} starts a linearizable read for its corruption check.",
     "The check must compare hashes at an up-to-date revision."},
    {"corruption wait-confirm", kDetail, kNeutral, kAlways,
     "{n} finishes the linearizable read for its corruption check.",
     "The read ensures that {n}'s store is up to date before the hashes are compared."},
    {"corruption judge", kStory, kNeutral, compares_equal, "{n} finds no hash mismatch.",
     "Every peer that replied has the same hash at the same revision."},
    {"corruption judge", kStory, kLost, kAlways, "{n} finds a hash mismatch.",
     "Another member has different data at the same revision."},
    {"corruption judge-compared", kStory, kNeutral, compares_equal, "{n} finds no hash mismatch.",
     "Every peer that replied has the same hash at the same revision."},
    {"corruption judge-compared", kStory, kLost, kAlways, "{n} finds a hash mismatch.",
     "Another member has different data at the same revision."},
    // request handlers
    {"handler", kDetail, kNeutral, is_own_call,
     "{n} processes a request that it issued itself: {what}.",
     "A member handles its own internal requests like client requests."},
    {"handler wait-apply", kStory, kLost, kAlways,
     "{n} stops waiting for {c}'s request to be applied.",
     "The entry was not committed and applied before the request timed out.",
     "The entry may still be committed later."},
    {"handler", kStory, kLost, refuses_call, "{n} rejects {c}'s request: {reason}.",
     "{n} checked the request and could not execute it."},
    {"handler admit", kDetail, kNeutral, kAlways, "{n} accepts {c}'s request.",
     "The request is valid, and {c} is allowed to send it."},
    {"handler propose", kStory, kNeutral, kAlways,
     "{n} forwards {c}'s request to the leader, {leader}.",
     "Only the leader appends new entries to the log.",
     "A follower cannot append a write itself, so it sends the leader a proposal."},
    {"handler wait-read", kDetail, kNeutral, kAlways, "{n} can now serve {c}'s linearizable read.",
     "ReadIndex has confirmed that the member's store is up to date."},
    {"handler serve", kStory, kNeutral, opens_held_read, "{n} opens a read transaction for {c}.",
     "A failpoint holds the read before it looks at any key.",
     "An open read keeps its revision and its pages while writes go on."},
    {"handler read", kStory, kNeutral, kAlways,
     "{n} serves {c}'s read from the transaction that it opened earlier.",
     "The read is no longer held."},
    {"handler serve", kStory, kNeutral, reads_old_state,
     "{n} serves {c}'s serializable read from its local store.",
     "{c} asked for a serializable read, which contacts no other member.",
     "A serializable read skips ReadIndex. It is fast, but may return stale data."},
    {"handler serve", kStory, kNeutral, kAlways, "{n} serves {c}'s request from its local state.",
     "{n} has the data that {c} asked for."},
    {"handler check-password", kDetail, kNeutral, kAlways, "{n} checks {c}'s password.",
     "{c} is authenticating."},
    {"handler confirm", kDetail, kNeutral, password_outdated,
     "The auth settings changed during authentication, so {n} checks the password again.",
     "The auth revision shows that users or roles changed after the password was checked."},
    {"handler confirm", kDetail, kNeutral, kAlways,
     "The auth settings are unchanged since the password check, so {c} is authenticated.",
     "No user or role has changed since the password was checked."},
    {"handler renew", kDetail, kNeutral, kAlways,
     "{n} checks whether a lease has expired before renewing it.", "A client sent a keep-alive."},
    {"handler wait-revoked", kDetail, kNeutral, kAlways,
     "{n} checks whether the expired lease has been revoked.",
     "The lease has expired, and its revocation is going through the log."},
    {"handler refresh", kDetail, kNeutral, kAlways,
     "{n} checks the lease again before renewing it.",
     "The lease might have been revoked since {n}'s first check."},
    {"handler forward", kDetail, kNeutral, kAlways,
     "{n} forwards {c}'s lease request to the leader.",
     "Only the leader tracks the remaining TTL of a lease."},
    {"handler wait-peer", kDetail, kNeutral, kAlways,
     "{n} retries a request that only the leader can serve.",
     "The leader did not respond, or could not serve the request yet."},
    {"handler catch-up", kDetail, kNeutral, kAlways,
     "{n} has applied the committed entries, and can judge the promotion.",
     "A follower may acknowledge a new learner before {n} has applied its addition."},
    {"handler wait-leader", kDetail, kNeutral, kAlways,
     "{n} checks whether the leadership transfer has finished.",
     "{c} requested the transfer and is waiting for the result."},
    {"defrag: lock", kDetail, kNeutral, kAlways, "{n} locks its backend for defragmentation.",
     "A client requested defragmentation, which returns free pages to the file system.",
     "Defragmentation blocks all reads and writes on this member."},
    {"defrag: commit", kDetail, kNeutral, kAlways,
     "{n} commits its backend before defragmenting it.",
     "Defragmentation copies the backend file, and the copy must include every applied change."},
    {"defrag: copy", kStorage, kNeutral, kAlways,
     "{n} copies a batch of records to the defragmented backend file.",
     "The new file contains only live data and no free pages."},
    {"defrag: sync", kStorage, kNeutral, kAlways, "{n} fsyncs the defragmented backend file.",
     "The defragmented copy must be durable before it replaces the original."},
    {"defrag: rename", kStorage, kNeutral, kAlways,
     "{n} replaces its backend file with the defragmented copy.",
     "The copy is complete and on disk."},
    {"handler snapshot-commit", kDetail, kNeutral, kAlways,
     "{n} commits its backend before it sends a snapshot.",
     "{c} requested a snapshot, which must include every applied change."},
    {"handler snapshot-send", kDetail, kNeutral, kAlways, "{n} sends {c} a chunk of the snapshot.",
     "{c} requested a snapshot of the backend."},
    {"handler answer", kStory, kNeutral, kAlways, "{n} responds to {c}.",
     "{c}'s request has been executed or rejected."},
    // raft.node.run
    {"node tick", kQuiet, kNeutral, is_itself_leader,
     "{n}'s clock ticks toward its next heartbeat.",
     "Raft counts time in ticks. A leader sends heartbeats after a fixed number of ticks."},
    {"node tick", kQuiet, kNeutral, is_no_voter,
     "{n}'s clock ticks, but only a voter starts an election.",
     "{n} is a learner, or does not know yet that it is a voter, so it has no election timeout."},
    {"node tick", kQuiet, kNeutral, kAlways, "{n}'s clock ticks toward its election timeout.",
     "Raft counts time in ticks. A follower starts an election after too many ticks without a "
     "message from a leader."},
});
constexpr RowTable kOtherWork = kOtherWorkRows;

}  // namespace orrery::narration
