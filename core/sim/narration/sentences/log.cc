// The log: when entries are taken, written, committed, thrown away.
#include <algorithm>

#include "sim/narration/durable_entries.h"
#include "sim/narration/finders.h"
#include "sim/narration/naming.h"

namespace orrery::narration {
namespace {

using raftpb::MessageType;

// {e}, if there is any.
bool names_span(const std::optional<Span>& span, Values& v) {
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

// The newest entries just committed that clients wanted: an unbroken row of them.
std::optional<Span> committed_for_clients(const StepScene& s) {
  const raft::Log& log = s.is->raft.log();
  const Index known = std::max(s.was->raft.log().committed(), log.first_index() - 1);
  std::optional<Span> out;
  for (Index at = log.committed(); at > known; --at) {
    if (is_wanted(log.at(at))) {
      if (!out) out = Span{at, at};
      out->first = at;
    } else if (out) {
      break;
    }
  }
  return out;
}

bool committed(const StepScene& s, Values& v) {
  if (!leader_commits(s) || !names_span(committed_for_clients(s), v)) return false;
  const Index last = v.about().last_entry;
  v.set("last", last);
  v.set("disks", disks_with(s.after, *s.is, {s.is->raft.log().at(last).term, last}));
  tell_majority(s.is->raft, v);
  return true;
}

bool committed_own(const StepScene& s, Values& v) {
  if (!leader_commits(s)) return false;
  const Index last = s.is->raft.log().committed();
  v.set_span("e", last, last);
  v.set("what", entry_words(s.after, s.is->raft.log().at(last)));
  return true;
}

bool leader_takes_many(const StepScene& s, Values& v) {
  return leads_on(s) && log_grows(s, v);
}

bool leader_takes(const StepScene& s, Values& v) {
  if (!leader_takes_many(s, v) || v.about().first_entry != v.about().last_entry) return false;
  v.set("what", entry_words(s.after, s.is->raft.log().at(v.about().last_entry)));
  return true;
}

// What a leader knows of the member whose answer has come; null = nothing.
const raft::Progress* progress_of_sender(const StepScene& s, const server::VolatileState& run) {
  return run.raft.is_leader() ? run.raft.progress()->find(s.raft_message->from) : nullptr;
}

bool knows_of_entries(const StepScene& s, Values& v) {
  if (!peer_says<MessageType::AppResp>(s, v)) return false;
  const raft::Progress* was = progress_of_sender(s, *s.was);
  const raft::Progress* is = progress_of_sender(s, *s.is);
  if (was == nullptr || is == nullptr || is->match <= was->match) return false;
  v.set("last", is->match);
  return true;
}

bool goes_back(const StepScene& s, Values& v) {
  if (!peer_says<MessageType::AppResp>(s, v) || !s.raft_message->reject) return false;
  const raft::Progress* was = progress_of_sender(s, *s.was);
  const raft::Progress* is = progress_of_sender(s, *s.is);
  if (was == nullptr || is == nullptr || is->next >= was->next) return false;
  v.set("next", is->next);
  return true;
}

// -- followers

bool vanishes_somehow(const StepScene& s, Values& v) {
  return names_span(gone_for_good(s), v);
}

bool vanishes(const StepScene& s, Values& v) {
  return vanishes_somehow(s, v) && promises_are_known(s.after);
}

bool throws_away(const StepScene& s, Values& v) {
  const raftpb::Message* append = s.arrived(MessageType::App);
  return append != nullptr && names_span(taken_from(s, *append).thrown_away, v);
}

bool follower_takes(const StepScene& s, Values& v) {
  const raftpb::Message* append = s.arrived(MessageType::App);
  return append != nullptr && names_span(taken_from(s, *append).added, v);
}

bool cannot_follow(const StepScene& s, Values& v) {
  const raftpb::Message* answer = peer_says<MessageType::App>(s, v) ? new_answer(s) : nullptr;
  if (answer == nullptr || answer->type != MessageType::AppResp || !answer->reject) return false;
  v.set("before", s.raft_message->index);
  return true;
}

bool lacks_entry(const StepScene& s, Values& v) {
  return cannot_follow(s, v) && s.raft_message->index > s.is->raft.log().last_index();
}

bool learns_commit(const StepScene& s, Values& v) {
  return commit_grows(s, v) && !s.is->raft.is_leader();
}

bool learns_term(const StepScene& s, Values& /*v*/) {
  return s.runs() && s.is->raft.term() > s.was->raft.term();
}

bool ignores_old_leader(const StepScene& s, Values& v) {
  if (!peer_says<MessageType::App>(s, v)) return false;
  v.set("term", s.raft_message->term);
  return s.raft_message->term < s.is->raft.term();
}

// What a snapshot has taken the place of it had, too.
bool has_entries_already(const StepScene& s, Values& v) {
  const raftpb::Message* append = s.arrived(MessageType::App);
  if (append == nullptr || append->entries.empty()) return false;
  const raft::Log& log = s.is->raft.log();
  const raftpb::Entry& last = append->entries.back();
  if (last.index >= log.first_index() && !log.has({last.term, last.index})) return false;
  v.set_span("e", append->entries.front().index, append->entries.back().index);
  return true;
}

// Where what it was sent begins before what it knows as committed, it takes none of it.
bool tells_how_far(const StepScene& s, Values& v) {
  const raftpb::Message* answer = peer_says<MessageType::App>(s, v) ? new_answer(s) : nullptr;
  if (answer == nullptr || s.raft_message->entries.empty() || answer->reject) return false;
  v.set("last", answer->index);
  return true;
}

// -- disks

bool entries_on_disk(const StepScene& s, Values& v) {
  if (!has_synced(s) || ready_of(s).entries.empty()) return false;
  v.set_span("e", ready_of(s).entries.front().index, ready_of(s).entries.back().index);
  return true;
}

bool vote_on_disk(const StepScene& s, Values& v) {
  if (!has_synced(s) || !ready_of(s).hard_state) return false;
  const raftpb::HardState& now = *ready_of(s).hard_state;
  const raftpb::HardState& known = s.was->raft.storage().hard_state();
  if (now.vote == NodeId(0) || (now.vote == known.vote && now.term == known.term)) return false;
  v.set("voted", now.vote == s.is->raft.id() ? "itself" : s.name(now.vote));
  v.set("term", now.term);
  return true;
}

bool term_on_disk(const StepScene& s, Values& v) {
  if (!has_synced(s) || !ready_of(s).hard_state) return false;
  const raftpb::HardState& now = *ready_of(s).hard_state;
  if (now.term == s.was->raft.storage().hard_state().term) return false;
  v.set("term", now.term);
  return true;
}

}  // namespace

bool log_grows(const StepScene& s, Values& v) {
  if (!s.runs() || s.is->raft.log().last_index() <= s.was->raft.log().last_index()) return false;
  v.set_span("e", s.was->raft.log().last_index() + 1, s.is->raft.log().last_index());
  return true;
}

bool commit_grows(const StepScene& s, Values& v) {
  if (!s.runs() || s.is->raft.log().committed() <= s.was->raft.log().committed()) return false;
  v.set_span("e", s.was->raft.log().committed() + 1, s.is->raft.log().committed());
  return true;
}

constexpr auto kLogOutcomeRows = std::to_array<Row>({
    {"committed", kMark, kSafe, committed, "Committed: {e} {is} on {disks} of {voters} disks.",
     "The leader has heard from a majority that {e} {is} on disk. Nobody can be elected without "
     "one of those members.",
     "From here on no single crash can lose it.", "committed {last}"},
    otherwise({"committed-own", kStory, kSafe, committed_own, "Committed: {e}, \"{what}\".",
               "The leader has heard from a majority that {e} is on disk.",
               "A leader counts disks for entries of its own term only."}),
    {"vanishes", kMark, kLost, vanishes, "Gone for good: {e}. Nobody was promised {it}.",
     "{n} was the last that had {it}, and its leader's log has something else there.",
     "It was never committed, and only what is committed is safe.", "entry gone"},
    otherwise({"vanishes-somehow", kMark, kLost, vanishes_somehow, "Gone for good: {e}.",
               "{n} was the last that had that, and its leader's log has something else there.", "",
               "entry gone"}),
    {"leader-takes", kStory, kNeutral, leader_takes, "{n} puts \"{what}\" into its log as {e}.",
     "{n} leads, and each change begins as an entry of the leader's log. There it has its turn.",
     "It is in memory only."},
    otherwise({"leader-takes-many", kStory, kNeutral, leader_takes_many,
               "{n} puts {e} into its log.",
               "{n} leads, and each change begins as an entry of the leader's log. There it has "
               "its turn.",
               "They are in memory only."}),
    {"throws-away", kStory, kLost, throws_away,
     "{n} throws away {e}: its leader's log differs there.",
     "{n} follows a leader whose log has something else there, and the leader's log counts.",
     "It was never committed."},
    {"follower-takes", kStory, kNeutral, follower_takes, "{n} has {e} in memory.",
     "The leader sent {e}, and up to there {n}'s log is like the leader's."},
    {"lacks-entry", kStory, kLost, lacks_entry,
     "{n} can't follow {m} yet: it lacks entry {before}.",
     "A log has no gaps: {n} can take what {m} sent only when it has entry {before}.",
     "The leader goes back until they agree."},
    otherwise({"has-other-entry", kStory, kLost, cannot_follow,
               "{n} can't follow {m} yet: its entry {before} is another one.",
               "Two leaders wrote different things at entry {before}. {n} must have {m}'s before "
               "it takes more.",
               "The leader goes back until they agree."}),
    {"entries-on-disk", kStory, kSafe, entries_on_disk, "{n} has {e} on disk.",
     "{n} wrote {e} to its log file, and its disk has just said that all of it is safe.",
     "Now it may say so."},
    {"vote-on-disk", kStory, kSafe, vote_on_disk,
     "{n}'s vote for {voted} in term {term} is on disk.",
     "{n} wrote its vote to its log file, and its disk has just said that it's safe.",
     "Now it may say so: it can't forget it in a crash."},
    alone({"term-on-disk", kStorage, kSafe, term_on_disk, "{n} has term {term} on disk.",
           "{n} wrote the term to its log file, and its disk has just said that it's safe."}),
    {"learns-commit", kStory, kSafe, learns_commit, "{n} learns that {e} {is} committed.",
     "With each message the leader tells how far all is committed."},
    alone({"learns-term", kStory, kNeutral, learns_term, "{n} learns of term {term}.",
           "A message came from that term, and the highest term counts."}),
});
constexpr RowTable kLogOutcomes = kLogOutcomeRows;

constexpr auto kLogArrivalRows = std::to_array<Row>({
    {"ignores-old-leader", kDetail, kNeutral, ignores_old_leader,
     "{n} ignores {m}, which led term {term}.",
     "{n} has gone on to a newer term, and only the newest leader counts."},
    {"has-already", kDetail, kNeutral, has_entries_already, "{n} has {e} already.",
     "The leader sends again what it has no answer to. The second time changes nothing."},
    {"tells-how-far", kDetail, kNeutral, tells_how_far,
     "{n} tells {m} that it has all up to entry {last}.",
     "What {m} sent begins before that, so {m} shall go on from there."},
    {"hears-nothing-new", kDetail, kNeutral, peer_says<MessageType::App>,
     "{n} hears nothing new from {m}.",
     "{m} tells how far its log goes, and {n} knew that already."},
    {"knows-of-entries", kStory, kNeutral, knows_of_entries,
     "{n} hears that {m} has all up to entry {last}.",
     "{m} answers the leader when its disk has what it was sent."},
    {"goes-back", kStory, kNeutral, goes_back, "{n} goes back: it tries {m} from entry {next} on.",
     "{m} couldn't take what it was sent: what should stand before it is missing there."},
    {"hears-again", kDetail, kNeutral, peer_says<MessageType::AppResp>,
     "{n} hears from {m} what it knew.",
     "{m} answers each message, also one that brought it nothing new."},
});
constexpr RowTable kLogArrivals = kLogArrivalRows;

}  // namespace orrery::narration
