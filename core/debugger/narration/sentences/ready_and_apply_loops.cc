// Sentences for each phase of the Raft lane (etcd's Ready loop) and the apply lane.
#include <algorithm>

#include "base/strings/plural.h"
#include "narration/entry_durability.h"
#include "narration/key_and_entry_format.h"
#include "narration/sentence_conditions.h"
#include "sim/heartbeats.h"

namespace orrery::narration {
namespace {

using raftpb::MessageType;

bool sends_only_beats(const raft::Ready& ready) {
  return std::ranges::all_of(ready.messages,
                             [](const auto& one) { return sim::is_heartbeat(one); });
}

// Whether the Ready has nothing to persist and only heartbeats or their replies to send.
bool only_beats(const raft::Ready& ready) {
  return ready.entries.empty() && !ready.hard_state && ready.snapshot.empty() &&
         sends_only_beats(ready);
}

// "n1", "n1 and n2", "4 members"
std::string several(const StepScene& s, const std::vector<NodeId>& ids) {
  if (ids.size() > 2) return text("{} members", ids.size());
  if (ids.size() < 2) return ids.empty() ? "no member" : s.name(ids.front());
  const auto [first, second] = std::minmax({s.name(ids[0]), s.name(ids[1])});
  return text("{} and {}", first, second);
}

bool gathers_answer_to_beat(const StepScene& s, SentenceValues& /*v*/) {
  const raft::Ready& ready = *s.is->raft_lane.ready;
  return !ready.messages.empty() && only_beats(ready) &&
         s.is->apply.jobs_taken == s.was->apply.jobs_taken;
}

bool gathers_beats(const StepScene& s, SentenceValues& v) {
  return s.is->raft.is_leader() && gathers_answer_to_beat(s, v);
}

bool has_only_beats(const StepScene& s, SentenceValues& /*v*/) {
  return only_beats(ready_of(s));
}

bool answers_beat(const StepScene& s, SentenceValues& v) {
  return has_only_beats(s, v) && !ready_of(s).messages.empty();
}

bool has_sent_beats(const StepScene& s, SentenceValues& v) {
  return answers_beat(s, v) && s.was->raft_lane.leader;
}

// Sets {sent} to the entries in the Ready's messages and {who} to their recipients.
bool sends_entries(const StepScene& s, SentenceValues& v) {
  std::vector<NodeId> to;
  std::optional<EntrySpan> span;
  for (const raftpb::Message& message : ready_of(s).messages) {
    if (message.type != MessageType::App || message.entries.empty()) continue;
    if (std::ranges::find(to, message.to) == to.end()) to.push_back(message.to);
    if (!span) span = EntrySpan{message.entries.front().index, message.entries.back().index};
    span->first = std::min(span->first, message.entries.front().index);
    span->last = std::max(span->last, message.entries.back().index);
  }
  if (!span) return false;
  v.set_span("sent", span->first, span->last);
  v.set("who", several(s, to));
  return true;
}

bool sends_fresh_entries(const StepScene& s, SentenceValues& v) {
  return sends_entries(s, v) && v.about().last_entry > end_on_disk(*s.was);
}

bool sends_beats(const StepScene& s, SentenceValues& /*v*/) {
  return sends_only_beats(ready_of(s));
}

bool sends_commit(const StepScene& s, SentenceValues& v) {
  std::vector<NodeId> to;
  for (const raftpb::Message& message : ready_of(s).messages) {
    if (message.type != MessageType::App) return false;
    if (std::ranges::find(to, message.to) == to.end()) to.push_back(message.to);
  }
  v.set("who", several(s, to));
  return true;
}

bool writes_entries(const StepScene& s, SentenceValues& /*v*/) {
  return !ready_of(s).entries.empty();
}

bool writes_vote(const StepScene& s, SentenceValues& /*v*/) {
  const raftpb::HardState& known = s.was->raft.storage().hard_state();
  const auto& now = ready_of(s).hard_state;
  return now && (now->term != known.term || now->vote != known.vote);
}

bool sends_nothing(const StepScene& s, SentenceValues& /*v*/) {
  return s.was->raft_lane.leader || ready_of(s).messages.empty();
}

template <MessageType kType>
bool sends(const StepScene& s, SentenceValues& /*v*/) {
  return std::ranges::count(ready_of(s).messages, kType, &raftpb::Message::type) > 0;
}

// -- apply

bool begins_install(const StepScene& s, SentenceValues& /*v*/) {
  return s.is->apply.install.has_value();
}

bool begins_merge(const StepScene& s, SentenceValues& /*v*/) {
  return s.was->apply.jobs.empty();
}

bool skips_known_entry(const StepScene& s, SentenceValues& /*v*/) {
  const raftpb::Entry* entry = current_entry(s.was->apply);
  return entry != nullptr && entry->index <= s.was->consistent;
}

bool writes_row(const StepScene& s, SentenceValues& v) {
  const auto& was = s.was->apply.cursor.txn.changes;
  const auto& is = s.is->apply.cursor.txn.changes;
  if (is.size() <= was.size()) return false;
  const mvccpb::KeyValue& change = is.back();
  v.set("change", mvcc::is_tombstone(change)
                      ? text("a tombstone for {}", shown_key(change.key))
                      : text("{} = {}", shown_key(change.key), shown(change.value)));
  return true;
}

bool looks_for_watchers(const StepScene& s, SentenceValues& v) {
  const auto& changes = s.was->apply.cursor.txn.changes;
  if (changes.empty()) return false;
  v.set("rev", s.was->apply.cursor.txn.revision());
  const std::size_t found = s.is->apply.notify.sends.size();
  v.set("count", found == 0 ? "no watchers" : count_text(found, "watcher"));
  return true;
}

bool wakes_client(const StepScene& s, SentenceValues& v) {
  const std::uint64_t* no = s.was->waiters.find(s.was->apply.request_id);
  const server::HandlerLane* handler = no == nullptr ? nullptr : s.was->handlers.find(*no);
  if (handler == nullptr || handler->client.no == 0) return false;
  set_client_values(handler->client, v);
  return true;
}

}  // namespace

constexpr auto kLogWorkRows = std::to_array<SentenceTemplate>({
    // raftNode.start
    {"raft take-ready", kQuiet, kNeutral, gathers_beats,
     "{n}'s Raft loop takes a Ready with heartbeats.",
     "A leader sends heartbeats so that no follower's election timeout fires."},
    {"raft take-ready", kQuiet, kNeutral, gathers_answer_to_beat,
     "{n}'s Raft loop takes a Ready with a heartbeat reply.",
     "The leader uses heartbeat replies to check that it still has a quorum."},
    {"raft take-ready", kDetail, kNeutral, kAlways, "{n}'s Raft loop takes the next Ready.",
     "Raft has state to persist, messages to send or entries to apply.",
     "A Ready is a batch of state to persist, messages to send and entries to apply."},
    {"raft demote", kDetail, kNeutral, kAlways,
     "{n} demotes its lessor (lease manager) and stops expiring leases.",
     "{n} is no longer the leader, and only the leader expires leases.",
     "The lessor is etcd's lease manager. Only the leader's lessor counts down the TTLs."},
    {"raft leader-send", kStory, kNeutral, sends_fresh_entries,
     "{n} sends AppendEntries with {sent} to {who} before fsync.",
     "The followers need {sent} and do not have to wait for {n}'s own fsync.",
     "The leader sends before its own fsync, so all disks write in parallel."},
    {"raft leader-send", kStory, kNeutral, sends_entries,
     "{n} sends {sent} to {who} in AppendEntries.",
     "The leader replicates its log to every follower that is behind.",
     "A follower that is behind receives the entries from its nextIndex on."},
    {"raft leader-send", kQuiet, kNeutral, sends_beats, "{n} sends heartbeats.",
     "A leader sends heartbeats so that no follower's election timeout fires.",
     "A heartbeat resets each follower's election timeout."},
    {"raft leader-send", kDetail, kNeutral, sends_commit, "{n} sends its commitIndex to {who}.",
     "The leader uses an empty AppendEntries to pass on its commitIndex."},
    {"raft leader-send", kDetail, kNeutral, kAlways, "{n} sends its pending Raft messages.",
     "A leader may send messages before it writes to its WAL."},
    {"raft save-snap", kStorage, kNeutral, kAlways, "{n} writes the snapshot file.",
     "The leader sent InstallSnapshot. The snapshot must be on disk before the entries that follow "
     "it."},
    {"raft sync-snap", kStorage, kNeutral, kAlways, "{n} fsyncs the snapshot file.",
     "Only data that has been fsynced is sure to survive a crash."},
    {"raft record-snap", kStorage, kNeutral, kAlways, "{n} writes a snapshot record to its WAL.",
     "Recovery uses a snapshot only if the WAL has a record of it."},
    {"raft sync-record", kStorage, kNeutral, kAlways, "{n} fsyncs the snapshot record in its WAL.",
     "Only data that has been fsynced is sure to survive a crash.",
     "From here on, a restart can recover from this snapshot."},
    {"raft wal-write", kStorage, kNeutral, writes_entries,
     "{n} writes {e} to its WAL, but has not fsynced yet.",
     "Until now {e} existed only in memory, which a crash erases.",
     "The WAL is the write-ahead log. A crash before fsync can lose this write."},
    {"raft wal-write", kStorage, kNeutral, writes_vote, "{n} writes its term and vote to its WAL.",
     "currentTerm or votedFor has changed, and both must survive a crash.",
     "etcd stores currentTerm, votedFor and commitIndex together as the HardState."},
    {"raft wal-write", kDetail, kNeutral, kAlways, "{n} writes its commitIndex to its WAL.",
     "The member's commitIndex has advanced. This change alone needs no fsync."},
    {"raft wal-cut", kStorage, kNeutral, kAlways,
     "{n}'s WAL segment is full, so it starts a new one.",
     "The WAL is split into segment files so that old ones can be deleted."},
    {"raft sync-state", kDetail, kNeutral, kAlways, "{n} fsyncs its WAL.",
     "Everything that the member has written to the WAL must survive a crash."},
    {"raft store-snap", kDetail, kNeutral, kAlways,
     "{n} resets its Raft log to start after the snapshot.",
     "The snapshot replaces the entries that it covers."},
    {"raft release", kDetail, kNeutral, kAlways,
     "{n} unlocks its old WAL segments so that they can be purged.",
     "A newer snapshot covers all entries in the old WAL segments."},
    {"raft append", kQuiet, kNeutral, has_sent_beats, "{n} has sent its heartbeats.",
     "A leader sends heartbeats so that no follower's election timeout fires."},
    {"raft append", kQuiet, kNeutral, answers_beat, "{n} replies to a heartbeat.",
     "The leader uses heartbeat replies to check that it still has a quorum."},
    {"raft append", kQuiet, kNeutral, has_only_beats, "{n} has no messages to send.",
     "This Ready contains no messages."},
    {"raft append", kDetail, kNeutral, sends_nothing, "{n} updates its in-memory Raft storage.",
     "The WAL write is finished, and {n} has no messages left to send."},
    {"raft append", kDetail, kNeutral, sends<MessageType::PreVote>,
     "{n}'s PreVote requests go out.",
     "PreVote changes neither term nor vote, so it needs no fsync first."},
    {"raft append", kDetail, kNeutral, sends<MessageType::Vote>,
     "{n}'s RequestVote messages go out.",
     "The candidate's new term and its vote for itself are on disk, so it may ask for votes."},
    {"raft append", kDetail, kNeutral, sends<MessageType::PreVoteResp>,
     "{n} sends its PreVote reply.", "A PreVote reply is not binding, so it needs no fsync first."},
    {"raft append", kDetail, kNeutral, sends<MessageType::VoteResp>,
     "{n} sends its RequestVote reply.",
     "The member's term and vote are on disk, so a crash cannot make it vote differently."},
    {"raft append", kDetail, kNeutral, kAlways, "{n} sends its pending Raft messages.",
     "A follower sends only after its WAL write, so a crash cannot undo what it acknowledges."},
    {"raft advance", kQuiet, kNeutral, has_only_beats,
     "{n} calls Advance to tell Raft that this Ready is processed.",
     "This Ready contained only heartbeats, so there was nothing to write to disk."},
    {"raft advance", kDetail, kNeutral, kAlways,
     "{n} calls Advance to tell Raft that this Ready is processed.",
     "The member has persisted the Ready's state and sent its messages."},
    // EtcdServer.applyAll
    {"apply begin", kDetail, kNeutral, begins_install,
     "{n} starts to install the leader's snapshot.",
     "The leader has compacted the log entries that {n} needs, so it sent a snapshot."},
    {"apply begin", kDetail, kNeutral, begins_merge,
     "{n} starts to prepare a snapshot for a follower.",
     "A follower needs log entries that {n} has already compacted."},
    {"apply begin", kDetail, kNeutral, skips_known_entry,
     "{n} skips {e}: its backend already includes it.",
     "After a restart, {n} replays its log but skips the entries that its backend already "
     "includes.",
     "The backend records the last entry that it includes, which etcd calls the consistent index."},
    {"apply begin", kDetail, kNeutral, kAlways, "{n} starts to apply {e}.",
     "{E} is committed and is next in log order.",
     "To apply an entry is to execute it on the state machine, the key-value store."},
    {"apply take-tx", kDetail, kNeutral, kAlways, "{n} locks its backend for a write transaction.",
     "The backend allows only one writer at a time."},
    {"apply change", kStorage, kNeutral, writes_row,
     "{n} writes {change}, but readers cannot see it yet.",
     "A committed entry requests this change.",
     "Readers see a new revision only when its write transaction ends."},
    {"apply change", kDetail, kNeutral, kAlways, "{n} applies {e}.",
     "{E} is committed and is next in log order."},
    {"apply notify", kDetail, kNeutral, looks_for_watchers,
     "{n} applies {e} as revision {rev} and finds {count} to notify.",
     "Each write is matched against the keys and ranges of the synced watchers.",
     "Synced watchers are up to date, and are notified as part of each write."},
    {"apply notify", kDetail, kNeutral, kAlways, "{n} looks for synced watchers to notify.",
     "The store has a new revision."},
    {"apply send-watch", kDetail, kNeutral, kAlways,
     "{n} checks a watcher and has no events to send it.",
     "The watcher was canceled in the meantime, or it filters out these events."},
    {"apply end", kDetail, kNeutral, kAlways,
     "{n} ends the write transaction and unlocks its backend.",
     "All changes of the entry are written, so readers may see them."},
    {"apply applied", kDetail, kNeutral, kAlways, "{n} advances its applied index to {e}.",
     "The request in the entry has been executed or rejected.",
     "The applied index (lastApplied) is the last entry that the state machine has executed."},
    {"apply wake", kDetail, kNeutral, wakes_client,
     "{n} passes the applied entry's result to the handler of {c}'s request.",
     "{c}'s request was committed, and {n} has applied it."},
    {"apply wake", kDetail, kNeutral, kAlways,
     "{n} passes the applied entry's result to the handler of its own request.",
     "{n} proposed the entry itself and has now applied it."},
    {"apply decide", kDetail, kNeutral, kAlways,
     "{n} triggers a snapshot so that it can compact its log.",
     "The number of entries applied since the last snapshot exceeds --snapshot-count."},
    {"apply commit-first", kDetail, kNeutral, kAlways,
     "{n} commits its backend before it takes a snapshot.",
     "A snapshot must not cover entries that the backend file lacks."},
    {"apply await-snapshot", kDetail, kNeutral, kAlways,
     "{n} resumes applying entries: the snapshot is complete.",
     "The apply loop was waiting for the snapshot."},
    {"apply commit-merge", kDetail, kNeutral, kAlways,
     "{n} commits its backend before it sends a snapshot.",
     "The snapshot must include every applied entry."},
    {"apply merge", kDetail, kNeutral, kAlways,
     "{n} attaches a copy of its backend file to the InstallSnapshot message.",
     "A follower needs log entries that {n} has already compacted."},
    {"install: rename", kStorage, kNeutral, kAlways,
     "{n} replaces its backend file with the received snapshot.",
     "The old backend cannot catch up, because the leader has compacted the log entries that {n} "
     "needs."},
    {"install: open", kDetail, kNeutral, kAlways,
     "{n} opens the received snapshot as its new backend.",
     "The snapshot's file has replaced the old backend file."},
    {"install: index", kDetail, kNeutral, kAlways,
     "{n} reads the consistent index (last applied entry) from the received snapshot.",
     "The consistent index tells the member which entry to apply next."},
    {"install: lessor", kDetail, kNeutral, kAlways,
     "{n} restores its leases from the received snapshot.",
     "The leases in memory came from the backend that the snapshot replaced."},
    {"install: store", kDetail, kNeutral, kAlways,
     "{n} rebuilds its key index from the received snapshot.",
     "The key index in memory came from the backend that the snapshot replaced."},
    {"install: alarms", kDetail, kNeutral, kAlways,
     "{n} restores its alarms from the received snapshot.",
     "The alarms in memory came from the backend that the snapshot replaced."},
    {"install: auth", kDetail, kNeutral, kAlways,
     "{n} restores its users and roles from the received snapshot.",
     "The users and roles in memory came from the backend that the snapshot replaced."},
    {"install: members", kDetail, kNeutral, kAlways, "{n} restores the cluster membership.",
     "The membership in memory predates the snapshot."},
});
constexpr RowTable kLogWork = kLogWorkRows;

}  // namespace orrery::narration
