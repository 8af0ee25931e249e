#include "why/program_failure.h"

#include <algorithm>
#include <initializer_list>
#include <iterator>

#include "base/text.h"
#include "replay/replay_source.h"
#include "sim/external_node/go_raft.h"
#include "sim/external_node/reply_parser.h"
#include "sim/invariants/external_node_invariants.h"
#include "sim/invariants/program_diagnostics.h"
#include "why/handler_rules.h"
#include "why/step_link.h"

namespace orrery::explain {
namespace {

// The broken rule that became evident first. `member` 0 means any.
HandlerLinks first_broken_rule(const HandlerHistory& history,
                               std::initializer_list<std::span<const HandlerRule>> groups,
                               std::uint32_t member = 0) {
  std::vector<HandlerRule> rules;
  for (const auto group : groups) std::ranges::copy(group, std::back_inserter(rules));
  for (const HandlerRun& now : history.handlers) {
    const HandlerRun* before = history.previous(now);
    if (before == nullptr || (member != 0 && now.member != member)) continue;
    for (const HandlerRule rule : rules) {
      if (HandlerLinks found = rule(history, *before, now); !found.empty()) return found;
    }
  }
  return {};
}

class FailureSearch {
 public:
  FailureSearch(sim::Timeline& timeline, const FoundViolation& failure)
      : timeline_(timeline), failure_(failure), history_(handler_history(timeline, failure.step)) {}

  HandlerLinks links() const {
    if (history_.handlers.empty()) return {};
    if (is(kDeterminism)) return differing_reply();
    HandlerLinks out = is(kPanicInvariant) ? mistake_behind_crash() : broken_rule();
    if (out.empty()) out = step_backward();
    if (out.empty()) return is("LinearizableReads") ? last_response() : last_exchange();
    out.front().role = LinkRole::Mistake;
    for (WhyLink& link : out) {
      if (link.step < out.front().step) link.role = LinkRole::Setup;
    }
    return out;
  }

 private:
  bool is(std::string_view invariant) const { return failure_.what.invariant == invariant; }
  const HandlerRun& end() const { return history_.handlers.back(); }

  // What the handler was given, and what it did. The effects are empty if it did nothing.
  narration::Operands summary_of(const HandlerRun& run) const {
    const sim::Action action = timeline_.action_before(run.step);
    std::string effects = external_node::describe_answer(get<sim::Reply>(action).said);
    if (effects == external_node::describe_answer("[]")) effects.clear();
    return narration::Operands{{"event", run.event_text()}, {"effects", std::move(effects)}};
  }

  WhyLink summary_link(const HandlerRun& run, std::string_view subject = "handler") const {
    const narration::Operands summary = summary_of(run);
    if (summary.back().text.empty())
      return handler_link(run, subject, {"own-idle", "{n} handles {event}", summary});
    return handler_link(run, subject, {"own-effects", "{n} handles {event}: {effects}", summary});
  }

  HandlerLinks differing_reply() const {
    const narration::Operands summary = summary_of(end());
    const std::string_view words =
        summary.back().text.empty()
            ? "{n} handles {event}. Given the same events again, it replies differently"
            : "{n} handles {event}: {effects}. Given the same events again, it replies differently";
    WhyLink link = handler_link(end(), "handler", {"own-nondeterministic", words, summary});
    link.role = LinkRole::Mistake;
    return {std::move(link)};
  }

  HandlerLinks broken_rule() const {
    if (is("Election Safety")) return first_broken_rule(history_, {election_rules()});
    HandlerLinks out = first_broken_rule(history_, {election_rules(), log_rules(), client_rules()});
    if (!out.empty() || !(is("Progress") || is(kLabRequirement))) return out;
    const sim::World world = timeline_.world_at(failure_.step);
    for (std::uint32_t no = 1; no <= history_.members && out.empty(); ++no) {
      const HandlerRun* last = history_.last_of(no, end());
      if (last != nullptr && world.member(no).up()) out = missing_timer(history_, *last);
    }
    return out.empty() ? first_broken_rule(history_, {liveness_rules()}) : out;
  }

  // These invariants compare a member's state before and after one handler, which is therefore the mistake.
  HandlerLinks step_backward() const {
    const HandlerRun& now = end();
    const HandlerRun* before = history_.previous(now);
    if (now.step != failure_.step || before == nullptr || history_.is_go) return {};
    const narration::Operand event{"event", now.event_text()};
    if (is("one vote in a term") && now.vote == 0) {
      return {handler_link(now, "vote",
                           {"own-vote-dropped",
                            "{n} handles {event}, and clears its vote of term {term}. Only a later "
                            "term frees a vote",
                            {event, {"term", now.term}}})};
    }
    if (is("the term never falls")) {
      return {handler_link(now, "term",
                           {"own-term-fell",
                            "{n} handles {event}, and goes back from term {before} to term {term}",
                            {event, {"before", before->term}, {"term", now.term}}})};
    }
    if (!is("the commit index never falls")) return {};
    return {
        handler_link(now, "commit",
                     {"own-commit-fell",
                      "{n} handles {event}, and lowers its commit index from {before} to {commit}",
                      {event, {"before", before->commit}, {"commit", now.commit}}})};
  }

  // The history has no effects of a handler that failed, so this reads its reply.
  bool ends_with_apply() const {
    const sim::Action action = timeline_.action_before(end().step);
    const auto effects =
        external_node::read_effects(get<sim::Reply>(action).said, history_.members);
    return effects && std::ranges::any_of(*effects, [](const external_node::Effect& one) {
             const auto* operation = get_if<server::ProgramOperation>(&one);
             return operation != nullptr &&
                    operation->kind == server::ProgramOperation::Kind::Apply;
           });
  }

