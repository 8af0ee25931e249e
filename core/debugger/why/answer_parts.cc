#include "why/answer_parts.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "why/fact_choice.h"
#include "why/member_roles.h"
#include "why/program_failure.h"
#include "why/violation_facts.h"

namespace orrery::explain {
namespace {

WhatIfOffer offer_of(const Intervention& one, bool is_about_end) {
  const bool plays_lines = is_about_end && !one.line.label.empty();
  return {.step = one.step(),
          .question = one.question,
          .command = text("without {}{}", one.step(), plays_lines ? " --to-end" : "")};
}

// Like faults are told apart by their steps.
std::vector<WhatIfOffer> offers_of(const std::vector<TestedTrigger>& triggers, bool is_about_end) {
  std::vector<WhatIfOffer> out;
  for (const TestedTrigger& one : triggers) {
    WhatIfOffer& offer = out.emplace_back(offer_of(one.what, is_about_end));
    const auto is_alike = [&](const TestedTrigger& other) {
      return other.what.name == one.what.name;
    };
    if (std::ranges::count_if(triggers, is_alike) > 1)
      offer.question = text("What if {} at step {} had not happened?", one.what.name, offer.step);
  }
  return out;
}

void add_comparison(WhyAnswer& answer, const CauseFindings& findings) {
  const auto shown = [](const result::ClientResult& got) {
    return to_text(got).insert(got.text.size(), delay_text(got));
  };
  const FaultComparison& comparison = findings.comparison;
  const auto& outcome = get<ResultOutcome>(answer.question.outcome);
  answer.result = shown(outcome.result);
  for (const ComparedFault& one : comparison.faults) {
    answer.faults.push_back({one.what.step(), one.what.name, one.what.line, one.role,
                             one.is_of_group ? "" : shown(one.without.result)});
  }
  if (comparison.without_all) answer.result_without_faults = shown(comparison.without_all->result);
  if (findings.faulty && !comparison.causes().empty())
    answer.verdicts.insert(answer.verdicts.begin(), verdict_on_causes(comparison));
  // A line's result can be wider than the question that its state suggested.
  if (outcome.result.kind == result::ClientResult::Kind::LeaseLost &&
      holds_alternative<LockTopic>(answer.question.topic))
    answer.question.text = text("Why did {} lose its lease?", outcome.name);
}

// An opening names no fault as a cause, so it stands whatever the replays show. This follows it.
std::string main_verdict(const WhyAnswer& answer, const CauseFindings& findings) {
  // The faults only expose a mistake in a student's Raft, which must survive them.
  if (first_mistake(answer.question.found.links) != nullptr) return {};
  if (findings.faulty)
    return findings.violations.empty() ? as_sentence(flaw_clause(*findings.faulty, findings)) : "";
  return findings.comparison.causes().empty() ? "" : verdict_on_causes(findings.comparison);
}

}  // namespace

WhyAnswer answer_without_tests(sim::Timeline& timeline, WhyQuestion question) {
  WhyAnswer out;
  out.question = std::move(question);
  out.sentence = out.question.found.sentence;
  choose_facts(timeline, out, out.question.found.links, {});
  out.what_if = what_if_offers(timeline, out.links);
  out.roles = roles_around(timeline, all_facts(out));
  return out;
}

void add_findings(sim::Timeline& timeline, WhyAnswer& answer, const CauseFindings& findings) {
  const bool is_of_violation = !findings.violations.empty();
  UntestedAnswer found = is_of_violation ? facts_of_violation(timeline, answer.question, findings)
                                         : answer.question.found;
  const std::string verdict = main_verdict(answer, findings);
  answer.sentence = verdict.empty() ? found.sentence : text("{} {}", found.sentence, verdict);
  choose_facts(timeline, answer, std::move(found.links), findings);
  answer.roles = roles_around(timeline, all_facts(answer));
  if (is_of_violation) ask_about_harm(answer, findings);
  answer.what_if = offers_of(findings.faults.triggers,
                             end_of_question(answer.question) == branch_length(timeline));
  if (findings.faulty) {
    (findings.faulty->flaw.is_rule ? answer.rule : answer.bug) = findings.faulty->flaw.name();
    answer.first_difference = findings.faulty->difference;
  }
  add_notes(answer, findings);
  if (!is_of_violation) answer.verdicts = further_verdicts(findings.comparison);
  if (holds_alternative<ResultOutcome>(answer.question.outcome)) add_comparison(answer, findings);
}

std::vector<WhatIfOffer> what_if_offers(const sim::Timeline& timeline,
                                        const std::vector<WhyLink>& facts) {
  const auto is_fault = [&](const WhyLink& one) {
    return one.step != 0 && is_injected_fault(timeline.action_before(one.step));
  };
  if (std::ranges::none_of(facts, is_fault)) return {};
  const std::size_t last = std::ranges::max(facts, {}, &WhyLink::step).step;
  const bool is_about_crash = holds_alternative<sim::Crash>(timeline.action_before(last));
  std::vector<WhatIfOffer> out;
  for (const Intervention& one : interventions_of(timeline, branch_length(timeline))) {
    const auto is_its = [&](const WhyLink& fact) { return one.has_step(fact.step); };
    if (is_about_crash && !one.has_step(last)) continue;
    if (one.is_fault && std::ranges::any_of(facts, is_its)) out.push_back(offer_of(one, false));
  }
  return out;
}

}  // namespace orrery::explain
