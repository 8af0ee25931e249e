// Why people and clients do what they do, and why a message did no more: the answers to the sentences of acts.cc.
#include <algorithm>
#include <array>

#include "story/disks.h"
#include "story/finders.h"
#include "story/list_words.h"
#include "story/why/because.h"
#include "story/why/reasons.h"
#include "story/words.h"

namespace orrery::story {
namespace {

// Who runs on and has the last entry that the crash took: {who}, "n1 and n2 have".
bool others_have(const StepScene& s, Values& v) {
  const Index last = v.about().last_entry;
  if (s.was == nullptr || last < s.was->raft.log().first_index()) return false;
  const raft::EntryId lost{s.was->raft.log().term_or_zero(last), last};
  std::vector<std::string> names;
  for (std::uint32_t no = 1; no <= s.after.member_count(); ++no) {
    if (no == s.member || !s.after.member(no).up()) continue;
    const raft::Log& log = s.after.member(no).running().raft.log();
    if (lost.index >= log.first_index() && log.has(lost)) names.push_back(text("n{}", no));
  }
  if (names.empty()) return false;
  v.set("who", list_words(names) + (names.size() == 1 ? " still has" : " still have"));
  v.set("them", v.about().first_entry == last ? "it" : "them");
  return true;
}

// Might somebody who is down, or a message on its way, have it?
bool nobody_has(const StepScene& s, Values& v) {
  v.set("them", v.about().first_entry == v.about().last_entry ? "it" : "them");
  const auto gone = gone_for_good(s);
  return gone && gone->last == v.about().last_entry;
}

bool tells_them(const StepScene& /*s*/, Values& v) {
  v.set("them", v.about().first_entry == v.about().last_entry ? "it" : "them");
  return true;
}

bool is_fast(const StepScene& s, Values& /*v*/) {
  const auto* clock = get_if<sim::SetClock>(&s.action);
  return clock != nullptr && clock->pace > 100;
}

// Whoever promised its vote did so before the election itself.
bool has_gone_on(const StepScene& s, Values& /*v*/) {
  return s.arrived(raftpb::MessageType::PreVoteResp) != nullptr &&
         (s.is->raft.is_leader() || s.is->raft.role() == raft::RoleName::Candidate);
}

bool has_won(const StepScene& s, Values& /*v*/) {
  return s.runs() && s.is->raft.is_leader() && s.raft_message->term == s.is->raft.term();
}

bool leads_itself(const StepScene& s, Values& /*v*/) {
  return s.runs() && s.is->raft.is_leader();
}

// The call that a late answer was for.
const client::Call* call_behind(const StepScene& s) {
  const auto* answer = s.arrived<server::CallAnswer>();
  return answer == nullptr || s.client_is == nullptr ? nullptr
                                                     : s.client_is->calls().find(answer->call);
}

bool had_given_up(const StepScene& s, Values& /*v*/) {
  const client::Call* call = call_behind(s);
  return call != nullptr && call->answer && call->answer->error &&
         call->answer->error->code == Errc::Timeout;
}

bool was_refused(const StepScene& s, Values& /*v*/) {
  const auto* answer = s.arrived<server::CallAnswer>();
  return answer != nullptr && answer->error.has_value();
}

bool could_not_answer(const StepScene& s, Values& v) {
  constexpr int kUnavailable = 14;
  return was_refused(s, v) &&
         grpc_code(s.arrived<server::CallAnswer>()->error->code) == kUnavailable;
}

template <class Is>
bool any_watch_was(const StepScene& s, const Is& is) {
  return s.client_was != nullptr &&
         std::ranges::any_of(s.client_was->watches(), [&](const auto& row) {
           const client::Watch* now = s.client_is->watches().find(row.first);
           return now != nullptr && *now != row.second && is(row.second);
         });
}

bool wanted_no_more(const StepScene& s, Values& /*v*/) {
  return any_watch_was(s, [](const client::Watch& watch) {
    return watch.canceling || watch.state == client::Watch::State::Leaving;
  });
}

bool is_told_at_times(const StepScene& s, Values& /*v*/) {
  return any_watch_was(s, [](const client::Watch& watch) { return watch.request.progress_notify; });
}

constexpr auto kWhyActs = std::to_array<Because>({
    // who asks
    {"asks-in-vain",
     "The link between {c} and {m} is cut: nothing gets through, and {c} can't know that."},
    {"asks", "{c} wants it: nothing in the cluster led to that. Any member may be asked."},
    {"asks-to-watch", "{c} wants to hear of changes without asking again and again."},
    {"ends-watch", "{c} has heard enough: nothing in the cluster led to that."},
    {"stops-reading", "{c}'s program is busy with something else, as programs sometimes are."},
    {"reads-on", "{c}'s program has time for it again."},
    {"asks-progress",
     "When nothing comes, {c} can't tell whether nothing happened or news are late."},
    {"asks-old-way", "{c} speaks as clients did before there were watches."},
    {"starts-program", "{c} wants it: nothing in the cluster led to that."},
    {"hangs-up", "{c} wants it: nothing in the cluster led to that."},
    {"submits", "{c} wants it: nothing in the cluster led to that."},
    // members
    {"cannot-start", "{reason-why}", explains_panic},
    {"cannot-start", "It found something on its disk with which it can't go on."},
    {"crash-loses", "{n}'s disk hadn't written {e} yet. {who} {them}.", others_have},
    {"crash-loses", "{E} {is} gone: only {n} had {them}, and its disk hadn't written {them} yet.",
     nobody_has},
    {"crash-loses", "{n}'s disk hadn't written {e} yet, and memory dies with the process.",
     tells_them},
    {"crash-keeps-log",
     "Its process was stopped. Its disk had written the whole log before, and disks forget "
     "nothing."},
    {"crashes",
     "Its process was stopped. What its disk had in hand just then may be written, or not."},
    {"starts-with-defects", "It was started with a program that has this defect."},
    {"starts-as", "It was started with another release's program, and has the same disk."},
    {"starts-again", "It was started again. It knows what its disk has kept, and no more."},
    {"joins", "It was added to the cluster and has never run: others have to tell it everything."},
    {"gets-disk", "It was given that disk. What is on the old one it can't read any more."},
    // the network, and time
    {"cut-off",
     "The links in between were cut. All run on, and to each side the other is only silent."},
    {"cut", "The link was cut. Both run on, and to each the other is only silent."},
    {"cut-one-way", "The link was cut in this direction. The other way it still carries."},
    {"mended-all",
     "The last cut link was mended. What was lost meanwhile is sent again by who misses an "
     "answer."},
    {"mended",
     "The link was mended. What was lost meanwhile is sent again by who misses an answer."},
    {"mended-one-way", "The link was mended in this direction."},
    {"drops",
     "Networks lose messages, and members must live with it. This one was chosen by hand."},
    {"duplicates",
     "Networks may bring a message twice, and members must live with it. This one was chosen by "
     "hand."},
    {"delays", "Networks may be slow, and members must live with it. This one was chosen by hand."},
    {"holds-link", "They are held back by hand. Until they go on, {b} hears nothing of them."},
    {"holds-lane", "It is held back by hand. The rest of {n} runs on."},
    {"releases-link", "They were held back by hand, and are so no more."},
    {"releases-lane", "It was held back by hand, and is so no more."},
    {"clock-stands", "It was stopped by hand. Now {n}'s patience lasts for ever."},
    {"clock-right", "It was set right by hand."},
    {"clock-runs", "It was set so by hand: {n} loses its patience sooner than others.", is_fast},
    {"clock-runs", "It was set so by hand: {n} has more patience than others."},
    {"waits", "Nothing was due in that time."},
    {"arrives-from-outside", "That member runs in another process and has just sent something."},
    {"tries-again",
     "The member that it had asked couldn't answer, so it waited a moment. A question changes "
     "nothing: it may be asked twice."},
    {"watches-again", "It lost its connection, and goes on behind what it has already heard."},
    {"program-goes-on", "It had waited until this moment."},
    // messages that brought nothing new
    {"nobody-there", "{n}'s process doesn't run, and who sends can't know that."},
    {"gets-request", "{m} asked {n}, and the message has arrived."},
    {"gets-peer-request", "{m} needs something that {n} knows."},
    {"hears-peer", "{n} had asked it."},
    {"hears-loss", "Its connection to {m} broke while something was on its way."},
    {"passes-on", "Only the leader puts entries into the log, and {n} doesn't lead."},
    {"cannot-take", "{n} leads, but hands over just now, and takes nothing more.", leads_itself},
    {"cannot-take", "Only the leader puts entries into the log, and {n} knows of none."},
    {"ignores-old-leader", "{n} has gone on to a newer term, and only the newest leader counts."},
    {"tells-how-far", "What {m} sent begins before that, so {m} shall go on from there."},
    {"has-already",
     "The leader sends again what it has no answer to. The second time changes nothing."},
    {"hears-nothing-new", "{m} tells how far its log goes, and {n} knew that already."},
    {"knows-of-entries", "{m} answers the leader when its disk has what it was sent."},
    {"goes-back",
     "{m} couldn't take what it was sent: what should stand before it is missing there."},
    {"hears-again", "{m} answers each message, also one that brought it nothing new."},
    {"would-vote",
     "{n} hears from no leader either, and {m}'s log is no older than its own. This costs no "
     "vote."},
    {"ignores-old", "{n} has gone on to a newer term."},
    {"ignores-candidate", "As far as {n} knows, it leads. So it helps nobody to take its place.",
     leads_itself},
    {"ignores-candidate", "A member that has a leader at work helps nobody to replace it."},
    {"votes-again", "{m} had asked before, and {n} says the same as then."},
    {"counts-promise", "{m} has answered whether it would vote for {n}."},
    {"counts-vote", "{m} has answered, and each member counts once."},
    {"needs-no-vote", "Enough others had promised their votes, and {n} stands already.",
     has_gone_on},
    {"needs-no-vote", "{n} leads already: enough others had voted for it.", has_won},
    {"needs-no-vote", "The election that {m} answers is over for {n}."},
    {"heartbeat", "A leader says so again and again. Otherwise somebody would ask for votes."},
    {"old-heartbeat", "{m} leads an older term than the one that {n} knows."},
    {"heartbeat-answer", "{m} answers the heartbeats that {n} sends."},
    {"asked-for-read", "Somebody wants to read at another member, which may be behind."},
    {"hears-read-index",
     "The leader made sure that it still leads. What it has committed so far a read must see."},
    {"told-to-take-over", "The leader hands over, and {n} has all that it has."},
    {"gets-store", "{n} lacks entries that {m}'s log has no more."},
    {"store-arrived", "{m} has written the store that {n} sent to its disk."},
    {"store-refused", "{m} couldn't write the store that {n} sent, or needed it no more."},
    // watches
    {"asked-for-watch", "{m} sent its wish, and the message has arrived."},
    {"asked-to-end-watch", "{m} doesn't need it any more."},
    {"asked-for-progress",
     "{m} has heard nothing for a while, and wants to know up to where that counts."},
    {"hears-end", "{m} has its answer from elsewhere, or has given up."},
    {"asked-old-way", "{m} speaks as clients did before there were watches."},
    {"watch-over", "{c} wanted to watch no longer, and the member has ended that.", wanted_no_more},
    {"watch-over", "The member has ended it: it couldn't go on."},
    {"watch-goes-on", "{c} had lost its connection, and {m} takes over from where it was."},
    {"watch-begun", "{c} asked for it, and the member has a watcher for it now."},
    {"hears-progress", "{c} has asked how far it is, or wants to be told from time to time.",
     is_told_at_times},
    {"hears-progress", "{c} has asked how far its watch is."},
    {"old-watch-all",
     "It had missed events that nobody remembers, so only the keys themselves help."},
    {"answer-for-nobody", "{c} had given up waiting before.", had_given_up},
    {"answer-for-nobody", "{c} has its answer from elsewhere."},
    {"asks-on", "{m} couldn't answer. A question changes nothing, so it may be asked again.",
     could_not_answer},
    {"asks-on", "{c} had to know that first. Now it asks for what is missing.", was_refused},
    {"asks-on", "What {m} said is only a part of what {c} needs."},
    {"watch-answer-for-nobody", "{c} had ended this watch while the news were on their way."},
    {"loses-connection", "{m}'s process ended, or the connection was broken off."},
    {"gets-part", "The answer is too long for one message."},
    {"hears-credit", "{m} has read what came, so there is room for more."},
    {"hears-of-removal", "The others have counted it out, and tell it when it calls."},
});

}  // namespace

std::span<const Because> because_of_acts() {
  return kWhyActs;
}

}  // namespace orrery::story
