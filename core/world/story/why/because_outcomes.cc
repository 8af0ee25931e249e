// Why something became true: the answers to the sentences of outcomes.cc, in their order.
#include <algorithm>
#include <array>

#include "story/disks.h"
#include "story/finders.h"
#include "story/why/because.h"
#include "story/why/reasons.h"
#include "story/words.h"

namespace orrery::story {
namespace {

// A crash took the last copy; otherwise a leader's log took its place.
bool vanishes_in_crash(const StepScene& s, Values& /*v*/) {
  return holds_alternative<sim::Crash>(s.action);
}

// The one that votes alone needs nobody's vote.
bool leads_alone(const StepScene& s, Values& /*v*/) {
  return s.is != nullptr && s.is->raft.cluster().voters.ids().size() == 1;
}

// What an old member learns with a snapshot is as good as what the leader tells.
bool learns_from_store(const StepScene& s, Values& /*v*/) {
  return s.raft_message != nullptr && s.raft_message->type == raftpb::MessageType::Snap;
}

// Members end a lease by a call of their own.
bool lease_ran_out(const StepScene& s, Values& /*v*/) {
  const auto ends = [&](const server::HandlerLane& handler) {
    const auto* lease = get_if<rpc::LeaseRequest>(&handler.request);
    return handler.client.no == 0 && lease != nullptr &&
           get_if<rpc::LeaseRevokeRequest>(lease) != nullptr &&
           s.was->apply.request.request == handler.request;
  };
  for (std::uint32_t no = 1; no <= s.before.member_count(); ++no) {
    if (!s.before.member(no).up()) continue;
    const auto& handlers = s.before.member(no).running().handlers;
    if (std::ranges::any_of(handlers, [&](const auto& row) { return ends(row.second); })) {
      return true;
    }
  }
  return false;
}

// An entry that ends a lease takes the keys along that hung on it.
bool goes_with_lease(const StepScene& s, Values& /*v*/) {
  const auto* lease = get_if<rpc::LeaseRequest>(&s.was->apply.request.request);
  return lease != nullptr && holds_alternative<rpc::LeaseRevokeRequest>(*lease);
}

bool ran_out_with_lease(const StepScene& s, Values& v) {
  return goes_with_lease(s, v) && lease_ran_out(s, v);
}

// What the log asks for: {what}.
bool names_entry(const StepScene& s, Values& v) {
  const auto& entries = s.was->apply.jobs.front()->entries;
  if (s.was->apply.next_entry >= entries.size()) return false;
  v.set("what", entry_words(s.after, entries[s.was->apply.next_entry]));
  return true;
}

// {less}: what the log of a candidate lacks that this member's has.
bool compares_logs(const StepScene& s, Values& v) {
  if (s.raft_message == nullptr || s.is == nullptr) return false;
  const raft::EntryId own = s.is->raft.log().last_entry();
  const std::string whose = s.name(s.raft_message->from);
  v.set("less", own.term > s.raft_message->log_term
                    ? text("{}'s last entry is from an older term than n{}'s", whose, s.member)
                    : text("{}'s log has {} entries, and n{}'s has {}", whose,
                           s.raft_message->index.value(), s.member, own.index.value()));
  return true;
}

// Somebody's store has gone on without the member that was asked.
bool has_read_old_state(const StepScene& s, Values& v) {
  const auto* answer = s.arrived<server::CallAnswer>();
  const client::Call* call = answer == nullptr || s.client_is == nullptr
                                 ? nullptr
                                 : s.client_is->calls().find(answer->call);
  const auto* range = call == nullptr ? nullptr : get_if<rpc::RangeRequest>(&call->request);
  const auto* found = answer == nullptr ? nullptr : get_if<rpc::RangeResponse>(&answer->response);
  if (range == nullptr || found == nullptr || !range->serializable) return false;
  std::int64_t newest = 0;
  for (std::uint32_t no = 1; no <= s.after.member_count(); ++no) {
    if (!s.after.member(no).up()) continue;
    newest = std::max(newest, s.after.member(no).running().store.current_revision());
  }
  v.set_member("m", s.message->from.no);
  v.set("newer", newest);
  return newest > found->header.revision;
}

// The ring isn't full: what is missing was before it began.
bool has_forgotten_at_start(const StepScene& s, Values& v) {
  const server::Address& from = s.message->from;
  if (from.no > s.before.member_count() || !s.before.member(from.no).up()) return false;
  v.set_member("m", from.no);
  return s.before.member(from.no).running().old_watches.history().size() < legacy::kCapacity;
}

constexpr auto kWhyOutcomes = std::to_array<Because>({
    {"removed", "The others have decided to go on without {n}, and it has just learnt so."},
    {"panics", "{reason-why}", explains_panic},
    {"panics", "It met something that must never be, and can't know which of its data are right."},
    {"two-lead",
     "A majority voted for {n} in term {term}. {m} led before, and no message has told it yet."},
    {"leads", "It is the only one with a vote, so its own is a majority.", leads_alone},
    {"leads",
     "{votes} of {voters} is a majority. Each member votes once a term, so nobody else can win "
     "term {term}."},
    {"deposed",
     "A message came from term {term}. The term that {n} led is older, so it gives way."},
    {"lost-majority",
     "{silent} answered it for as long as an election takes. Without a majority it can commit "
     "nothing.",
     names_silent},
    {"lost-majority",
     "Too few members answered it for as long as an election takes. Alone it can commit nothing."},
    {"nobody-wins",
     "The votes of term {term} are split: nobody who stands can reach {needed} any more."},
    {"does-not-win", "Too few of the others gave it their vote in term {term}."},
    {"stands-alone", "Nobody leads, and no other member has a vote that it would need."},
    {"stands-after-asking", "Enough members to win said that they would vote for it."},
    {"stands-when-told", "The leader handed over to it, so it doesn't wait until its time is up."},
    {"stands", "{lost}. {n} has waited as long as it was ready to.", names_lost_leader},
    {"stands", "It has heard from no leader for as long as it was ready to wait."},
    {"asks-first", "{lost}. {n} has waited as long as it was ready to.", names_lost_leader},
    {"asks-first", "It has heard from no leader for as long as it was ready to wait."},
    {"would-not-win",
     "Too many others said no: they still hear from a leader, or their logs are newer."},
    {"votes",
     "{m} asked for it, {n} had promised its vote to nobody else in term {term}, and {m}'s log is "
     "no older than its own."},
    {"refuses-having-voted",
     "A member votes once in a term. Otherwise two members could win the same one."},
    {"refuses-past-term", "{m} stands for an older term, which is over for {n}."},
    {"refuses-older-log",
     "{less}. So {m} may lack something that is committed, and whoever leads must have all of it.",
     compares_logs},
    {"refuses-older-log",
     "{m} may lack something that is committed, and whoever leads must have all of it."},
    {"refuses", "Who has a leader votes for nobody else in the same term."},
    {"hears-ok",
     "What {c} asked for is committed, and the member that answers has carried it out."},
    {"hears-value",
     "{c} was content with what {m} has by itself, and that is behind: others are at revision "
     "{newer} already.",
     has_read_old_state},
    {"hears-value", "{c} asked for it, and a member has looked it up."},
    {"hears-doubt", "{reason-why} The write may be carried out later all the same.",
     names_obstacle},
    {"hears-doubt", "{reason-why} The write may be carried out later all the same.",
     explains_refusal},
    {"hears-doubt",
     "The member that {c} asked got no result in time. What it proposed may still be carried out."},
    {"hears-error", "{reason-why}", explains_refusal},
    {"hears-error", "A member looked at the request, and it can't be done like this."},
    {"loses-call", "The connection to {m} broke before the answer had come."},
    {"gives-up-write", "{reason-why}", names_obstacle},
    {"gives-up-write", "No answer came in the time that {c} was ready to wait."},
    {"gives-up", "{reason-why}", names_obstacle},
    {"gives-up", "No answer came in the time that {c} was ready to wait."},
    {"hears-events", "{c} watches these keys, and they have changed."},
    {"reads-nothing", "{c} was told to stop reading, so what comes stays in its queue."},
    {"watch-lost-past",
     "{c}'s watch had yet to read revisions before {rev}, and their history was thrown away."},
    {"watch-refused", "{reason-why}", explains_refusal},
    {"watch-refused", "The member looked at the watch, and can't keep it like this."},
    {"old-watch-missed",
     "{m} remembers such events only since it was started, and {c} asked for earlier ones.",
     has_forgotten_at_start},
    {"old-watch-missed",
     "Members keep only the last thousand events for who asks the old way, and more have come."},
    {"old-watch-event", "{c} had asked for the next change of this key, and here it is."},
    {"committed",
     "The leader has heard from a majority that {e} {is} on disk. Nobody can be elected without "
     "one of those members."},
    {"committed-own", "The leader has heard from a majority that {e} is on disk."},
    {"vanishes",
     "Only {n} had {it}, and only in memory: its disk hadn't written {it} yet when it crashed.",
     vanishes_in_crash},
    {"vanishes", "{n} was the last that had {it}, and its leader's log has something else there."},
    {"vanishes-somehow",
     "Only {n} had that, and only in memory: its disk hadn't written it yet when it crashed.",
     vanishes_in_crash},
    {"vanishes-somehow",
     "{n} was the last that had that, and its leader's log has something else there."},
    {"leader-takes",
     "{n} leads, and each change begins as an entry of the leader's log. There it has its turn."},
    {"leader-takes-many",
     "{n} leads, and each change begins as an entry of the leader's log. There it has its turn."},
    {"throws-away",
     "{n} follows a leader whose log has something else there, and the leader's log counts."},
    {"follower-takes", "The leader sent {e}, and up to there {n}'s log is like the leader's."},
    {"lacks-entry",
     "A log has no gaps: {n} can take what {m} sent only when it has entry {before}."},
    {"has-other-entry",
     "Two leaders wrote different things at entry {before}. {n} must have {m}'s before it takes "
     "more."},
    {"entries-on-disk",
     "{n} wrote {e} to its log file, and its disk has just said that all of it is safe."},
    {"vote-on-disk",
     "{n} wrote its vote to its log file, and its disk has just said that it's safe."},
    {"term-on-disk",
     "{n} wrote the term to its log file, and its disk has just said that it's safe."},
    {"learns-commit", "The leader sent its whole store, and that holds only what is committed.",
     learns_from_store},
    {"learns-commit", "With each message the leader tells how far all is committed."},
    {"learns-term", "A message came from that term, and the highest term counts."},
    {"out-of-space", "{m}'s store has grown as large as it was allowed to."},
    {"out-of-space-too", "{m}'s alarm is an entry of the log, and {n} has just come to it."},
    {"has-space-again", "The alarm was taken back: that is an entry of the log, too."},
    {"found-corrupt",
     "{m}'s store was compared with the others' and differs. The alarm came through the log."},
    {"found-corrupt-too",
     "{m}'s store was compared with the others' and differs. The alarm came through the log."},
    {"lease-over",
     "Nobody asked to keep it, and its time ran out. Its end is an entry of the log, so that all "
     "members end it alike.",
     lease_ran_out},
    {"lease-over",
     "Somebody gave it back. That is an entry of the log, so that all members end it alike."},
    {"lease-over-too", "Its end is an entry of the log, and {n} has just come to it."},
    {"lease-begins", "Somebody asked for it. It is an entry of the log, so all members know it."},
    {"lease-renewed", "Somebody asked to keep it before it had run out."},
    {"lease-run-out", "For all that time nobody asked to keep it."},
    {"compacted-first",
     "Compacting is an entry of the log: the history before revision {rev} isn't kept."},
    {"compacted",
     "Compacting is an entry of the log: the history before revision {rev} isn't kept."},
    {"users-on", "Somebody switched them on. That is an entry of the log, and {n} has come to it."},
    {"users-on-too",
     "Somebody switched them on. That is an entry of the log, and {n} has come to it."},
    {"users-off",
     "Somebody switched them off. That is an entry of the log, and {n} has come to it."},
    {"users-off-too",
     "Somebody switched them off. That is an entry of the log, and {n} has come to it."},
    {"member-added", "Somebody added {m}. That is an entry of the log, and {n} has come to it."},
    {"member-added-too",
     "Somebody added {m}. That is an entry of the log, and {n} has come to it."},
    {"member-promoted",
     "Somebody promoted {m}, who had learnt all. That is an entry of the log, and {n} has come to "
     "it."},
    {"member-promoted-too",
     "Somebody promoted {m}, who had learnt all. That is an entry of the log, and {n} has come to "
     "it."},
    {"learner-added", "Somebody added {m}. That is an entry of the log, and {n} has come to it."},
    {"learner-added-too",
     "Somebody added {m}. That is an entry of the log, and {n} has come to it."},
    {"member-removed",
     "Somebody removed {m}. That is an entry of the log, and {n} has come to it."},
    {"member-removed-too",
     "Somebody removed {m}. That is an entry of the log, and {n} has come to it."},
    {"version-decided",
     "The leader asked all members which version they speak, and put the answer into the log."},
    {"skips-entry", "{reason-why} Each member finds that out by itself.", explains_refusal},
    {"skips-entry",
     "{E} is committed, but what it asks for can't be done. Each member finds that out by itself."},
    {"holds-value", "The log says \"{what}\". That is committed, and {n} has just come to it.",
     names_entry},
    {"holds-value", "That entry of the log is committed, and {n} has just come to it."},
    {"holds-key-no-more",
     "It hung on a lease that is over: for all its time nobody asked to keep that.",
     ran_out_with_lease},
    {"holds-key-no-more", "It hung on a lease, and somebody gave that back.", goes_with_lease},
    {"holds-key-no-more",
     "The log says \"{what}\". That is committed, and {n} has just come to it.", names_entry},
    {"holds-key-no-more", "That entry of the log is committed, and {n} has just come to it."},
    {"holds-changes",
     "They hung on a lease that is over: for all its time nobody asked to keep that.",
     ran_out_with_lease},
    {"holds-changes", "They hung on a lease, and somebody gave that back.", goes_with_lease},
    {"holds-changes", "The log says \"{what}\". That is committed, and {n} has just come to it.",
     names_entry},
    {"holds-changes", "That entry of the log is committed, and {n} has just come to it."},
    {"file-holds",
     "{n} wrote its store's pages to the file, and its disk says that they are safe."},
    {"snapshot-sent",
     "{m} lacks entries that {n}'s log has no more, so {n} can't send them one by one."},
    {"snapshot-installed", "Its log was too far behind, so the leader sent its whole store."},
    {"snapshot-on-disk",
     "Its log has grown long. What the snapshot holds needn't stay in the log."},
    {"watcher-behind", "{c} wants to hear what has happened since revision {rev}, too."},
    {"watcher-from", "{c} asked for it, and nothing of that has happened yet."},
    {"watcher-from-now", "{c} asked for it, and named no revision to begin with."},
    {"waits-aside", "So much lies in {c}'s queue unread that nothing more fits in."},
    {"wants-compacted",
     "The history before a compaction isn't kept, and the watcher hadn't read it yet."},
    {"events-ready-first",
     "{c} watches a key that revision {rev} changes. Watchers are told while the change is carried "
     "out, and readers see it once that is done."},
    {"events-ready", "{c} watches a key that was changed by revision {rev}."},
    {"caught-up", "All that it had missed is in its queue now."},
    {"missed-meanwhile", "It has got what was waiting for it, but meanwhile more was written."},
    {"releases-readers",
     "The leader made sure that it still leads, and {n} has applied all that was committed when "
     "the question came."},
    {"refuses-readers", "{reason-why}", names_trouble},
    {"refuses-readers", "{reason-why}", explains_refusal},
    {"refuses-readers", "{n} couldn't make sure that its store is new enough."},
});

}  // namespace

std::span<const Because> because_of_outcomes() {
  return kWhyOutcomes;
}

Reason because(const StepScene& scene, const Spoken& said) {
  for (const auto table :
       {because_of_outcomes(), because_of_acts(), because_of_work(), because_of_programs()}) {
    for (const Because& one : table) {
      if (one.kind != said.row->kind) continue;
      Values values = said.values;
      if (one.when != nullptr && !one.when(scene, values)) continue;
      return {.text = values.fill(one.text), .about = values.about()};
    }
  }
  return {};
}

}  // namespace orrery::story
