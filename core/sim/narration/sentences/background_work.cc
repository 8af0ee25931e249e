// A member works on anything but its log: its store's file, watchers, reads, leases, snapshots, calls.
#include "sim/narration/finders.h"
#include "sim/narration/naming.h"

namespace orrery::narration {
namespace {

using server::CommitFrame;
using server::HandlerLane;
using server::LaneKind;

const HandlerLane* handler_of(const StepScene& s) {
  return s.runs_on(LaneKind::Handler) ? s.was->handlers.find(s.lane->no) : nullptr;
}

// As the step has left it; null = it has ended.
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
  if (handler->defrag) return get(handler->defrag->commit);
  return handler->snapshot ? get(handler->snapshot->commit) : nullptr;
}

const server::StreamLane* stream_of(const StepScene& s) {
  const bool is_stream = s.on_lane(LaneKind::StreamRecv) || s.on_lane(LaneKind::StreamSend);
  return s.runs() && is_stream ? s.was->streams.find(s.lane->no) : nullptr;
}

// -- commits of the store

bool begins_commit(const StepScene& s, Values& v) {
  v.set("last", s.is->consistent_in_tx);
  return true;
}

bool writes_pages(const StepScene& s, Values& v) {
  const CommitFrame* frame = frame_of(s);
  if (frame == nullptr) return false;
  v.set("count", count_words(frame->plan.data.size(), "page"));
  return true;
}

// -- compaction, leases, reads

bool compacts_last_batch(const StepScene& s, Values& /*v*/) {
  return s.is->compact.last_batch_done || s.is->compact.jobs.size() < s.was->compact.jobs.size();
}

bool proposes_lease_end(const StepScene& s, Values& v) {
  if (s.is->lease_lane.workers <= s.was->lease_lane.workers) return false;
  v.set("lease", lease_words(s.was->lease_lane.expired.front()));
  return true;
}

bool asks_for_compaction(const StepScene& s, Values& v) {
  if (s.is->compactor.compacted == s.was->compactor.compacted) return false;
  v.set("rev", s.is->compactor.compacted);
  return true;
}

bool knows_no_leader(const StepScene& s, Values& /*v*/) {
  return s.is->raft.leader() == NodeId(0);
}

bool learns_read_index(const StepScene& s, Values& v) {
  if (s.is->read.phase != server::ReadLane::Phase::WaitApplied) return false;
  v.set("last", s.is->read.index);
  return true;
}

bool gives_up_read(const StepScene& s, Values& /*v*/) {
  return s.is->read.phase == server::ReadLane::Phase::Release;
}

// -- calls

bool refuses_call(const StepScene& s, Values& v) {
  const HandlerLane* now = handler_now(s);
  if (now == nullptr || !now->error || now->phase != HandlerLane::Phase::Answer) return false;
  v.set("reason", error_words(*now->error));
  return true;
}

bool reads_old_state(const StepScene& s, Values& /*v*/) {
  const HandlerLane* handler = handler_of(s);
  const auto* range = handler == nullptr ? nullptr : get_if<rpc::RangeRequest>(&handler->request);
  return range != nullptr && range->serializable;
}

bool password_outdated(const StepScene& s, Values& /*v*/) {
  const HandlerLane* now = handler_now(s);
  return now != nullptr && now->phase == HandlerLane::Phase::CheckPassword;
}

// -- watches

bool ends_watcher(const StepScene& s, Values& /*v*/) {
  return s.is->watches.watchers().size() < s.was->watches.watchers().size();
}

bool sends_events(const StepScene& s, Values& v) {
  const server::StreamLane* stream = stream_of(s);
  if (stream == nullptr || stream->stream.outbox.empty()) return false;
  const rpc::WatchResponse& response = stream->stream.outbox.front();
  if (response.events.empty()) return false;
  v.set("rev", response.events.back().kv.mod_revision);
  return true;
}

bool compares_equal(const StepScene& s, Values& /*v*/) {
  return s.is->handlers.size() == s.was->handlers.size();
}

}  // namespace

bool is_itself_leader(const StepScene& s, Values& /*v*/) {
  return s.is->raft.is_leader();
}

