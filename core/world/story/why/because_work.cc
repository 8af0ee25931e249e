// Why a member does what it does by itself: the answers to the sentences of work.cc, in their order.
#include <algorithm>
#include <array>

#include "story/finders.h"
#include "story/why/because.h"
#include "story/why/reasons.h"

namespace orrery::story {
namespace {

bool sends_promise(const StepScene& s, Values& /*v*/) {
  return std::ranges::any_of(s.was->raft_lane.ready->messages, [](const auto& message) {
    return message.type == raftpb::MessageType::PreVoteResp;
  });
}

bool names_trouble_of_call(const StepScene& s, Values& v) {
  return refuses_call(s, v) && names_trouble(s, v);
}

bool explains_refused_call(const StepScene& s, Values& v) {
  return refuses_call(s, v) && explains_refusal(s, v);
}

constexpr auto kWhyWork = std::to_array<Because>({
    // raftNode.start
    {"raft take-ready", "It leads, and must be heard from time to time.", gathers_beats},
    {"raft take-ready", "The leader wants to know who is there.", gathers_answer_to_beat},
    {"raft take-ready", "Something has changed in its log, its term or what it has to say."},
    {"raft demote", "It leads no longer, and only a leader may find that a lease has run out."},
    {"raft leader-send", "The others need {sent}, and needn't wait for {n}'s disk.",
     sends_fresh_entries},
    {"raft leader-send", "It leads, so the others must have what its log has.", sends_entries},
    {"raft leader-send", "It leads, and must be heard from time to time.", sends_beats},
    {"raft leader-send", "More is committed than it had told before.", sends_commit},
    {"raft leader-send", "It leads, and the others wait to hear from it."},
    {"raft save-snap", "Its leader sent the whole store: the log goes on behind it."},
    {"raft sync-snap", "Only what is on disk survives a crash, so it waited for its disk."},
    {"raft record-snap", "A snapshot counts only when the log file names it."},
    {"raft sync-record", "Only what is on disk survives a crash, so it waited for its disk."},
    {"raft wal-write", "So far that was in memory only, which dies with the process.",
     writes_entries},
    {"raft wal-write", "Its term or its vote is new, and it must know both after a crash.",
     writes_vote},
    {"raft wal-write", "It has learnt that more is committed."},
    {"raft wal-cut", "Log files have a size at which the next one begins: old ones can go then."},
    {"raft sync-state", "All that it wrote is safe now."},
    {"raft store-snap", "What the snapshot holds needn't be in the log."},
    {"raft release", "A newer snapshot has all that they hold."},
    {"raft append", "It leads, and must be heard from time to time.", has_sent_beats},
    {"raft append", "The leader wants to know who is there.", answers_beat},
    {"raft append", "What it had to do this time needs no message.", has_only_beats},
    {"raft append", "What it had to write is written, and there's nobody to answer.",
     sends_nothing},
    {"raft append", "That costs nobody a vote, and its term stays as it is.", sends_question},
    {"raft append", "Its own vote for itself is on disk, so it may ask the others.",
     sends_vote_requests},
    {"raft append", "Whether it would vote it may say at once: that costs it nothing.",
     sends_promise},
    {"raft append", "What it answers is safe: a crash can't make it say something else.",
     sends_vote},
    {"raft append", "What it says it has is on its disk now, so a crash can't make it untrue."},
    {"raft advance", "Heartbeats leave nothing to be written.", has_only_beats},
    {"raft advance", "It has dealt with all that was to be written and sent."},
    // EtcdServer.applyAll
    {"apply begin", "Its leader sent it because the log alone couldn't help any more.",
     begins_install},
    {"apply begin", "Another member is so far behind that only the whole store helps.",
     begins_merge},
    {"apply begin",
     "After a start it reads its log from the beginning, and its store's file had kept this one.",
     skips_known_entry},
    {"apply begin", "{E} is committed, and its turn has come."},
    {"apply take-tx", "{n} is about to change it, and two at once would get in each other's way."},
    {"apply change", "A committed entry asks for it.", writes_row},
    {"apply change", "{E} is committed, and its turn has come."},
    {"apply notify", "That has changed, and whoever watches it wants to know.", looks_for_watchers},
    {"apply notify", "The store has a new revision."},
    {"apply send-watch", "It has ended meanwhile, or wants none of these changes."},
    {"apply end", "What it had to change is changed, and readers may see it."},
    {"apply applied", "All that it asked for is done, or was refused."},
    {"apply wake", "What {c} asked for was committed, and {n} has come to that entry.",
     wakes_client},
    {"apply wake", "What it asked for itself was committed, and it has come to that entry."},
    {"apply decide", "So many entries were carried out since the last one that it is time."},
    {"apply commit-first", "A snapshot may hold nothing that the store's file lacks."},
    {"apply await-snapshot", "What it waited for is done."},
    {"apply commit-merge", "What it sends must be complete."},
    {"apply merge", "Another member is so far behind that only the whole store helps."},
    {"install: rename", "The old store lacks what the log can't bring any more."},
    {"install: open", "The new file is in its place."},
    {"install: index", "It must know with which entry to go on."},
    {"install: lessor", "What it knew of leases came from the old store."},
    {"install: store", "What it knew of keys came from the old store."},
    {"install: alarms", "What it knew of alarms came from the old store."},
    {"install: auth", "What it knew of users came from the old store."},
    {"install: members", "What it knew of members came from the old store."},
    // backend commits
    {"commit idle", "It does so every 100 ms if anything has changed: fewer and larger writes."},
    {"commit: hook", "It has changed much, or needs the file to be up to date."},
    {"commit: write-pages",
     "Only what has changed is written. Old pages stay as they are, in case it crashes."},
    {"commit: sync-pages",
     "The disk has said so. The new pages count only when the first one names "
     "them."},
    {"commit: write-meta", "All that it points to is on disk already."},
    {"commit: sync-meta", "The disk has just said so."},
    // compaction
    {"compact index-pass", "Somebody asked to forget the history, and that was committed."},
    {"compact batch", "The index has forgotten them, so nobody can find them any more.",
     compacts_last_batch},
    {"compact batch", "The index has forgotten them, so nobody can find them any more."},
    {"compact sleep", "Some old rows are still there."},
    // watchers
    {"sync-watchers choose", "They lack changes that were made before they could be told."},
    {"sync-watchers scan", "One look at the history serves all of them."},
    {"sync-watchers send", "What it missed was about other keys, or it has ended meanwhile."},
    {"sync-victims take", "Their clients may have read something, so that there is room again."},
    {"sync-victims retry", "Its client has read nothing, so there is no room for more."},
    {"sync-victims settle", "What they were waiting for is in their queues now."},
    {"sync-victims put-back", "Their clients still haven't read enough."},
    {"stream-recv request", "{c} wants it no longer.", ends_watcher},
    {"stream-recv request", "{c} has sent it on its stream."},
    {"stream-send event",
     "A key that {c} watches has changed, or {c} waits to hear how far all is."},
    {"stream-send control", "{c} had asked for something about its watch."},
    {"stream-send response", "{c} watches a key that was changed by revision {rev}.", sends_events},
    {"stream-send response", "{c} had asked for something about its watch."},
    {"stream-send progress", "{c} wanted to be told from time to time, even if nothing happens."},
    {"transport frame", "{c} has room for it."},
    // reads
    {"read send-read-index", "Without a leader nobody can say what is committed.", knows_no_leader},
    {"read send-read-index", "Somebody wants to read, and another one might lead by now.",
     is_itself_leader},
    {"read send-read-index", "Somebody wants to read, and {n}'s own store may be behind."},
    {"read wait-index", "The leader has made sure that it still leads, and said so.",
     learns_read_index},
    {"read wait-index", "No answer has come in all that time.", gives_up_read},
    {"read wait-index", "No answer has come so far."},
    {"read wait-applied", "It has come to that entry in its log."},
    // leases, tokens, automatic compaction
    {"lease find", "Only the leader counts their time, and it looks twice a second."},
    {"lease revoke",
     "Lease {lease} has run out. All members must end it at the same place of the log.",
     proposes_lease_end},
    {"lease revoke", "Somebody asked to keep it at the last moment."},
    {"tokens expire", "Who hasn't come back for some minutes must log in again."},
    {"compactor sample", "It was told to keep only so much history.", asks_for_compaction},
    {"compactor sample", "It was told to keep only so much history, and must know how old it is."},
    // snapshots of the log
    {"snapshot create", "So many entries were carried out since the last one that it is time."},
    {"snapshot write-file", "After a crash it begins with the snapshot, not with the first entry."},
    {"snapshot sync-file", "Only what is on disk survives a crash, so it waited for its disk."},
    {"snapshot record", "A snapshot counts only when the log file names it."},
    {"snapshot release", "The new snapshot has all that they hold."},
    {"snapshot compact", "The snapshot has what the old entries did. Some stay for who is behind."},
    {"snap-send settle", "It has arrived, or was lost long ago."},
    {"snap-receive write", "Its leader sent it because the log alone couldn't help any more."},
    {"snap-receive sync", "Only what is on disk survives a crash, so it waited for its disk."},
    {"snap-receive rename", "It takes the old one's place only when the log has agreed."},
    {"snap-receive process", "The store is on disk, and the log must go on behind it."},
    {"snap-receive reply", "Who sent it waits to know."},
    // what watches over the cluster
    {"purge purge", "It keeps a few old ones, and there are more."},
    {"versions ask", "It leads, and all must speak a version that each of them knows."},
    {"versions decide", "All have answered, or were silent for long."},
    {"corruption hash",
     "It was told to do so from time to time: the same log must give the same store."},
    {"corruption initial", "It was told to do so before it serves anybody."},
    {"corruption judge-initial", "All that answered have the same at the same revision."},
    {"corruption confirm", "It had asked them."},
    {"corruption wait-confirm", "Another one might lead by now."},
    {"corruption judge", "All that answered have the same at the same revision.", compares_equal},
    {"corruption judge", "At the same revision another member has something else."},
    {"corruption judge-compared", "All that answered have the same at the same revision.",
     compares_equal},
    {"corruption judge-compared", "At the same revision another member has something else."},
    // calls
    {"handler", "It needs that itself, and asks as clients do.", is_own_call},
    {"handler wait-apply", "The entry wasn't committed and carried out in the time there was."},
    {"handler", "{reason-why}", names_trouble_of_call},
    {"handler", "{reason-why}", explains_refused_call},
    {"handler", "{n} looked at the request, and it can't be done like this.", refuses_call},
    {"handler admit", "The request is well formed, and {c} may ask."},
    {"handler propose", "Only the leader puts entries into the log."},
    {"handler wait-read", "It has made sure that its store is new enough."},
    {"handler serve", "{c} asked for just that: it's quick, and nobody else is asked.",
     reads_old_state},
    {"handler serve", "{c} asked for it, and {n} knows it."},
    {"handler check-password", "{c} wants to log in."},
    {"handler confirm", "The password was compared with what counted before.", password_outdated},
    {"handler confirm", "What the password was compared with still counts."},
    {"handler renew", "Somebody asked to keep it."},
    {"handler wait-revoked", "Its time had run out, and its end is on its way through the log."},
    {"handler refresh", "It might have ended while {n} looked."},
    {"handler forward", "Only the leader counts the time of leases."},
    {"handler wait-peer", "The member that it had asked was silent, or couldn't help."},
    {"handler wait-leader", "{c} wants another member to lead, and waits to hear of it."},
    {"defrag: lock", "Somebody asked for it: the file has room in it that nothing needs."},
    {"defrag: commit", "The copy must have all."},
    {"defrag: copy", "The new file holds only what is needed."},
    {"defrag: sync", "The disk has just said so."},
    {"defrag: rename", "It has all that the old one had, and is on disk."},
    {"handler snapshot-commit", "{c} asked for the whole store, and shall get all of it."},
    {"handler snapshot-send", "{c} asked for the whole store."},
    {"handler answer", "What {c} asked for is done, looked up or refused."},
    // raft.node.run
    {"node tick", "Clocks tick. When a leader's has ticked often enough, it sends heartbeats.",
     shares_heartbeat},
    {"node tick", "Clocks tick. Whoever hears from no leader for so many ticks asks for votes."},
});

}  // namespace

std::span<const Because> because_of_work() {
  return kWhyWork;
}

}  // namespace orrery::story
