// Sentences for log replication (section 5.3 of the Raft paper): appending, fsyncing, committing and truncating
// entries.
#include <algorithm>

#include "base/text.h"
#include "datadir/entry_payload.h"
#include "narration/entry_durability.h"
#include "narration/key_and_entry_format.h"
#include "narration/sentence_conditions.h"

namespace orrery::narration {
namespace {

using raftpb::MessageType;

// Sets {e} if the span is present.
bool names_span(const std::optional<EntrySpan>& span, SentenceValues& v) {
  if (span) v.set_span("e", span->first, span->last);
  return span.has_value();
}

// -- the leader

bool leads_on(const StepScene& s) {
  return s.runs() && s.is->raft.is_leader() && s.was->raft.is_leader();
}

bool leader_commits(const StepScene& s) {
  return leads_on(s) && s.is->raft.log().committed() > s.was->raft.log().committed();
}

// Returns the newest contiguous run of client entries that the step committed.
std::optional<EntrySpan> committed_for_clients(const StepScene& s) {
  const raft::Log& log = s.is->raft.log();
  const Index known = std::max(s.was->raft.log().committed(), log.first_index() - 1);
  std::optional<EntrySpan> out;
  for (Index at = log.committed(); at > known; --at) {
    if (is_client_request(log.at(at))) {
      if (!out) out = EntrySpan{at, at};
      out->first = at;
    } else if (out) {
      break;
    }
  }
  return out;
}

bool committed(const StepScene& s, SentenceValues& v) {
  if (!leader_commits(s) || !names_span(committed_for_clients(s), v)) return false;
  const Index last = v.about().last_entry;
  v.set("last", last);
  v.set("disks", confirmed_disks(s.after, *s.is, {s.is->raft.log().at(last).term, last}));
  set_majority_values(s.is->raft, v);
  return true;
}

// Counting replicas never commits an entry of an earlier term (section 5.4.2, Figure 8). Such entries commit only
// because a later entry of the current term has reached a quorum, so the sentence must name that entry.
bool committed_indirectly(const StepScene& s, SentenceValues& v) {
  if (!leader_commits(s) || !names_span(committed_for_clients(s), v)) return false;
  const raft::Raft& raft = s.is->raft;
  const Index last = v.about().last_entry;
  const Index own = raft.log().committed();
  if (raft.log().at(last).term == raft.term() || raft.log().at(own).term != raft.term())
    return false;
  v.set("own", own);
  v.set("disks", confirmed_disks(s.after, *s.is, {raft.term(), own}));
  set_majority_values(raft, v);
  return true;
}

// Only a leader that lacks the commit rule does this.
bool committed_too_early(const StepScene& s, SentenceValues& v) {
  if (!leader_commits(s)) return false;
  const raft::Raft& raft = s.is->raft;
  return raft.log().term_or_zero(raft.log().committed()) != raft.term() && committed(s, v);
}

// A single member of some releases counts an entry before its fsync (etcd #14370).
bool committed_without_quorum(const StepScene& s, SentenceValues& v) {
  if (!committed(s, v)) return false;
  const raft::Raft& raft = s.is->raft;
  const Index last = v.about().last_entry;
  return disks_with(s.after, *s.is, {raft.log().at(last).term, last}) <
         raft::majority_of(raft.cluster().voters.ids().size());
}

bool committed_own(const StepScene& s, SentenceValues& v) {
  if (!leader_commits(s)) return false;
  const Index last = s.is->raft.log().committed();
  v.set_span("e", last, last);
  v.set("what", describe_entry(s.after, s.is->raft.log().at(last)));
  return true;
}

bool leader_takes_many(const StepScene& s, SentenceValues& v) {
  return leads_on(s) && log_grows(s, v);
}

bool leader_takes(const StepScene& s, SentenceValues& v) {
  if (!leader_takes_many(s, v) || v.about().first_entry != v.about().last_entry) return false;
  v.set("what", describe_entry(s.after, s.is->raft.log().at(v.about().last_entry)));
  return true;
}

// Returns the leader's progress record for the sender of the reply, or null.
const raft::Progress* progress_of_sender(const StepScene& s, const server::VolatileState& memory) {
  return memory.raft.is_leader() ? memory.raft.progress()->find(s.raft_message->from) : nullptr;
}

bool knows_of_entries(const StepScene& s, SentenceValues& v) {
  if (!peer_says<MessageType::AppResp>(s, v)) return false;
  const raft::Progress* was = progress_of_sender(s, *s.was);
  const raft::Progress* is = progress_of_sender(s, *s.is);
  if (was == nullptr || is == nullptr || is->match <= was->match) return false;
  v.set("last", is->match);
  return true;
}

bool goes_back(const StepScene& s, SentenceValues& v) {
  if (!peer_says<MessageType::AppResp>(s, v) || !s.raft_message->reject) return false;
  const raft::Progress* was = progress_of_sender(s, *s.was);
  const raft::Progress* is = progress_of_sender(s, *s.is);
  if (was == nullptr || is == nullptr || is->next >= was->next) return false;
  v.set("next", is->next);
  return true;
}

// -- followers

bool vanishes_somehow(const StepScene& s, SentenceValues& v) {
  const std::optional<EntrySpan> gone = gone_for_good(s);
  if (!gone) return false;
  // The logs may now hold other entries at these indexes, so the request and the term say which one is meant.
  const raft::Log& log = s.was->raft.log();
  const raftpb::Entry& first = log.at(gone->first);
  std::size_t count = 0;
  for (Index at = gone->first; at <= gone->last; ++at)
    count += is_client_request(log.at(at)) ? 1U : 0U;
  std::string what = describe_entry(s.before, first);
  if (first.type == raftpb::EntryType::Normal) {
    if (const auto logged = datadir::decode_payload(first.data.view()))
      what = request_label(s.before, logged->request);
  }
  v.set("what", count == 1 ? text("\"{}\"", what) : text("{} requests", count));
  const Term last = log.at(gone->last).term;
  v.set("terms", first.term == last ? text("term {}", last.value())
                                    : text("terms {}-{}", first.term.value(), last.value()));
  return names_span(gone, v);
}

bool vanishes(const StepScene& s, SentenceValues& v) {
  return vanishes_somehow(s, v) && promises_are_known(s.after);
}

bool throws_away(const StepScene& s, SentenceValues& v) {
  const raftpb::Message* append = s.arrived(MessageType::App);
  return append != nullptr && names_span(taken_from(s, *append).thrown_away, v);
}

bool follower_takes(const StepScene& s, SentenceValues& v) {
  const raftpb::Message* append = s.arrived(MessageType::App);
  return append != nullptr && names_span(taken_from(s, *append).added, v);
}

bool cannot_follow(const StepScene& s, SentenceValues& v) {
  const raftpb::Message* answer = peer_says<MessageType::App>(s, v) ? new_answer(s) : nullptr;
  if (answer == nullptr || answer->type != MessageType::AppResp || !answer->reject) return false;
  v.set("before", s.raft_message->index);
  return true;
}

bool lacks_entry(const StepScene& s, SentenceValues& v) {
  return cannot_follow(s, v) && s.raft_message->index > s.is->raft.log().last_index();
}

bool learns_commit(const StepScene& s, SentenceValues& v) {
  return commit_grows(s, v) && !s.is->raft.is_leader();
}

bool learns_term(const StepScene& s, SentenceValues& /*v*/) {
  return s.runs() && s.is->raft.term() > s.was->raft.term();
}

bool ignores_old_leader(const StepScene& s, SentenceValues& v) {
  if (!peer_says<MessageType::App>(s, v)) return false;
  v.set("term", s.raft_message->term);
  return s.raft_message->term < s.is->raft.term();
}

// Entries that a snapshot covers count as present.
bool has_entries_already(const StepScene& s, SentenceValues& v) {
  const raftpb::Message* append = s.arrived(MessageType::App);
  if (append == nullptr || append->entries.empty()) return false;
  const raft::Log& log = s.is->raft.log();
  const raftpb::Entry& last = append->entries.back();
  if (last.index >= log.first_index() && !log.has({last.term, last.index})) return false;
  v.set_span("e", append->entries.front().index, append->entries.back().index);
  return true;
}

// A follower ignores an AppendEntries that starts below its commitIndex, and replies with that index.
bool tells_how_far(const StepScene& s, SentenceValues& v) {
  const raftpb::Message* answer = peer_says<MessageType::App>(s, v) ? new_answer(s) : nullptr;
  if (answer == nullptr || s.raft_message->entries.empty() || answer->reject) return false;
  v.set("last", answer->index);
  return true;
}

// -- WAL fsyncs

bool entries_on_disk(const StepScene& s, SentenceValues& v) {
  if (!has_synced(s) || ready_of(s).entries.empty()) return false;
  v.set_span("e", ready_of(s).entries.front().index, ready_of(s).entries.back().index);
  return true;
}

bool vote_on_disk(const StepScene& s, SentenceValues& v) {
  if (!has_synced(s) || !ready_of(s).hard_state) return false;
  const raftpb::HardState& now = *ready_of(s).hard_state;
  const raftpb::HardState& known = s.was->raft.storage().hard_state();
  if (now.vote == NodeId(0) || (now.vote == known.vote && now.term == known.term)) return false;
  v.set("voted", now.vote == s.is->raft.id() ? "itself" : s.name(now.vote));
  v.set("term", now.term);
  return true;
}

bool term_on_disk(const StepScene& s, SentenceValues& v) {
  if (!has_synced(s) || !ready_of(s).hard_state) return false;
  const raftpb::HardState& now = *ready_of(s).hard_state;
  if (now.term == s.was->raft.storage().hard_state().term) return false;
  v.set("term", now.term);
  return true;
}

}  // namespace

bool log_grows(const StepScene& s, SentenceValues& v) {
  if (!s.runs() || s.is->raft.log().last_index() <= s.was->raft.log().last_index()) return false;
  v.set_span("e", s.was->raft.log().last_index() + 1, s.is->raft.log().last_index());
  return true;
}

bool commit_grows(const StepScene& s, SentenceValues& v) {
  if (!s.runs() || s.is->raft.log().committed() <= s.was->raft.log().committed()) return false;
  v.set_span("e", s.was->raft.log().committed() + 1, s.is->raft.log().committed());
  return true;
}

constexpr auto kLogOutcomeRows = std::to_array<SentenceTemplate>({
    {"committed", kMark, kSafe, committed_indirectly,
     "Current-term entry {own} is confirmed on {disks} of {voters} disks, committing {e}.",
     "Only an entry of the leader's current term commits by reaching a quorum. Entry {own} has "
     "done so, which also commits every entry before it.",
     "An entry of an earlier term commits only when a later entry of the current term commits.",
     "committed {own}"},
    otherwise(
        {"committed", kMark, kLost, committed_too_early,
         "Committed too early: old-term {e} {is} confirmed on {disks} of {voters} disks.",
         "{n} lacks the commit rule. A member whose last entry has a later term can still win an "
         "election and overwrite {it}.",
         "An entry of an earlier term commits only when a later entry of the current term commits.",
         "committed {last}"}),
    otherwise({"committed", kMark, kLost, committed_without_quorum,
               "Committed without a quorum: {e} {is} on {disks} of {voters} disks.",
               "{n} counts a copy that is not on disk, so a crash can still lose {it}.",
               "An entry is safe only once a quorum (a majority) has fsynced it.",
               "committed {last}"}),
    otherwise({"committed", kMark, kSafe, committed,
               "Committed: {e} {is} confirmed on {disks} of {voters} disks, a quorum.",
               "A quorum has acknowledged {e}, so the leader advances its commitIndex. A future "
               "leader needs a vote from that quorum, so it must have {it} too.",
               "An entry of the current term commits once a quorum (a majority) has it.",
               "committed {last}"}),
    otherwise({"committed-own", kStory, kSafe, committed_own, "Committed: {e}, \"{what}\".",
               "A quorum has acknowledged {e}, so the leader advances its commitIndex.",
               "A new leader appends a no-op entry: committing it also commits the entries of "
               "earlier terms."}),
    {"vanishes", kMark, kLost, vanishes,
     "Lost: {what} ({e}, {terms}). No client had received an OK.",
     "{n} had the last copy. A new leader was elected without {it}, and followers must match the "
     "leader's log.",
     "Raft guarantees only that committed entries survive.", "entry lost"},
    otherwise({"vanishes-somehow", kMark, kLost, vanishes_somehow, "Lost: {what} ({e}, {terms}).",
               "{n} had the last copy. A new leader was elected without {it}, and followers must "
               "match the leader's log.",
               "", "entry lost"}),
    {"leader-takes", kStory, kNeutral, leader_takes, "{n} appends \"{what}\" to its log as {e}.",
     "{n} is the leader. Every write starts as an entry in the leader's log, which fixes its "
     "order.",
     "The entry is only in memory: it is neither durable nor committed yet."},
    otherwise({"leader-takes-many", kStory, kNeutral, leader_takes_many,
               "{n} appends {e} to its log.",
               "{n} is the leader. Every write starts as an entry in the leader's log, which fixes "
               "its order.",
               "The entries are only in memory: they are neither durable nor committed yet."}),
    {"throws-away", kStory, kLost, throws_away,
     "{n} truncates {e} because of a conflict with the leader's log.",
     "A new leader was elected without {it}, and followers must match the leader's log.",
     "A follower deletes entries that conflict with the leader's. Raft's safety rules ensure that "
     "they were never committed."},
    {"follower-takes", kStory, kNeutral, follower_takes,
     "{n} accepts AppendEntries and appends {e} in memory.",
     "The leader sent {e}, and the consistency check passed: {n}'s log matches the leader's at the "
     "preceding entry.",
     "AppendEntries is the message with which the leader replicates its log."},
    {"lacks-entry", kStory, kLost, lacks_entry,
     "{n} rejects {m}'s AppendEntries: it lacks entry {before}.",
     "A log has no gaps, so {n} needs entry {before} before it can append what follows.",
     "Consistency check: the follower must already have the entry at prevLogIndex."},
    otherwise({"has-other-entry", kStory, kLost, cannot_follow,
               "{n} rejects {m}'s AppendEntries: its entry {before} has a different term.",
               "Two leaders wrote different entries at index {before}. {n} must replace its entry "
               "with {m}'s before it can append more.",
               "Consistency check: the entry at prevLogIndex must have the term prevLogTerm."}),
    {"entries-on-disk", kStory, kSafe, entries_on_disk, "{n} fsyncs {e} to its WAL.",
     "{n} wrote {e} to its write-ahead log (WAL), and the fsync has completed.",
     "The write-ahead log (WAL) survives a crash. An entry commits only after a quorum has fsynced "
     "it."},
    {"vote-on-disk", kStory, kSafe, vote_on_disk, "{n} fsyncs its vote for {voted} in term {term}.",
     "{n} wrote currentTerm and votedFor to its write-ahead log (WAL), and the fsync has "
     "completed.",
     "fsync forces the vote to disk. Without the fsync, a member could restart and vote twice in "
     "one "
     "term."},
    alone({"term-on-disk", kStorage, kSafe, term_on_disk, "{n} fsyncs term {term} to its WAL.",
           "{n} wrote currentTerm to its write-ahead log (WAL), and the fsync has completed.",
           "currentTerm is persistent state: it must survive a crash."}),
    {"learns-commit", kStory, kSafe, learns_commit, "{n} learns that {e} {is} committed.",
     "The leader includes its commitIndex in AppendEntries and heartbeats.",
     "commitIndex is the highest entry known to be committed. Followers get it from the leader."},
    alone({"learns-term", kStory, kNeutral, learns_term, "{n} advances to term {term}.",
           "A message carried a higher term, and a member always adopts a higher term.",
           "Terms are Raft's logical clock. Each term starts with an election."}),
});
constexpr RowTable kLogOutcomes = kLogOutcomeRows;

constexpr auto kLogArrivalRows = std::to_array<SentenceTemplate>({
    {"ignores-old-leader", kDetail, kNeutral, ignores_old_leader,
     "{n} ignores AppendEntries from {m}, the stale leader of term {term}.",
     "{n} is already in a higher term."},
    {"has-already", kDetail, kNeutral, has_entries_already,
     "{n} receives a duplicate AppendEntries: it already has {e}.",
     "The leader resends entries that are not acknowledged. A duplicate changes nothing."},
    {"tells-how-far", kDetail, kNeutral, tells_how_far,
     "{n} replies to {m} that its log matches up to entry {last}.",
     "{m} sent entries starting at one that {n} has already committed, so {n} replies with its "
     "commitIndex."},
    {"hears-nothing-new", kDetail, kNeutral, peer_says<MessageType::App>,
     "{n} receives an AppendEntries from {m} with no new entries.",
     "The message is empty, and {n} already knows the commitIndex that it carries."},
    {"knows-of-entries", kStory, kNeutral, knows_of_entries,
     "{n} receives an acknowledgment and raises {m}'s matchIndex to {last}.",
     "{m} replies to AppendEntries once the entries are on its disk.",
     "matchIndex is the highest entry known to be replicated on a follower."},
    {"goes-back", kStory, kNeutral, goes_back, "{n} lowers {m}'s nextIndex to {next} and retries.",
     "{m} rejected AppendEntries: its log does not match at the preceding entry.",
     "nextIndex is the next entry to send. The leader lowers it until the logs match."},
    {"hears-again", kDetail, kNeutral, peer_says<MessageType::AppResp>,
     "{n} receives an AppendEntries reply from {m}; matchIndex does not change.",
     "{m} replies to every AppendEntries, including duplicates and empty ones."},
});
constexpr RowTable kLogArrivals = kLogArrivalRows;

}  // namespace orrery::narration
