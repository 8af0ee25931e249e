// Where more can be said than the answer that stands in a sentence's row.
#include "sim/narration/why/direct_cause.h"

#include <algorithm>
#include <array>

#include "sim/narration/durable_entries.h"
#include "sim/narration/finders.h"
#include "sim/narration/list_format.h"
#include "sim/narration/naming.h"
#include "sim/narration/why/failure_reasons.h"

namespace orrery::narration {
namespace {

// -- members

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
  const rpc::Request& request = s.was->apply.request.request;
  const auto ends = [&](const auto& row) {
    return row.second.client.no == 0 && row.second.request == request;
  };
  if (of_leases<rpc::LeaseRevokeRequest>(request) == nullptr) return false;
  for (const server::VolatileState* run : sim::all_running(s.before)) {
    if (std::ranges::any_of(run->handlers, ends)) return true;
  }
  return false;
}

// An entry that ends a lease takes the keys along that hung on it.
bool goes_with_lease(const StepScene& s, Values& /*v*/) {
  return of_leases<rpc::LeaseRevokeRequest>(s.was->apply.request.request) != nullptr;
}

// What the log asks for: {what}.
bool names_entry(const StepScene& s, Values& v) {
  const raftpb::Entry* entry = entry_in_hand(s.was->apply);
  if (entry == nullptr) return false;
  v.set("what", entry_words(s.after, *entry));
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
  return true;
}

// Might somebody who is down, or a message on its way, have it?
bool nobody_has(const StepScene& s, Values& v) {
  const auto gone = gone_for_good(s);
  return gone && gone->last == v.about().last_entry;
}

bool is_fast(const StepScene& s, Values& /*v*/) {
  return s.act<sim::SetClock>()->pace > sim::kRightPace;
}

// Whoever promised its vote did so before the election itself.
bool has_gone_on(const StepScene& s, Values& /*v*/) {
  return s.arrived(raftpb::MessageType::PreVoteResp) != nullptr &&
         (s.is->raft.is_leader() || s.is->raft.role() == raft::RoleName::Candidate);
}

bool has_won(const StepScene& s, Values& /*v*/) {
  return s.runs() && s.is->raft.is_leader() && s.raft_message->term == s.is->raft.term();
}

bool names_trouble_of_call(const StepScene& s, Values& v) {
  return !is_own_call(s, v) && names_trouble(s, v);
}

bool explains_refused_call(const StepScene& s, Values& v) {
  return !is_own_call(s, v) && explains_refusal(s, v);
}

// -- clients

// The call that an answer is for.
const client::Call* call_behind(const StepScene& s) {
  const auto* answer = s.arrived<server::CallAnswer>();
  return answer == nullptr || s.client_is == nullptr ? nullptr
                                                     : s.client_is->calls().find(answer->call);
}

// Somebody's store has gone on without the member that was asked.
bool has_read_old_state(const StepScene& s, Values& v) {
  const client::Call* call = call_behind(s);
  if (call == nullptr) return false;
  const auto* range = get_if<rpc::RangeRequest>(&call->request);
  const auto* found = get_if<rpc::RangeResponse>(&s.arrived<server::CallAnswer>()->response);
  if (range == nullptr || found == nullptr || !range->serializable) return false;
  std::int64_t newest = 0;
  for (const server::VolatileState* run : sim::all_running(s.after)) {
    newest = std::max(newest, run->store.current_revision());
  }
  v.set_member("m", s.message->from.no);
  v.set("newer", newest);
  return newest > found->header.revision;
}

// The ring isn't full: what is missing was before it began.
bool has_forgotten_at_start(const StepScene& s, Values& v) {
  const server::VolatileState* sender = sim::find_running(s.before, s.message->from.no);
  v.set_member("m", s.message->from.no);
  return sender != nullptr && sender->old_watches.history().size() < legacy::kCapacity;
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

constexpr auto kBetterAnswers = std::to_array<Because>({
    {"panics", explains_panic, "{reason-why}"},
    {"leads", leads_alone, "It is the only one with a vote, so its own is a majority."},
    {"lost-majority", names_silent,
     "{silent} answered it for as long as an election takes. Without a majority it can commit "
     "nothing."},
    {"stands", names_lost_leader, "{lost}. {n} has waited as long as it was ready to."},
    {"asks-first", names_lost_leader, "{lost}. {n} has waited as long as it was ready to."},
    {"refuses-older-log", compares_logs,
     "{less}. So {m} may lack something that is committed, and whoever leads must have all of it."},
    {"hears-value", has_read_old_state,
     "{c} was content with what {m} has by itself, and that is behind: others are at revision "
     "{newer} already."},
    {"hears-doubt", names_obstacle,
     "{reason-why} The write may be carried out later all the same."},
    {"hears-doubt", explains_refusal,
     "{reason-why} The write may be carried out later all the same."},
    {"hears-error", explains_refusal, "{reason-why}"},
    {"gives-up-write", names_obstacle, "{reason-why}"},
    {"gives-up", names_obstacle, "{reason-why}"},
    {"watch-refused", explains_refusal, "{reason-why}"},
    {"old-watch-missed", has_forgotten_at_start,
     "{m} remembers such events only since it was started, and {c} asked for earlier ones."},
    {"vanishes", is_act<sim::Crash>,
     "Only {n} had {it}, and only in memory: its disk hadn't written {it} yet when it crashed."},
    {"vanishes-somehow", is_act<sim::Crash>,
     "Only {n} had that, and only in memory: its disk hadn't written it yet when it crashed."},
    {"learns-commit", learns_from_store,
     "The leader sent its whole store, and that holds only what is committed."},
    {"lease-over", lease_ran_out,
     "Nobody asked to keep it, and its time ran out. Its end is an entry of the log, so that all "
     "members end it alike."},
    {"skips-entry", explains_refusal, "{reason-why} Each member finds that out by itself."},
    {"holds-value", names_entry,
     "The log says \"{what}\". That is committed, and {n} has just come to it."},
    {"holds-key-no-more", lease_ran_out,
     "It hung on a lease that is over: for all its time nobody asked to keep that."},
    {"holds-key-no-more", goes_with_lease, "It hung on a lease, and somebody gave that back."},
    {"holds-key-no-more", names_entry,
     "The log says \"{what}\". That is committed, and {n} has just come to it."},
    {"holds-changes", lease_ran_out,
     "They hung on a lease that is over: for all its time nobody asked to keep that."},
    {"holds-changes", goes_with_lease, "They hung on a lease, and somebody gave that back."},
    {"holds-changes", names_entry,
     "The log says \"{what}\". That is committed, and {n} has just come to it."},
    {"refuses-readers", names_trouble, "{reason-why}"},
    {"refuses-readers", explains_refusal, "{reason-why}"},
    {"cannot-start", explains_panic, "{reason-why}"},
    {"crash-loses", others_have, "{n}'s disk hadn't written {e} yet. {who} {it}."},
    {"crash-loses", nobody_has,
     "{E} {is} gone: only {n} had {it}, and its disk hadn't written {it} yet."},
    {"clock-runs", is_fast, "It was set so by hand: {n} loses its patience sooner than others."},
    {"cannot-take", is_itself_leader,
     "{n} leads, but hands over just now, and takes nothing more."},
    {"ignores-candidate", is_itself_leader,
     "As far as {n} knows, it leads. So it helps nobody to take its place."},
    {"needs-no-vote", has_gone_on,
     "Enough others had promised their votes, and {n} stands already."},
    {"needs-no-vote", has_won, "{n} leads already: enough others had voted for it."},
    {"watch-over", wanted_no_more, "{c} wanted to watch no longer, and the member has ended that."},
    {"hears-progress", is_told_at_times,
     "{c} has asked how far it is, or wants to be told from time to time."},
    {"answer-for-nobody", had_given_up, "{c} had given up waiting before."},
    {"asks-on", could_not_answer,
     "{m} couldn't answer. A question changes nothing, so it may be asked again."},
    {"asks-on", was_refused, "{c} had to know that first. Now it asks for what is missing."},
    {"handler", names_trouble_of_call, "{reason-why}"},
    {"handler", explains_refused_call, "{reason-why}"},
});

}  // namespace

std::span<const Because> better_answers() {
  return kBetterAnswers;
}

Reason because(const StepScene& scene, const Spoken& said) {
  for (const Because& one : kBetterAnswers) {
    if (one.kind != said.row->kind) continue;
    Values values = said.values;
    if (one.when(scene, values)) return {.text = values.fill(one.text), .about = values.about()};
  }
  return {.text = said.values.fill(said.row->because), .about = said.values.about()};
}

}  // namespace orrery::narration
