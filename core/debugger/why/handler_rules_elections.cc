// Checks the rules about terms, votes and timers (sections 5.1 and 5.2 of the paper).
#include <algorithm>
#include <array>
#include <set>

#include "why/handler_rules.h"

namespace orrery::explain {
namespace {

HandlerLinks second_vote(const HandlerHistory& history, const HandlerRun& before,
                         const HandlerRun& now) {
  if (now.vote == 0 || (now.vote == before.vote && now.term == before.term)) return {};
  // A vote that a crash lost before anyone heard of it may be cast again.
  const HandlerRun* other = history.last(before, [&](const HandlerRun& one) {
    return one.member == now.member && one.term == now.term && one.vote != 0 &&
           one.vote != now.vote && (one.has_output() || history.is_go);
  });
  if (other == nullptr) return {};
  const auto has_vote = [&](const HandlerRun& one) {
    return one.term == now.term && one.vote == other->vote;
  };
  const HandlerRun& first = history.since(*other, has_vote);
  const HandlerRun& loss =
      history.since(now, [&](const HandlerRun& one) { return !has_vote(one); });
  constexpr std::string_view kVote = "{n} votes for {m} in term {term}";
  const narration::Operands term{{"term", now.term}};
  const WhyLink vote = handler_link(first, "vote", {"own-vote", kVote, term}, first.vote);
  const WhyLink second = handler_link(
      now, "vote",
      {"own-second-vote",
       "{n} votes for {m} in term {term}, although it has voted for n{first} in that term",
       {{"term", now.term}, {"first", first.vote}}},
      now.vote);
  if (&loss == &now) return {second, vote};
  if (loss.is_start()) {
    HandlerLinks out = lost_in_restart(
        first, loss, {"vote", kVote, "its vote for {m} in term {term}", term, first.vote});
    out.push_back(second);
    return out;
  }
  return {
      handler_link(loss, "vote",
                   {"own-vote-cleared",
                    "{n} clears its vote of term {term}. Only a later term frees a vote", term}),
      vote, second};
}

HandlerLinks leader_without_majority(const HandlerHistory& history, const HandlerRun& before,
                                     const HandlerRun& now) {
  const bool is_elected = now.is_leader() && (!before.is_leader() || before.term != now.term);
  if (!is_elected || now.vote != now.member) return {};
  std::set<std::uint32_t> voters;
  for (const HandlerRun& one : history.handlers) {
    if (one.term == now.term && one.vote == now.member) voters.insert(one.member);
  }
  if (voters.size() > history.members / 2) return {};
  HandlerLinks out{
      handler_link(now, "role",
                   {"own-minority-leader",
                    "{n} becomes the leader of term {term}, in which only {votes} of the {members} "
                    "members voted for it",
                    {{"term", now.term}, {"votes", voters.size()}, {"members", history.members}}})};
  if (const HandlerRun* voter = history.sender(now)) {
    out.push_back(handler_link(*voter, "vote",
                               {"own-counted-vote",
                                "in term {term}, {n} sends the {message} that {m} will count",
                                {{"term", voter->term}, {"message", now.event.what}}},
                               now.member));
  }
  return out;
}

HandlerLinks forgotten_term(const HandlerHistory& history, const HandlerRun& before,
                            const HandlerRun& now) {
  if (!now.is_start() || !now.has_reported_term || now.term >= before.term) return {};
  const HandlerRun* promise = history.last(
      before, [&](const HandlerRun& one) { return one.member == now.member && one.has_output(); });
  if (promise == nullptr || promise->term <= now.term) return {};
  const HandlerRun& setter =
      history.since(*promise, [&](const HandlerRun& one) { return one.term == promise->term; });
  return lost_in_restart(
      setter, now, {"term", "{n} enters term {term}", "its term {term}", {{"term", setter.term}}});
}

// A member may ignore a request for its vote (dissertation 4.2.3), but not a leader or a reply to its own message.
HandlerLinks ignored_later_term(const HandlerHistory& history, const HandlerRun& /*before*/,
                                const HandlerRun& now) {
  const HandlerRun* sender = history.sender(now);
  if (sender == nullptr || history.is_go) return {};
  const HandlerRun* request = history.sender(*sender);
  const bool is_reply = request != nullptr && request->member == now.member && request->is_leader();
  if (sender->term > now.term && (sender->is_leader() || is_reply)) {
    return {handler_link(
        now, "term",
        {"own-ignored-term",
         "{n} stays in term {term}, although it handles {event}, which is in term {newer}",
         {{"term", now.term}, {"event", now.event_text()}, {"newer", sender->term}}})};
  }
  const bool is_heartbeat = sender->is_leader() && sender->event.on == "timer";
  if (!is_heartbeat || sender->term != now.term || now.role != raft::RoleName::Candidate) return {};
  return {
      handler_link(now, "role",
                   {"own-ignored-leader",
                    "{n} stays a candidate, although it handles {event}, the leader of its term",
                    {{"event", now.event_text()}}})};
}

HandlerLinks needless_timer_reset(const HandlerHistory& history, const HandlerRun& before,
                                  const HandlerRun& now) {
  const HandlerRun* sender = history.sender(now);
  if (sender == nullptr || history.is_go || !now.sets_timer || before.is_leader() ||
      now.is_leader() || sender->event.on != "timer")
    return {};
  const bool is_stale = sender->is_leader() && sender->term < now.term;
  const bool is_refused = sender->role == raft::RoleName::Candidate &&
                          sender->vote == sender->member && now.vote != sender->member;
  if (!is_stale && !is_refused) return {};
  // It matters only if the member has not campaigned or followed a leader since.
  const HandlerRun* recovered = history.last(history.handlers.back(), [&](const HandlerRun& one) {
    return one.step <= now.step || (one.is_leader() && one.term >= now.term && !is_stale) ||
           (one.member == now.member && one.term > now.term && one.vote == one.member);
  });
  if (recovered != &now) return {};
  const narration::Operands event{{"event", now.event_text()}};
  if (is_stale) {
    return {handler_link(now, "timer",
                         {"own-stale-reset",
                          "{n} resets a timer on {event}, the leader of an earlier term. Only the "
                          "current leader or a granted vote postpones an election",
                          event})};
  }
  return {handler_link(now, "timer",
                       {"own-refused-reset",
                        "{n} resets a timer on {event}, which it refuses. Only the current leader "
                        "or a granted vote postpones an election",
                        event})};
}

}  // namespace

std::span<const HandlerRule> election_rules() {
  static constexpr std::array kRules{&second_vote, &leader_without_majority};
  return kRules;
}

std::span<const HandlerRule> liveness_rules() {
  static constexpr std::array kRules{&ignored_later_term, &needless_timer_reset, &forgotten_term};
  return kRules;
}

// The last timer to fire is often a leftover of an earlier role, whose handler rightly does nothing.
HandlerLinks missing_timer(const HandlerHistory& history, const HandlerRun& last) {
  if (last.has_timer) return {};
  const HandlerRun* cause = history.last(last, [&](const HandlerRun& one) {
    const HandlerRun* before = history.previous(one);
    return one.member == last.member &&
           (before == nullptr || one.is_start() || one.role != before->role || one.cancels_timer ||
            (one.event.on == "timer" && !one.effects.empty()));
  });
  const HandlerRun* before = history.previous(*cause);
  const bool steps_down =
      before != nullptr && before->is_leader() && !cause->is_leader() && !cause->is_start();
  const narration::Operands operands{
      {"event", cause->event_text()},
      {"timer", std::string(last.is_leader() ? "heartbeat" : "election")}};
  if (steps_down) {
    return {handler_link(
        *cause, "role",
        {"own-deposed-untimed", "{n} steps down on {event}, and sets no timer for its next {timer}",
         operands})};
  }
  return {handler_link(
      *cause, "role",
      {"own-untimed", "{n} handles {event}, and sets no timer for its next {timer}", operands})};
}

}  // namespace orrery::explain