bool is_own_call(const StepScene& s, Values& /*v*/) {
  const HandlerLane* handler = handler_of(s);
  return handler != nullptr && handler->client.no == 0;
}

void tell_client(const server::Address& client, Values& v) {
  v.set("c", client.no == 0 ? "itself" : server::to_text(client));
  if (client.kind == server::Address::Kind::Client) v.about().client = client.no;
}

void tell_work(const StepScene& s, Values& v) {
  // What a leader sends may be other entries than those that it writes.
  const bool names_sent = v.about().last_entry != Index(0);
  if (s.on_lane(LaneKind::Raft) && !names_sent && !ready_of(s).entries.empty()) {
    v.set_span("e", ready_of(s).entries.front().index, ready_of(s).entries.back().index);
  }
  const raftpb::Entry* entry = s.on_lane(LaneKind::Apply) ? entry_in_hand(s.was->apply) : nullptr;
  if (entry != nullptr) v.set_span("e", entry->index, entry->index);
  if (const HandlerLane* handler = handler_of(s)) {
    tell_client(handler->client, v);
    v.set("what", request_words(handler->request));
  }
  if (const server::StreamLane* stream = stream_of(s)) tell_client(stream->client, v);
  if (s.on_lane(LaneKind::Transport)) {
    tell_client(server::client_address(static_cast<std::uint32_t>(s.lane->no)), v);
  }
  const NodeId leader = s.is->raft.leader();
  v.set("leader", leader == NodeId(0) ? "nobody" : s.name(leader));
}