  // A damaged log can crash correct code later, but it does not make it hang.
  HandlerLinks mistake_behind_crash() const {
    if (end().step != failure_.step) return {};
    const std::string kind = invariants::failure_kind(failure_.what);
    const bool hangs = invariants::is_hang(failure_.what);
    HandlerLinks out =
        hangs ? HandlerLinks() : first_broken_rule(history_, {log_rules()}, end().member);
    if (!out.empty()) return out;
    if (kind == "applyCh" || ends_with_apply()) out = state_machine_origins(history_, end());
    narration::WordedFact fact{
        "own-failed", "{n} fails while it handles {event}", {{"event", end().event_text()}}};
    // A Go Raft's timers are the bridge's, and mean nothing to its author.
    if (history_.is_go) fact = {"own-failing-line", "{n} runs the line that fails"};
    if (hangs)
      fact = {"own-hang", "{n} runs the line that leads to the {failure}", {{"failure", kind}}};
    out.insert(out.begin(), handler_link(end(), hangs ? "hang" : "failure", std::move(fact)));
    return out;
  }

  HandlerLinks last_response() const {
    const HandlerRun* response = history_.last(end(), [](const HandlerRun& one) {
      return one.has_effect(server::ProgramOperation::Kind::Answer) && one.has_output();
    });
    if (response == nullptr) return last_exchange();
    HandlerLinks out = state_machine_origins(history_, *response);
    out.push_back(summary_link(*response, "answer"));
    return out;
  }

  // The member that failed or, of those that the violation names, the one that has committed least. 0 = none.
  std::uint32_t member_at_fault() const {
    const std::vector<std::uint32_t>& named = failure_.what.about.members;
    if (named.empty()) return 0;
    if (is(kPanicInvariant)) return named.front();
    return std::ranges::min(named, {}, [&](std::uint32_t member) {
      const HandlerRun* last = history_.last_of(member, end());
      return last == nullptr ? Index(0) : last->commit;
    });
  }

  // A cluster that is stuck repeats one exchange: a message, its handler, and the handler of the reply.
  HandlerLinks last_exchange() const {
    const std::uint32_t member = member_at_fault();
    const HandlerRun* run = history_.last(end(), [&](const HandlerRun& one) {
      if (is(kPanicInvariant))
        return one.member == member && one.has_effect(server::ProgramOperation::Kind::Save);
      return !failure_.is_of_state ||
             ((member == 0 || one.member == member) && one.event.on != "timer");
    });
    if (run == nullptr) run = &end();
    HandlerLinks out{summary_link(*run)};
    const HandlerRun* sender = history_.sender(*run);
    if (sender == nullptr) return out;
    out.push_back(summary_link(*sender));
    const HandlerRun* reply = history_.last(end(), [&](const HandlerRun& one) {
      const HandlerRun* from = history_.sender(one);
      return one.member == sender->member && from != nullptr && from->member == run->member;
    });
    if (reply != nullptr && failure_.is_of_state) out.push_back(summary_link(*reply));
    return out;
  }

  sim::Timeline& timeline_;        // not state
  const FoundViolation& failure_;  // not state
  HandlerHistory history_;
};

std::string opening_of_handlers(const WhyLink* mistake, const sim::WorldConfig& config) {
  if (mistake == nullptr)
    return "Orrery found no earlier mistake. These handlers led up to the failure.";
  const std::string& subject = mistake->fact.id.subject;
  const bool is_guessed =
      (subject == "log" || subject == "commit") && external_node::is_go_raft(config.program);
  return text(
      "{}{}", mistake->sentence,
      is_guessed ? " Orrery guessed which of your fields are the log and the commit index." : "");
}

}  // namespace

std::optional<FoundViolation> program_failure_at_end(const sim::Timeline& timeline) {
  const std::size_t end = branch_length(timeline);
  const Violations order = invariants::order_of_answers(sim::Timeline(timeline).world_at(end));
  if (!order.empty()) return FoundViolation{.step = end, .what = order.front()};
  const auto recorded = invariants::recorded_failure(timeline);
  if (!recorded) return std::nullopt;
  return FoundViolation{.step = end, .what = *recorded, .is_of_state = true};
}

WhyQuestion with_handlers(sim::Timeline& timeline, const FoundViolation& failure,
                          WhyQuestion question) {
  WhyLink ending = question.found.links.back();
  if (failure.what.invariant == kPanicInvariant) {
    question.text = "Why did your program fail?";
    ending.sentence = as_sentence(invariants::failure_sentence(failure.what));
  } else if (failure.what.invariant == kLabRequirement || failure.what.invariant == kDeterminism) {
    question.text = "Why did your program miss the lab's requirement?";
    question.about = "the lab's requirement";
    ending.sentence = failure.what.sentence;
  }
  // Only the grader or the fuzzer can judge such a failure, so a replay could not tell whether it is gone.
  if (failure.is_of_state) question.outcome = {};

  HandlerLinks links = FailureSearch(timeline, failure).links();
  std::ranges::stable_sort(links, {}, &WhyLink::step);
  links.erase(std::ranges::unique(links, {}, &WhyLink::step).begin(), links.end());
  question.found.sentence = opening_of_handlers(first_mistake(links), timeline.config());
  for (WhyLink& link : links) link.weight = FactWeight::Deciding;
  links.push_back(std::move(ending));
  question.found.links = std::move(links);
  return question;
}

const WhyLink* first_mistake(const std::vector<WhyLink>& links) {
  const auto found = std::ranges::find(links, LinkRole::Mistake, &WhyLink::role);
  return found == links.end() ? nullptr : &*found;
}

}  // namespace orrery::explain
