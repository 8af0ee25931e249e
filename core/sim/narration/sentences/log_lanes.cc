// A member works on its log: what the lanes raft and apply do, phase by phase.
#include <algorithm>

#include "sim/narration/durable_entries.h"
#include "sim/narration/finders.h"
#include "sim/narration/naming.h"

namespace orrery::narration {
namespace {

using raftpb::MessageType;

bool is_beat(const raftpb::Message& message) {
  return message.type == MessageType::Heartbeat || message.type == MessageType::HeartbeatResp;
}

// Nothing to write, nothing to say but "still here".
bool only_beats(const raft::Ready& ready) {
  return ready.entries.empty() && !ready.hard_state && ready.snapshot.empty() &&
         std::ranges::all_of(ready.messages, is_beat);
}

// "n1", "n1 and n2", "4 members"
std::string several(const StepScene& s, const std::vector<NodeId>& ids) {
  if (ids.size() > 2) return text("{} members", ids.size());
  if (ids.size() < 2) return ids.empty() ? "nobody" : s.name(ids.front());
  const auto [first, second] = std::minmax({s.name(ids[0]), s.name(ids[1])});
  return text("{} and {}", first, second);
}

bool gathers_answer_to_beat(const StepScene& s, Values& /*v*/) {
  return only_beats(*s.is->raft_lane.ready) && s.is->apply.jobs_taken == s.was->apply.jobs_taken;
}

bool gathers_beats(const StepScene& s, Values& v) {
  return s.is->raft.is_leader() && gathers_answer_to_beat(s, v);
}

bool has_only_beats(const StepScene& s, Values& /*v*/) {
  return only_beats(ready_of(s));
}

bool answers_beat(const StepScene& s, Values& v) {
  return has_only_beats(s, v) && !ready_of(s).messages.empty();
}

bool has_sent_beats(const StepScene& s, Values& v) {
  return answers_beat(s, v) && s.was->raft_lane.leader;
}

// The entries that the Ready's messages carry, and to whom.
bool sends_entries(const StepScene& s, Values& v) {
  std::vector<NodeId> to;
  std::optional<Span> span;
  for (const raftpb::Message& message : ready_of(s).messages) {
    if (message.type != MessageType::App || message.entries.empty()) continue;
    if (std::ranges::find(to, message.to) == to.end()) to.push_back(message.to);
    if (!span) span = Span{message.entries.front().index, message.entries.back().index};
    span->first = std::min(span->first, message.entries.front().index);
    span->last = std::max(span->last, message.entries.back().index);
  }
  if (!span) return false;
  v.set_span("sent", span->first, span->last);
  v.set("who", several(s, to));
  return true;
}

bool sends_fresh_entries(const StepScene& s, Values& v) {
  return sends_entries(s, v) && v.about().last_entry > end_on_disk(*s.was);
}

bool sends_beats(const StepScene& s, Values& /*v*/) {
  return std::ranges::all_of(ready_of(s).messages, is_beat);
}

bool sends_commit(const StepScene& s, Values& v) {
  std::vector<NodeId> to;
  for (const raftpb::Message& message : ready_of(s).messages) {
    if (message.type != MessageType::App) return false;
    if (std::ranges::find(to, message.to) == to.end()) to.push_back(message.to);
  }
  v.set("who", several(s, to));
  return true;
}

bool writes_entries(const StepScene& s, Values& /*v*/) {
  return !ready_of(s).entries.empty();
}

bool writes_vote(const StepScene& s, Values& /*v*/) {
  const raftpb::HardState& known = s.was->raft.storage().hard_state();
  const auto& now = ready_of(s).hard_state;
  return now && (now->term != known.term || now->vote != known.vote);
}

bool sends_nothing(const StepScene& s, Values& /*v*/) {
  return s.was->raft_lane.leader || ready_of(s).messages.empty();
}

template <MessageType kType>
bool sends(const StepScene& s, Values& /*v*/) {
  return std::ranges::count(ready_of(s).messages, kType, &raftpb::Message::type) > 0;
}

// -- apply

bool begins_install(const StepScene& s, Values& /*v*/) {
  return s.is->apply.install.has_value();
}

bool begins_merge(const StepScene& s, Values& /*v*/) {
  return s.was->apply.jobs.empty();
}

bool skips_known_entry(const StepScene& s, Values& /*v*/) {
  const raftpb::Entry* entry = entry_in_hand(s.was->apply);
  return entry != nullptr && entry->index <= s.was->consistent;
}

bool writes_row(const StepScene& s, Values& v) {
  const auto& was = s.was->apply.txn.txn.changes;
  const auto& is = s.is->apply.txn.txn.changes;
  if (is.size() <= was.size()) return false;
  const mvccpb::KeyValue& change = is.back();
  v.set("change", mvcc::is_tombstone(change)
                      ? text("the end of {}", shown(change.key))
                      : text("{} = {}", shown(change.key), shown(change.value)));
  return true;
}

bool looks_for_watchers(const StepScene& s, Values& v) {
  const auto& changes = s.was->apply.txn.txn.changes;
  if (changes.empty()) return false;
  v.set("key",
        changes.size() == 1 ? shown(changes.back().key) : count_words(changes.size(), "key"));
  const std::size_t found = s.is->apply.notify.sends.size();
  v.set("count", found == 0 ? "nobody" : count_words(found, "watcher"));
  return true;
}

bool wakes_client(const StepScene& s, Values& v) {
  const std::uint64_t* no = s.was->waiters.find(s.was->apply.request_id);
  const server::HandlerLane* handler = no == nullptr ? nullptr : s.was->handlers.find(*no);
  if (handler == nullptr || handler->client.no == 0) return false;
  tell_client(handler->client, v);
  return true;
}

}  // namespace

constexpr auto kLogWorkRows = std::to_array<Row>({
    // raftNode.start
    {"raft take-ready", kQuiet, kNeutral, gathers_beats, "{n} gathers its heartbeats.",
     "It leads, and must be heard from time to time."},
    {"raft take-ready", kQuiet, kNeutral, gathers_answer_to_beat,
     "{n} gathers its answer to a heartbeat.", "The leader wants to know who is there."},
    {"raft take-ready", kDetail, kNeutral, kAlways, "{n} gathers what is to be written and sent.",
     "Something has changed in its log, its term or what it has to say."},
    {"raft demote", kDetail, kNeutral, kAlways, "{n} stops counting leases down.",
     "It leads no longer, and only a leader may find that a lease has run out.",
     "Only a leader does."},
    {"raft leader-send", kStory, kNeutral, sends_fresh_entries,
     "{n} sends {sent} to {who}, ahead of its own disk.",
     "The others need {sent}, and needn't wait for {n}'s disk.",
     "The disks work at the same time."},
    {"raft leader-send", kStory, kNeutral, sends_entries, "{n} sends {sent} to {who}.",
     "It leads, so the others must have what its log has."},
    {"raft leader-send", kQuiet, kNeutral, sends_beats, "{n} sends its heartbeats.",
     "It leads, and must be heard from time to time."},
    {"raft leader-send", kDetail, kNeutral, sends_commit,
     "{n} tells {who} how far all is committed.", "More is committed than it had told before."},
    {"raft leader-send", kDetail, kNeutral, kAlways, "{n} sends what it has to say.",
     "It leads, and the others wait to hear from it."},
    {"raft save-snap", kStorage, kNeutral, kAlways, "{n} writes the snapshot's file.",
     "Its leader sent the whole store: the log goes on behind it."},
    {"raft sync-snap", kStorage, kNeutral, kAlways, "{n}'s snapshot file is on disk.",
     "Only what is on disk survives a crash, so it waited for its disk."},
    {"raft record-snap", kStorage, kNeutral, kAlways,
     "{n} notes in its log file that the snapshot is complete.",
     "A snapshot counts only when the log file names it."},
    {"raft sync-record", kStorage, kNeutral, kAlways, "{n}'s log file says so on disk.",
     "Only what is on disk survives a crash, so it waited for its disk.",
     "From here on the snapshot counts."},
    {"raft wal-write", kStorage, kNeutral, writes_entries,
     "{n} writes {e} to its log file, not yet safely.",
     "So far that was in memory only, which dies with the process.", "A crash may still lose it."},
    {"raft wal-write", kStorage, kNeutral, writes_vote,
     "{n} writes its term and vote to its log file.",
     "Its term or its vote is new, and it must know both after a crash."},
    {"raft wal-write", kDetail, kNeutral, kAlways, "{n} notes how far the log is committed.",
     "It has learnt that more is committed."},
    {"raft wal-cut", kStorage, kNeutral, kAlways, "{n}'s log file is full: it begins the next.",
     "Log files have a size at which the next one begins: old ones can go then."},
    {"raft sync-state", kDetail, kNeutral, kAlways, "{n}'s log file is on disk, up to its end.",
     "All that it wrote is safe now."},
    {"raft store-snap", kDetail, kNeutral, kAlways, "{n}'s log begins after the snapshot.",
     "What the snapshot holds needn't be in the log."},
    {"raft release", kDetail, kNeutral, kAlways, "{n} needs some old files no more.",
     "A newer snapshot has all that they hold."},
    {"raft append", kQuiet, kNeutral, has_sent_beats, "{n} has sent its heartbeats.",
     "It leads, and must be heard from time to time."},
    {"raft append", kQuiet, kNeutral, answers_beat, "{n} answers a heartbeat.",
     "The leader wants to know who is there."},
    {"raft append", kQuiet, kNeutral, has_only_beats, "{n} has nothing to send.",
     "What it had to do this time needs no message."},
    {"raft append", kDetail, kNeutral, sends_nothing, "{n} has dealt with what it had to write.",
     "What it had to write is written, and there's nobody to answer."},
    {"raft append", kDetail, kNeutral, sends<MessageType::PreVote>,
     "{n} asks the others whether it could win.",
     "That costs nobody a vote, and its term stays as it is."},
    {"raft append", kDetail, kNeutral, sends<MessageType::Vote>,
     "{n} sends out its request for votes.",
     "Its own vote for itself is on disk, so it may ask the others."},
    {"raft append", kDetail, kNeutral, sends<MessageType::PreVoteResp>,
     "{n} sends its answer about the vote.",
     "Whether it would vote it may say at once: that costs it nothing."},
    {"raft append", kDetail, kNeutral, sends<MessageType::VoteResp>,
     "{n} sends its answer about the vote.",
     "What it answers is safe: a crash can't make it say something else."},
    {"raft append", kDetail, kNeutral, kAlways, "{n} sends its answers.",
     "What it says it has is on its disk now, so a crash can't make it untrue."},
    {"raft advance", kQuiet, kNeutral, has_only_beats, "{n} is ready for more.",
     "Heartbeats leave nothing to be written."},
    {"raft advance", kDetail, kNeutral, kAlways, "{n} is ready for more.",
     "It has dealt with all that was to be written and sent."},
    // EtcdServer.applyAll
    {"apply begin", kDetail, kNeutral, begins_install,
     "{n} begins to take over the store that it was sent.",
     "Its leader sent it because the log alone couldn't help any more."},
    {"apply begin", kDetail, kNeutral, begins_merge, "{n} begins to pack its store for somebody.",
     "Another member is so far behind that only the whole store helps."},
    {"apply begin", kDetail, kNeutral, skips_known_entry,
     "{n} skips {e}: its store has it already.",
     "After a start it reads its log from the beginning, and its store's file had kept this one."},
    {"apply begin", kDetail, kNeutral, kAlways, "{n} takes {e} from the log.",
     "{E} is committed, and its turn has come."},
    {"apply take-tx", kDetail, kNeutral, kAlways, "Nobody else may write to {n}'s store now.",
     "{n} is about to change it, and two at once would get in each other's way."},
    {"apply change", kStorage, kNeutral, writes_row,
     "{n} writes {change}, where readers don't see it yet.", "A committed entry asks for it."},
    {"apply change", kDetail, kNeutral, kAlways, "{n} carries out {e}.",
     "{E} is committed, and its turn has come."},
    {"apply notify", kDetail, kNeutral, looks_for_watchers, "{n} looks who watches {key}: {count}.",
     "That has changed, and whoever watches it wants to know."},
    {"apply notify", kDetail, kNeutral, kAlways, "{n} looks who watches.",
     "The store has a new revision."},
    {"apply send-watch", kDetail, kNeutral, kAlways, "{n} has nothing for this watcher.",
     "It has ended meanwhile, or wants none of these changes."},
    {"apply end", kDetail, kNeutral, kAlways, "{n} lets others write to its store again.",
     "What it had to change is changed, and readers may see it."},
    {"apply applied", kDetail, kNeutral, kAlways, "{n} counts {e} as done.",
     "All that it asked for is done, or was refused."},
    {"apply wake", kDetail, kNeutral, wakes_client, "{n} has {c}'s answer ready.",
     "What {c} asked for was committed, and {n} has come to that entry."},
    {"apply wake", kDetail, kNeutral, kAlways, "{n} has the answer to its own call.",
     "What it asked for itself was committed, and it has come to that entry."},
    {"apply decide", kDetail, kNeutral, kAlways,
     "{n} makes a snapshot, so that its log can be shortened.",
     "So many entries were carried out since the last one that it is time."},
    {"apply commit-first", kDetail, kNeutral, kAlways,
     "{n} saves its store before it makes a snapshot.",
     "A snapshot may hold nothing that the store's file lacks."},
    {"apply await-snapshot", kDetail, kNeutral, kAlways, "{n}'s snapshot is made.",
     "What it waited for is done."},
    {"apply commit-merge", kDetail, kNeutral, kAlways, "{n} saves its store before it sends it.",
     "What it sends must be complete."},
    {"apply merge", kDetail, kNeutral, kAlways, "{n} packs its store.",
     "Another member is so far behind that only the whole store helps."},
    {"install: rename", kStorage, kNeutral, kAlways,
     "The store that {n} was sent takes the old one's place.",
     "The old store lacks what the log can't bring any more."},
    {"install: open", kDetail, kNeutral, kAlways, "{n} opens its new store.",
     "The new file is in its place."},
    {"install: index", kDetail, kNeutral, kAlways, "{n} reads how far its new store goes.",
     "It must know with which entry to go on."},
    {"install: lessor", kDetail, kNeutral, kAlways, "{n} reads the leases from its new store.",
     "What it knew of leases came from the old store."},
    {"install: store", kDetail, kNeutral, kAlways, "{n} reads the keys from its new store.",
     "What it knew of keys came from the old store."},
    {"install: alarms", kDetail, kNeutral, kAlways, "{n} reads the alarms from its new store.",
     "What it knew of alarms came from the old store."},
    {"install: auth", kDetail, kNeutral, kAlways, "{n} reads the users from its new store.",
     "What it knew of users came from the old store."},
    {"install: members", kDetail, kNeutral, kAlways, "{n} reads the members from its new store.",
     "What it knew of members came from the old store."},
});
constexpr RowTable kLogWork = kLogWorkRows;

}  // namespace orrery::narration
