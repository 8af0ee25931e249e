#include "raft/replication.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/safety_rules.h"
#include "base/switches/bugs.h"
#include "raft/bugs.h"
#include "raft/extensions.h"
#include "raft/log_lines.h"
#include "raft/membership.h"
#include "raft/reads.h"

namespace orrery::raft {

// ---- 1. A proposal enters the leader's log

static std::unexpected<Error> proposal_dropped() {
  return fail(Errc::ProposalDropped, "raft proposal dropped");
}

Result<void> propose(State& raft, const Io& io, std::vector<raftpb::Entry> entries) {
  check(!entries.empty(), "a proposal has an entry");
  if (!takes_proposals(raft, io)) return proposal_dropped();
  if (auto admitted = admit_conf_changes(raft, io, entries); !admitted) return admitted;
  if (!append_entries(raft, io, std::move(entries))) return proposal_dropped();
  broadcast_append(raft, io);
  return {};
}

// In the paper, a follower sends its client to the leader. In etcd it passes the proposal on itself.
Result<void> on_propose(State& raft, const Io& io, const Message& m) {
  /// Go on only if this member knows a leader to forward the proposal to. It knows none from the moment that
  /// `raft.term` changes until the winner writes to it.
  if (raft.known_leader() == kNobody) {
    note_no_leader(raft, io, "proposal");
    return proposal_dropped();
  }
  /// Go on only if proposals may be forwarded.
  if (raft.config.disable_proposal_forwarding) {
    note_not_forwarded(raft, io);
    return proposal_dropped();
  }
  forward_to_leader(raft, m);
  return {};
}

// The leader's own copy counts toward the majority only once it is on disk, or a crash could erase a committed entry.
// So the leader acknowledges it to itself, with the same message as a follower, which waits for the fsync.
static void acknowledge_own_copy(State& raft, const Io& io, Index index) {
  /// Bug #14370: the entry at `index` counts while it is only in memory.
  if (raft.has_bug(Bug::RaftEmitsUnstableCommitted)) return bug_count_unwritten(raft, io, index);
  if (!follows(SafetyRule::LeaderCountsAfterFsync)) return bug_count_unwritten(raft, io, index);
  send(raft, MessageType::AppResp, raft.id()).index = index;
}

bool append_entries(State& raft, const Io& io, std::vector<raftpb::Entry> entries) {
  if (!reserve_uncommitted(raft, io, payload_bytes(entries))) return false;
  Index index = raft.log.last_index();
  for (raftpb::Entry& entry : entries) {
    entry.term = raft.term;
    entry.index = ++index;
  }
  raft.log.append(io, entries);
  acknowledge_own_copy(raft, io, index);
  return true;
}

// ---- 2. The leader sends it

ProgressMap fresh_progress(const State& raft) {
  ProgressMap all;
  const Index last = raft.log.last_index();
  for (const NodeId id : raft.cluster.members()) {
    Progress progress;
    // A wrong `next` costs one rejected message, so it can be optimistic. `match` must be proven (Figure 2). Heartbeats
    // tell a follower to commit as far as its `match`, so a guess could commit entries that differ from the leader's.
    progress.next = last + 1;
    progress.match = follows(SafetyRule::ResetMatchIndex) ? Index(0) : last;
    progress.inflights = empty_window(raft);
    progress.is_learner = raft.cluster.is_learner(id);
    // About its own log, the leader need not guess.
    if (id == raft.id()) {
      progress.match = last;
      progress.recent_active = true;
      progress.become_replicate();
    }
    all.add(id, std::move(progress));
  }
  return all;
}

void broadcast_append(State& raft, const Io& io) {
  for (const auto& [id, progress] : raft.leader().progress) {
    if (id != raft.id()) send_append(raft, io, id);
  }
}

bool send_append(State& raft, const Io& io, NodeId to, IfEmpty if_empty) {
  Progress& progress = *raft.leader().progress.find(to);
  /// Go on only if flow control lets the leader send to the member. It may have to wait until `to` answers for the
  /// entries between `progress.match` and `progress.next`.
  if (progress.is_paused()) return false;

  // The message names the entry before the new ones, for the follower to check. If that entry or the new ones have been
  // compacted away, only a snapshot can connect the two logs (section 7).
  const Index previous = progress.next - 1;
  const auto previous_term = raft.log.term(previous);
  /// Go on only if the entry before the follower's nextIndex is still in the leader's log. For that, `previous` may be
  /// just below `raft.log.first_index()`, but no lower.
  if (!previous_term) return send_snapshot(raft, io, to, progress);
  auto entries = entries_for(raft, progress);
  if (!entries) return send_snapshot(raft, io, to, progress);
  if (entries->empty() && if_empty == IfEmpty::Skip) return false;

  Message& append = send(raft, MessageType::App, to);
  append.index = previous;
  append.log_term = *previous_term;
  append.entries = *std::move(entries);
  append.commit = raft.log.committed();

  // Once its guess has been confirmed, the leader moves `next` on at once, without waiting for the reply.
  progress.sent_entries(append.entries.size(), payload_bytes(append.entries));
  progress.sent_commit = append.commit;
  return true;
}

// ---- 3. The follower appends it

void on_leader_contact(State& raft, const Message& m) {
  // A timer that kept running would start elections against a healthy leader (section 5.2).
  if (follows(SafetyRule::ResetElectionTimer)) raft.election_elapsed = 0;
  get<Follower>(raft.role).leader = m.from;
}

void acknowledge(State& raft, NodeId leader, Index index) {
  send(raft, MessageType::AppResp, leader).index = index;
}

// The rejection has a hint: the last entry here that could still match. It saves the leader from backing up by one
// entry per round trip (end of section 5.3).
static void reject_append(State& raft, const Io& io, const Message& m) {
  note_append_rejected(raft, io, m);
  const Index from = std::min(m.index, raft.log.last_index());
  const EntryId hint = raft.log.find_conflict_by_term(from, m.log_term);
  Message& answer = send(raft, MessageType::AppResp, m.from);
  answer.reject = true;
  answer.index = m.index;
  answer.reject_hint = hint.index;
  answer.log_term = hint.term;
}

void on_append(State& raft, const Io& io, const Message& m) {
  on_leader_contact(raft, m);
  // Committed entries always match the leader's (section 5.4), but may be compacted here, so that the check below would
  // fail. The follower tells the leader to continue after them.
  /// Go on only if the AppendEntries request's prevLogIndex is at least this member's commitIndex.
  if (m.index < raft.log.committed()) return acknowledge(raft, m.from, raft.log.committed());

  // The reply names the last entry of the message, and not the end of this log. Whatever lies beyond may be left over
  // from a deposed leader, and the leader would count it as a copy of its own entries.
  const auto last = raft.log.maybe_append(io, {m.log_term, m.index}, m.entries, m.commit);
  if (last) {
    acknowledge(raft, m.from, *last);
  } else {
    reject_append(raft, io, m);
  }
}

// ---- 4. The leader hears back

// The followers cannot apply an entry until they hear that it is committed, so the leader tells them at once. Reads may
// have been waiting for its first commit, too (reads.h).
static void announce_commit(State& raft, const Io& io) {
  release_postponed_reads(raft, io);
  broadcast_append(raft, io);
}

// Sends a follower whatever else it lacks. If it is the leader's chosen successor, it may now be ready to take over.
static void bring_up_to_date(State& raft, const Io& io, const Progress& progress, NodeId follower) {
  fill_window(raft, io, follower);
  continue_transfer(raft, io, progress, follower);
}

static void on_append_accepted(State& raft, const Io& io, Progress& progress, const Message& m) {
  // Raise `match`. An acknowledgment that does not raise it is an old one, and is ignored. But in Probe, one for
  // exactly `match` is the answer that the leader is waiting for.
  const bool confirms_guess = progress.state == ProgressState::Probe && m.index == progress.match;
  if (!progress.maybe_update(m.index) && !confirms_guess) return;
  resume_replication(raft, io, progress, m);  // flow control may let more through now

  // The higher `match` may complete a majority. If not, this follower may still have to hear of what the others
  // committed without it.
  if (maybe_commit(raft, io)) {
    announce_commit(raft, io);
  } else if (m.from != raft.id() && progress.can_bump_commit(raft.log.committed())) {
    send_append(raft, io, m.from);
  }
  bring_up_to_date(raft, io, progress, m.from);
}

static void on_append_rejected(State& raft, const Io& io, Progress& progress, const Message& m) {
  note_rejection_received(raft, io, m);
  // Repeating the same guess would fail forever, and the follower would never catch up (section 5.3).
  if (!follows(SafetyRule::RetryRejectedAppend)) return;
  // Up to its hint, the follower has no term later than m.log_term. The leader's entries of later terms cannot match
  // there, so it skips those as well. With terms 1 3 3 3 here and 1 2 2 there, the hint is entry 3 of term 2. The
  // leader skips its entries 3 and 2, and tries again after entry 1.
  Index hint = m.reject_hint;
  if (m.log_term > Term(0)) hint = raft.log.find_conflict_by_term(hint, m.log_term).index;
  // A delayed rejection says nothing about the current `next`, and would make the leader send entries twice.
  /// Go on only if the rejection is not an outdated reply to an earlier AppendEntries. It certainly is outdated
  /// if it names an index up to `progress.match`.
  if (!progress.maybe_decrease(m.index, hint)) return;
  note_next_decreased(raft, io, m.from, progress);
  if (progress.state == ProgressState::Replicate) progress.become_probe();
  send_append(raft, io, m.from);
}

void on_append_answer(State& raft, const Io& io, Progress& progress, const Message& m) {
  progress.recent_active = true;
  if (m.reject) {
    on_append_rejected(raft, io, progress, m);
  } else {
    on_append_accepted(raft, io, progress, m);
  }
}

// ---- 5. The leader commits
//
// The rule is: on a majority, and of my own term. Figure 8 shows why a majority is not enough. Here are the terms of
// the entries in five logs, while n1 leads term 4:
//
//   index   n1  n2  n3  n4  n5
//     1      1   1   1   1   1
//     2      2   2   2       3
//     3      4
//
// n1's entry 2 is on a majority. But if n1 crashes now, n5 can win, because its log ends with a later term than those
// of n2, n3 and n4, and it will overwrite that entry. Once entry 3 is on n2 and n3 as well, they refuse to vote for n5.
// So committing entry 3 is safe, and commits everything before it.

bool maybe_commit(State& raft, const Io& /*io*/) {
  const ProgressMap& progress = raft.leader().progress;
  const Index on_majority = highest_on_majority(raft, progress);
  /// Go on only if a majority has an entry after commitIndex.
  if (on_majority <= raft.log.committed()) return false;
  const Term entry_term = raft.log.term_or_zero(on_majority);
  /// Go on only if the entry is of the leader's own term.
  if (!by_rule(SafetyRule::CommitOwnTerm, entry_term == raft.term)) return false;
  raft.log.commit_to(on_majority);
  return true;
}

// This is the median of the voters' `match`, or the lower of the middle two. If five have reached 2, 4, 7, 7 and 9,
// then three of them have entry 7.
Index highest_on_majority(const State& raft, const ProgressMap& progress) {
  // An entry on fewer members may be missing from the whole majority that elects the next leader (section 5.3).
  if (!follows(SafetyRule::CommitQuorum)) return raft.log.last_index();
  const auto match_of = [&](NodeId id) {
    const Progress* voter = progress.find(id);
    return voter == nullptr ? Index(0) : voter->match;
  };
  return committed_index(raft.cluster.voters, match_of);
}

// ---- Heartbeats
//
// In the paper, a heartbeat is an AppendEntries without entries. In etcd it is a message of its own, which flow control
// never holds back, and which has no consistency check.

void tick_leader(State& raft, const Io& io) {
  review_leadership(raft, io);
  if (!raft.is_leader()) return;
  Leader& leader = raft.leader();
  ++leader.heartbeat_elapsed;
  if (leader.heartbeat_elapsed < raft.config.heartbeat_ticks) return;
  leader.heartbeat_elapsed = 0;
  // Without heartbeats, the followers of an idle leader time out and depose it (section 5.2).
  if (follows(SafetyRule::SendHeartbeats)) broadcast_heartbeat(raft, leader.reads.newest_context());
}

void broadcast_heartbeat(State& raft, const Blob& context) {
  for (auto& [id, progress] : raft.leader().progress) {
    if (id == raft.id()) continue;
    // Beyond its `match`, the follower may have no entry or a deposed leader's, and would commit that unchecked.
    Index commit = raft.log.committed();
    if (follows(SafetyRule::CommitOnlyMatching)) commit = std::min(commit, progress.match);
    Message& heartbeat = send(raft, MessageType::Heartbeat, id);
    heartbeat.commit = commit;
    heartbeat.context = context;
    progress.sent_commit = commit;
  }
}

void on_heartbeat(State& raft, const Io& /*io*/, const Message& m) {
  on_leader_contact(raft, m);
  raft.log.commit_to(m.commit);
  send(raft, MessageType::HeartbeatResp, m.from).context = m.context;
}

void on_heartbeat_answer(State& raft, const Io& io, Progress& progress, const Message& m) {
  progress.recent_active = true;
  // The appends that are under way may have been lost, and nothing else repeats them. One more append makes the
  // follower acknowledge or reject, and either reply tells the leader where to go on.
  progress.flow_paused = false;
  const bool is_behind = progress.match < raft.log.last_index();
  if (is_behind || progress.state == ProgressState::Probe) send_append(raft, io, m.from);
  on_read_acknowledged(raft, m);
}

}  // namespace orrery::raft
