// Checks the rules about terms, votes and timers (sections 5.1 and 5.2 of the paper).
#include <algorithm>
#include <array>
#include <set>

#include "base/text.h"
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
  const std::string vote =
      text("n{} votes for n{} in term {}", now.member, first.vote, now.term.value());
  const WhyLink second =
      handler_link(now, "vote",
                   text("n{} votes for n{} in term {}, although it has voted for n{} in that term.",
                        now.member, now.vote, now.term.value(), first.vote));
  if (&loss == &now) return {second, handler_link(first, "vote", vote + ".")};
  if (loss.is_start()) {
    HandlerLinks out =
        lost_in_restart(first, loss, "vote", vote,
                        text("its vote for n{} in term {}", first.vote, now.term.value()));
    out.push_back(second);
    return out;
  }
  return {handler_link(loss, "vote",
                       text("n{} clears its vote of term {}. Only a later term frees a vote.",
                            now.member, now.term.value())),
          handler_link(first, "vote", vote + "."), second};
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
  HandlerLinks out{handler_link(
      now, "role",
      text("n{} becomes the leader of term {}, in which only {} of the {} members voted for it.",
           now.member, now.term.value(), voters.size(), history.members))};
  if (const HandlerRun* voter = history.sender(now)) {
    out.push_back(
        handler_link(*voter, "vote",
                     text("In term {}, n{} sends the {} that n{} will count.", voter->term.value(),
                          voter->member, now.event.what, now.member)));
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
  return lost_in_restart(setter, now, "term",
                         text("n{} enters term {}", now.member, setter.term.value()),
                         text("its term {}", setter.term.value()));
}

// A member may ignore a request for its vote (dissertation 4.2.3), but not a leader or a reply to its own message.
HandlerLinks ignored_later_term(const HandlerHistory& history, const HandlerRun& /*before*/,
                                const HandlerRun& now) {
  const HandlerRun* sender = history.sender(now);
  if (sender == nullptr || history.is_go) return {};
  const HandlerRun* request = history.sender(*sender);
  const bool is_reply = request != nullptr && request->member == now.member && request->is_leader();
  if (sender->term > now.term && (sender->is_leader() || is_reply)) {
    return {
        handler_link(now, "term",
                     text("n{} stays in term {}, although it handles {}, which is in term {}.",
                          now.member, now.term.value(), now.event_text(), sender->term.value()))};
  }
  const bool is_heartbeat = sender->is_leader() && sender->event.on == "timer";
  if (!is_heartbeat || sender->term != now.term || now.role != raft::RoleName::Candidate) return {};
  return {
      handler_link(now, "role",
                   text("n{} stays a candidate, although it handles {}, the leader of its term.",
                        now.member, now.event_text()))};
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
  return {handler_link(now, "timer",
                       text("n{} resets a timer on {}, {}. Only the current leader or a granted "
                            "vote postpones an election.",
                            now.member, now.event_text(),
                            is_stale ? "the leader of an earlier term" : "which it refuses"))};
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
  return {handler_link(*cause, "role",
                       text("n{} {} {}, and sets no timer for its next {}.", last.member,
                            steps_down ? "steps down on" : "handles", cause->event_text(),
                            last.is_leader() ? "heartbeat" : "election"))};
}

HandlerLinks lost_in_restart(const HandlerRun& setter, const HandlerRun& start,
                             std::string_view subject, const std::string& change,
                             const std::string& loss) {
  constexpr auto kSave = server::ProgramOperation::Kind::Save;
  WhyLink restart =
      handler_link(start, subject, text("n{} restarts without {}.", start.member, loss));
  if (!setter.has_effect(kSave))
    return {handler_link(setter, subject, change + ", and saves nothing."), restart};
  const auto unfinished = std::span(setter.effects).subspan(setter.effects_done);
  if (std::ranges::count(unfinished, kSave, &server::ProgramOperation::kind) > 0) {
    return {handler_link(setter, subject,
                         change + ", but other effects come before its save, which a crash loses."),
            restart};
  }
  restart.sentence += text(" Either step {} did not save it, or it is not read back.", setter.step);
  return {restart, handler_link(setter, subject, change + ", and saves.")};
}

}  // namespace orrery::explain