constexpr auto kOtherWorkRows = std::to_array<Row>({
    // backend commits, whoever makes them
    {"commit idle", kStorage, kNeutral, begins_commit,
     "{n} begins to save its store, up to entry {last}.",
     "It does so every 100 ms if anything has changed: fewer and larger writes."},
    {"commit: hook", kStorage, kNeutral, begins_commit,
     "{n} begins to save its store, up to entry {last}.",
     "It has changed much, or needs the file to be up to date."},
    {"commit: write-pages", kStorage, kNeutral, writes_pages,
     "{n} writes {count} to its store's file.",
     "Only what has changed is written. Old pages stay as they are, in case it crashes."},
    {"commit: sync-pages", kStorage, kNeutral, kAlways,
     "{n}'s pages are on disk. The file still shows the old state.",
     "The disk has said so. The new pages count only when the first one names them."},
    {"commit: write-meta", kStorage, kNeutral, kAlways,
     "The first page of {n}'s file points to the new state.",
     "All that it points to is on disk already.", "A crash may still undo that."},
    {"commit: sync-meta", kStorage, kSafe, kAlways, "{n}'s store file is on disk.",
     "The disk has just said so."},
    // compaction
    {"compact index-pass", kDetail, kNeutral, kAlways, "{n} forgets old versions in its index.",
     "Somebody asked to forget the history, and that was committed."},
    {"compact batch", kStorage, kNeutral, compacts_last_batch,
     "{n} deletes the last of the old rows.",
     "The index has forgotten them, so nobody can find them any more."},
    {"compact batch", kStorage, kNeutral, kAlways, "{n} deletes some old rows.",
     "The index has forgotten them, so nobody can find them any more."},
    {"compact sleep", kDetail, kNeutral, kAlways, "{n} goes on with its compaction.",
     "Some old rows are still there.", "It pauses in between, so that others get a turn."},
    // watchers
    {"sync-watchers choose", kDetail, kNeutral, kAlways,
     "{n} takes up to 512 watchers that are behind.",
     "They lack changes that were made before they could be told."},
    {"sync-watchers scan", kStory, kNeutral, kAlways,
     "{n} reads once what all watchers behind have missed.",
     "One look at the history serves all of them."},
    {"sync-watchers send", kDetail, kNeutral, kAlways, "{n} has nothing for this watcher.",
     "What it missed was about other keys, or it has ended meanwhile."},
    {"sync-victims take", kDetail, kNeutral, kAlways, "{n} turns to the watchers that wait aside.",
     "Their clients may have read something, so that there is room again."},
    {"sync-victims retry", kDetail, kNeutral, kAlways, "{n} tries a slow watcher again, in vain.",
     "Its client has read nothing, so there is no room for more."},
    {"sync-victims settle", kDetail, kNeutral, kAlways, "{n} puts watchers back among the others.",
     "What they were waiting for is in their queues now."},
    {"sync-victims put-back", kDetail, kNeutral, kAlways, "Some watchers at {n} still wait aside.",
     "Their clients still haven't read enough."},
    {"stream-recv request", kDetail, kNeutral, ends_watcher, "{n} ends a watcher of {c}.",
     "{c} wants it no longer."},
    {"stream-recv request", kDetail, kNeutral, kAlways, "{n} reads {c}'s next wish.",
     "{c} has sent it on its stream."},
    {"stream-send event", kDetail, kNeutral, kAlways, "{n} takes the next news for {c}.",
     "A key that {c} watches has changed, or {c} waits to hear how far all is."},
    {"stream-send control", kDetail, kNeutral, kAlways,
     "{n} takes the next answer for {c}'s watch.", "{c} had asked for something about its watch."},
    {"stream-send response", kDetail, kNeutral, sends_events, "{n} sends {c} revision {rev}.",
     "{c} watches a key that was changed by revision {rev}."},
    {"stream-send response", kDetail, kNeutral, kAlways, "{n} sends {c} an answer about its watch.",
     "{c} had asked for something about its watch."},
    {"stream-send progress", kDetail, kNeutral, kAlways,
     "{n} tells {c}'s quiet watchers how far it is.",
     "{c} wanted to be told from time to time, even if nothing happens."},
    {"transport frame", kDetail, kNeutral, kAlways, "{n} sends {c} a part of an answer.",
     "{c} has room for it."},
    // reads
    {"read send-read-index", kStory, kNeutral, knows_no_leader,
     "{n} can't ask how far a read must see: nobody leads.",
     "Without a leader nobody can say what is committed."},
    {"read send-read-index", kStory, kNeutral, is_itself_leader,
     "{n} asks the others whether it still leads.",
     "Somebody wants to read, and another one might lead by now.",
     "Otherwise it could read old data."},
    {"read send-read-index", kStory, kNeutral, kAlways,
     "{n} asks {leader} how far a read must see.",
     "Somebody wants to read, and {n}'s own store may be behind."},
    {"read wait-index", kDetail, kNeutral, learns_read_index,
     "{n} knows that a read must see entry {last}.",
     "The leader has made sure that it still leads, and said so."},
    {"read wait-index", kDetail, kNeutral, gives_up_read,
     "{n} waits no longer to hear how far reads must see.", "No answer has come in all that time."},
    {"read wait-index", kDetail, kNeutral, kAlways, "{n} asks once more how far a read must see.",
     "No answer has come so far."},
    {"read wait-applied", kDetail, kNeutral, kAlways, "{n} has applied all that the read must see.",
     "It has come to that entry in its log."},
    // leases, tokens, automatic compaction
    {"lease find", kDetail, kNeutral, kAlways, "{n} looks for leases that have run out.",
     "Only the leader counts their time, and it looks twice a second."},
    {"lease revoke", kStory, kNeutral, proposes_lease_end, "{n} proposes the end of lease {lease}.",
     "Lease {lease} has run out. All members must end it at the same place of the log."},
    {"lease revoke", kDetail, kNeutral, kAlways, "{n} lets a lease live: it was given more time.",
     "Somebody asked to keep it at the last moment."},
    {"tokens expire", kDetail, kNeutral, kAlways, "{n} forgets old logins.",
     "Who hasn't come back for some minutes must log in again."},
    {"compactor sample", kStory, kNeutral, asks_for_compaction,
     "{n} asks for a compaction up to {rev}, as set.", "It was told to keep only so much history.",
     "It was told to do so from time to time."},
    {"compactor sample", kDetail, kNeutral, kAlways,
     "{n} notes its revision for a later compaction.",
     "It was told to keep only so much history, and must know how old it is."},
    // snapshots of the log
    {"snapshot create", kDetail, kNeutral, kAlways, "{n} keeps a snapshot in memory.",
     "So many entries were carried out since the last one that it is time."},
    {"snapshot write-file", kStorage, kNeutral, kAlways, "{n} writes the snapshot's file.",
     "After a crash it begins with the snapshot, not with the first entry."},
    {"snapshot sync-file", kStorage, kNeutral, kAlways, "{n}'s snapshot file is on disk.",
     "Only what is on disk survives a crash, so it waited for its disk."},
    {"snapshot record", kStorage, kNeutral, kAlways,
     "{n} notes in its log file that the snapshot is complete.",
     "A snapshot counts only when the log file names it."},
    {"snapshot release", kDetail, kNeutral, kAlways, "{n} needs some old files no more.",
     "The new snapshot has all that they hold."},
    {"snapshot compact", kDetail, kNeutral, kAlways, "{n} shortens its log in memory.",
     "The snapshot has what the old entries did. Some stay for who is behind."},
    {"snap-send settle", kDetail, kNeutral, kAlways,
     "{n} counts a snapshot no longer as on its way.", "It has arrived, or was lost long ago."},
    {"snap-receive write", kStorage, kNeutral, kAlways, "{n} writes the store that it was sent.",
     "Its leader sent it because the log alone couldn't help any more."},
    {"snap-receive sync", kStorage, kNeutral, kAlways, "The store that {n} was sent is on disk.",
     "Only what is on disk survives a crash, so it waited for its disk."},
    {"snap-receive rename", kStorage, kNeutral, kAlways, "{n} keeps it beside its own.",
     "It takes the old one's place only when the log has agreed."},
    {"snap-receive process", kDetail, kNeutral, kAlways, "{n}'s log learns of the store that came.",
     "The store is on disk, and the log must go on behind it."},
    {"snap-receive reply", kDetail, kNeutral, kAlways, "{n} tells who sent the store how it went.",
     "Who sent it waits to know."},
    // what watches over the cluster
    {"purge purge", kDetail, kNeutral, kAlways, "{n} deletes files that it needs no more.",
     "It keeps a few old ones, and there are more."},
    {"versions ask", kDetail, kNeutral, kAlways, "{n} asks the others which release they are.",
     "It leads, and all must speak a version that each of them knows."},
    {"versions decide", kDetail, kNeutral, kAlways, "{n} knows which version all can speak.",
     "All have answered, or were silent for long."},
    {"corruption hash", kStory, kNeutral, kAlways, "{n} compares its store with the others'.",
     "It was told to do so from time to time: the same log must give the same store."},
    {"corruption initial", kStory, kNeutral, kAlways,
     "{n} compares its store with the others' before it starts.",
     "It was told to do so before it serves anybody."},
    {"corruption judge-initial", kDetail, kNeutral, kAlways, "{n}'s store is like the others'.",
     "All that answered have the same at the same revision."},
    {"corruption confirm", kDetail, kNeutral, kAlways,
     "{n} has heard from the others about their stores.", "It had asked them."},
    {"corruption wait-confirm", kDetail, kNeutral, kAlways,
     "{n} has made sure that it still leads.", "Another one might lead by now."},
    {"corruption judge", kStory, kNeutral, compares_equal, "{n} finds no store that differs.",
     "All that answered have the same at the same revision."},
    {"corruption judge", kStory, kLost, kAlways, "{n} finds a store that differs.",
     "At the same revision another member has something else."},
    {"corruption judge-compared", kStory, kNeutral, compares_equal,
     "{n} finds no store that differs.", "All that answered have the same at the same revision."},
    {"corruption judge-compared", kStory, kLost, kAlways, "{n} finds a store that differs.",
     "At the same revision another member has something else."},
    // calls
    {"handler", kDetail, kNeutral, is_own_call, "{n} goes on with a call of its own: {what}.",
     "It needs that itself, and asks as clients do."},
    {"handler wait-apply", kStory, kLost, kAlways,
     "{n} stops waiting for {c}'s request to be carried out.",
     "The entry wasn't committed and carried out in the time there was.",
     "It may happen all the same."},
    {"handler", kStory, kLost, refuses_call, "{n} refuses {c}: {reason}.",
     "{n} looked at the request, and it can't be done like this."},
    {"handler admit", kDetail, kNeutral, kAlways, "{n} accepts {c}'s request.",
     "The request is well formed, and {c} may ask."},
    {"handler propose", kStory, kNeutral, kAlways,
     "{n} passes {c}'s request on to {leader}, who leads.",
     "Only the leader puts entries into the log."},
    {"handler wait-read", kDetail, kNeutral, kAlways, "{n} may read for {c} now.",
     "It has made sure that its store is new enough."},
    {"handler serve", kStory, kNeutral, reads_old_state,
     "{n} reads for {c} from its own store, which may be behind.",
     "{c} asked for just that: it's quick, and nobody else is asked."},
    {"handler serve", kStory, kNeutral, kAlways, "{n} looks up what {c} wants to know.",
     "{c} asked for it, and {n} knows it."},
    {"handler check-password", kDetail, kNeutral, kAlways, "{n} compares {c}'s password.",
     "{c} wants to log in."},
    {"handler confirm", kDetail, kNeutral, password_outdated,
     "Users have changed meanwhile: {n} looks again.",
     "The password was compared with what counted before."},
    {"handler confirm", kDetail, kNeutral, kAlways,
     "Users haven't changed meanwhile: {c}'s login counts.",
     "What the password was compared with still counts."},
    {"handler renew", kDetail, kNeutral, kAlways, "{n} looks whether the lease still lives.",
     "Somebody asked to keep it."},
    {"handler wait-revoked", kDetail, kNeutral, kAlways,
     "{n} looks again whether the lease is gone.",
     "Its time had run out, and its end is on its way through the log."},
    {"handler refresh", kDetail, kNeutral, kAlways, "{n} looks at the lease once more.",
     "It might have ended while {n} looked."},
    {"handler forward", kDetail, kNeutral, kAlways, "{n} turns to the leader for {c}.",
     "Only the leader counts the time of leases."},
    {"handler wait-peer", kDetail, kNeutral, kAlways, "{n} has no answer yet, and asks again.",
     "The member that it had asked was silent, or couldn't help."},
    {"handler wait-leader", kDetail, kNeutral, kAlways,
     "{n} looks whether the leadership has moved.",
     "{c} wants another member to lead, and waits to hear of it."},
    {"defrag: lock", kDetail, kNeutral, kAlways, "{n} copies its store into a smaller file.",
     "Somebody asked for it: the file has room in it that nothing needs.",
     "Nobody can read or write meanwhile."},
    {"defrag: commit", kDetail, kNeutral, kAlways, "{n} saves its store before it copies it.",
     "The copy must have all."},
    {"defrag: copy", kStorage, kNeutral, kAlways, "{n} copies some rows into the new file.",
     "The new file holds only what is needed."},
    {"defrag: sync", kStorage, kNeutral, kAlways, "{n}'s new file is on disk.",
     "The disk has just said so."},
    {"defrag: rename", kStorage, kNeutral, kAlways, "{n}'s new file takes the old one's place.",
     "It has all that the old one had, and is on disk."},
    {"handler snapshot-commit", kDetail, kNeutral, kAlways,
     "{n} saves its store before it sends it.",
     "{c} asked for the whole store, and shall get all of it."},
    {"handler snapshot-send", kDetail, kNeutral, kAlways, "{n} sends {c} a part of its store.",
     "{c} asked for the whole store."},
    {"handler answer", kStory, kNeutral, kAlways, "{n} answers {c}.",
     "What {c} asked for is done, looked up or refused."},
    // raft.node.run
    {"node tick", kQuiet, kNeutral, is_itself_leader, "{n}'s clock ticks: it leads.",
     "Clocks tick. When a leader's has ticked often enough, it sends heartbeats."},
    {"node tick", kQuiet, kNeutral, kAlways, "{n}'s clock ticks: its patience gets shorter.",
     "Clocks tick. Whoever hears from no leader for so many ticks asks for votes."},
});
constexpr RowTable kOtherWork = kOtherWorkRows;

}  // namespace orrery::narration
