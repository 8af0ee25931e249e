// Holds the specific answers to "Why?" that replace a row's default answer when the step shows more.
#include "why/steps/direct_cause.h"

#include <algorithm>
#include <array>

#include "base/strings/plural.h"
#include "narration/entry_durability.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "narration/sentence_conditions.h"
#include "why/steps/failure_reasons.h"

namespace orrery::narration {
namespace {

// -- members

// A sole voter needs no other votes.
bool leads_alone(const StepScene& s, SentenceValues& /*v*/) {
  return s.is != nullptr && s.is->raft.cluster().voters.ids().size() == 1;
}

// A snapshot advances the commitIndex too.
bool learns_from_store(const StepScene& s, SentenceValues& /*v*/) {
  return s.raft_message != nullptr && s.raft_message->type == raftpb::MessageType::Snap;
}

// An expired lease is revoked by an internal request, which distinguishes expiry from a client's revoke.
bool lease_expired(const StepScene& s, SentenceValues& /*v*/) {
  const auto* work = get_if<server::RevocationWork>(&s.was->apply.work);
  if (work == nullptr) return false;
  const rpc::Request& request = work->entry.request;
  const auto ends = [&](const auto& row) {
    return row.second.client.no == 0 && row.second.request == request;
  };
  for (const server::VolatileState* memory : sim::all_running(s.before)) {
    if (std::ranges::any_of(memory->handlers, ends)) return true;
  }
  return false;
}

// Revoking a lease deletes the keys attached to it.
bool goes_with_lease(const StepScene& s, SentenceValues& /*v*/) {
  return holds_alternative<server::RevocationWork>(s.was->apply.work);
}

// Sets {what} to the request in the entry being applied.
bool names_entry(const StepScene& s, SentenceValues& v) {
  const raftpb::Entry* entry = current_entry(s.was->apply);
  if (entry == nullptr) return false;
  v.set("what", describe_entry(s.after, *entry));
  return true;
}

// Sets {less} to the way in which the candidate's log is less up to date (section 5.4.1).
bool compares_logs(const StepScene& s, SentenceValues& v) {
  if (s.raft_message == nullptr || s.is == nullptr) return false;
  const raft::EntryId own = s.is->raft.log().last_entry();
  const std::string whose = s.name(s.raft_message->from);
  v.set("less", own.term > s.raft_message->log_term
                    ? text("{}'s last entry has a lower term than n{}'s", whose, s.member)
                    : text("{}'s log has {} entries, and n{}'s has {}", whose,
                           s.raft_message->index.value(), s.member, own.index.value()));
  return true;
}

// Sets {who} to the running members that still have the last entry lost in the crash: "n1 and n2 still have".
bool others_have(const StepScene& s, SentenceValues& v) {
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
  v.set("who", format_list(names) + plural(names.size(), " still has", " still have"));
  return true;
}

// Whether the entry is certainly lost: no other member or message in flight can have it.
bool nobody_has(const StepScene& s, SentenceValues& v) {
  const auto gone = gone_for_good(s);
  return gone && gone->last == v.about().last_entry;
}

// Whether the step makes a link silent, or heals one that was.
bool is_silent_link(const StepScene& s, SentenceValues& /*v*/) {
  if (const auto* cut = s.act<sim::Cut>()) return cut->is_silent;
  const auto* heal = s.act<sim::HealLink>();
  return s.before.network().is_silent(heal->from, heal->to);
}

constexpr std::string_view kSilentCut =
    "The network drops the packets silently, so the connections stay open. The messages wait, and "
    "no sender is told.";
constexpr std::string_view kSilenceEnds =
    "TCP now delivers the messages that waited, unless their connection has timed out.";

bool is_fast(const StepScene& s, SentenceValues& /*v*/) {
  return s.act<sim::SetClock>()->pace > sim::kRightPace;
}

// Matches a PreVote reply that arrives after the real election has started.
bool has_gone_on(const StepScene& s, SentenceValues& /*v*/) {
  return s.arrived(raftpb::MessageType::PreVoteResp) != nullptr &&
         (s.is->raft.is_leader() || s.is->raft.role() == raft::RoleName::Candidate);
}

bool has_won(const StepScene& s, SentenceValues& /*v*/) {
  return s.runs() && s.is->raft.is_leader() && s.raft_message->term == s.is->raft.term();
}

// -- clients

// Returns the call that the delivered response belongs to, or null.
const client::Call* call_behind(const StepScene& s) {
  const auto* answer = s.arrived<server::CallAnswer>();
  return answer == nullptr || s.client_is == nullptr ? nullptr
                                                     : s.client_is->calls().find(answer->call);
}

// Matches a serializable read that returned an older revision than another member has.
bool has_read_old_state(const StepScene& s, SentenceValues& v) {
  const client::Call* call = call_behind(s);
  if (call == nullptr) return false;
  const auto* range = get_if<rpc::RangeRequest>(&call->request);
  const auto* found = get_if<rpc::RangeResponse>(&s.arrived<server::CallAnswer>()->response);
  if (range == nullptr || found == nullptr || !range->serializable) return false;
  std::int64_t newest = 0;
  for (const server::VolatileState* memory : sim::all_running(s.after)) {
    newest = std::max(newest, memory->store.current_revision());
  }
  v.set_member("m", s.message->from.no);
  v.set("newer", newest);
  return newest > found->header.revision;
}

// If the ring buffer is not full, the missing events predate the member's restart.
bool has_forgotten_at_start(const StepScene& s, SentenceValues& v) {
  const server::VolatileState* sender = sim::find_running(s.before, s.message->from.no);
  v.set_member("m", s.message->from.no);
  return sender != nullptr && sender->v2_watches.history().size() < v2watch::kCapacity;
}

bool had_given_up(const StepScene& s, SentenceValues& /*v*/) {
  const client::Call* call = call_behind(s);
  return call != nullptr && call->answer && call->answer->error &&
         call->answer->error->code == Errc::Timeout;
}

template <class Is>
bool any_watch_was(const StepScene& s, const Is& is) {
  return s.client_was != nullptr &&
         std::ranges::any_of(s.client_was->watches(), [&](const auto& row) {
           const client::Watch* now = s.client_is->watches().find(row.first);
           return now != nullptr && *now != row.second && is(row.second);
         });
}

bool watch_was_canceled(const StepScene& s, SentenceValues& /*v*/) {
  return any_watch_was(s, [](const client::Watch& watch) {
    return watch.canceling || watch.state == client::Watch::State::Leaving;
  });
}

bool has_progress_notify(const StepScene& s, SentenceValues& /*v*/) {
  return any_watch_was(s, [](const client::Watch& watch) { return watch.request.progress_notify; });
}

constexpr auto kBetterAnswers = std::to_array<CauseTemplate>({
    {"panics", explains_panic, "{reason-why}"},
    {"stops-on-fault", explains_panic, "{reason-why}"},
    {"leads", leads_alone, "The member is the only voter, so its own vote is a quorum."},
    {"lost-majority", names_silent,
     "{silent} replied within one election timeout. A leader cannot commit without a quorum."},
    {"stands", names_lost_leader, "{lost}. No heartbeat reached {n} within its election timeout."},
    {"asks-first", names_lost_leader,
     "{lost}. No heartbeat reached {n} within its election timeout."},
    {"refuses-older-log", compares_logs,
     "{less}. So {m} may lack a committed entry, and a leader must have every committed entry."},
    {"hears-value", has_read_old_state,
     "{c} asked for a serializable read, and {m}'s store is stale: another member is already at "
     "revision {newer}."},
    {"old-watch-missed", has_forgotten_at_start,
     "{m}'s v2 event history begins at its last restart, and {c} asked for earlier events."},
    {"vanishes", is_act<sim::Crash>, "Only {n} had {it}, and {n} crashed before the fsync."},
    {"vanishes-somehow", is_act<sim::Crash>,
     "Only {n} had {it}, and {n} crashed before the fsync."},
    {"learns-commit", learns_from_store,
     "The leader sent a snapshot, and a snapshot covers only committed entries."},
    {"lease-over", lease_expired,
     "No keep-alive arrived in time. The revocation is a log entry, so every member deletes "
     "the same keys."},
    {"holds-value", names_entry,
     "The entry \"{what}\" is committed, and {n} has reached it in log order."},
    {"holds-key-no-more", lease_expired,
     "The key was attached to a lease that expired: no keep-alive arrived in time."},
    {"holds-key-no-more", goes_with_lease, "The key was attached to a lease that was revoked."},
    {"holds-key-no-more", names_entry,
     "The entry \"{what}\" is committed, and {n} has reached it in log order."},
    {"holds-changes", lease_expired,
     "The keys were attached to a lease that expired: no keep-alive arrived in time."},
    {"holds-changes", goes_with_lease, "The keys were attached to a lease that was revoked."},
    {"holds-changes", names_entry,
     "The entry \"{what}\" is committed, and {n} has reached it in log order."},
    {"cannot-start", explains_panic, "{reason-why}"},
    {"crash-loses", others_have, "{n} had not fsynced {e}. {who} {it}."},
    {"crash-loses", nobody_has,
     "{E} {is} lost: only {n} had {it}, and {n} crashed before the fsync."},
    {"clock-runs", is_fast,
     "This fault was injected. {n}'s timeouts fire sooner than those of the other members."},
    {"cut-off", is_silent_link, kSilentCut},
    {"cut", is_silent_link, kSilentCut},
    {"cut-one-way", is_silent_link, kSilentCut},
    {"mended-all", is_silent_link, kSilenceEnds},
    {"mended", is_silent_link, kSilenceEnds},
    {"cannot-take", is_itself_leader,
     "{n} is the leader, but drops proposals during a leadership transfer."},
    {"ignores-candidate", is_itself_leader,
     "{n} still considers itself the leader, so it ignores candidates."},
    {"needs-no-vote", has_gone_on,
     "A quorum has already granted the PreVote, and {n} has started the real election."},
    {"needs-no-vote", has_won, "{n} is already the leader: a quorum has voted for it."},
    {"watch-over", watch_was_canceled, "{c} canceled the watch, and the member has confirmed it."},
    {"hears-progress", has_progress_notify,
     "{c} requested the progress of its watch, or asked for periodic notifications."},
    {"answer-for-nobody", had_given_up, "{c} had already timed out."},
});

}  // namespace

std::span<const CauseTemplate> better_answers() {
  return kBetterAnswers;
}

DirectCause because(const StepScene& scene, const MatchedSentence& matched) {
  for (const CauseTemplate& one : kBetterAnswers) {
    if (one.kind != matched.row->kind) continue;
    SentenceValues values = matched.values;
    if (one.when(scene, values)) return {.text = values.fill(one.text), .about = values.about()};
  }
  return {.text = matched.values.fill(matched.row->because), .about = matched.values.about()};
}

}  // namespace orrery::narration
