// Words the notes below an answer's facts: what the replays have cleared or left open, and the run's other violations.
#include <algorithm>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"
#include "narration/invariant_text.h"
#include "narration/list_format.h"
#include "why/answer_parts.h"

namespace orrery::explain {
namespace {

// "a, b, c and 4 more"
std::string listed(const std::vector<Intervention>& some) {
  constexpr std::size_t kMaxListedNames = 6;
  std::vector<std::string> names;
  for (const Intervention& one : some) {
    const bool needs_step = one.is_fault && one.line.text.empty();
    names.push_back(needs_step ? text("{} (step {})", one.name, one.step()) : name_of(one));
  }
  if (names.size() > kMaxListedNames) {
    names.resize(kMaxListedNames - 1);
    names.push_back(text("{} more", some.size() - names.size()));
  }
  return narration::format_list(names);
}

// If any two of three crashes take the quorum, the third one is as much a cause as those that were named.
std::string note_on_cleared(const std::vector<Intervention>& cleared,
                            const FaultComparison& comparison) {
  if (comparison.has_groups()) {
    return text("The outcome is the same without {}, which were left out in groups.",
                listed(cleared));
  }
  if (!comparison.substitutes().empty())
    return text("The outcome is also the same without {}.", listed(cleared));
  return text("Not a cause: {}. The outcome is the same without {}.", listed(cleared),
              plural(cleared.size(), "it", "any one of them"));
}

// The facts may show what a fault did, such as a lost message. To call it no cause would seem to contradict them.
void add_notes_on_cleared(WhyAnswer& answer, std::vector<Intervention> cleared,
                          const FaultComparison& comparison) {
  const auto others = std::ranges::stable_partition(cleared, [&](const Intervention& one) {
    const auto is_its = [&](const WhyLink& link) { return one.has_step(link.step); };
    return one.is_fault && !holds_alternative<ViolationOutcome>(answer.question.outcome) &&
           std::ranges::any_of(answer.question.found.links, is_its) && !comparison.has_groups();
  });
  if (others.begin() != cleared.begin()) {
    const std::vector<Intervention> named(cleared.begin(), others.begin());
    answer.notes.push_back(
        as_sentence(text("{} played a part in this run, but the outcome is the same without {}.",
                         listed(named), plural(named.size(), "it", "any one of them"))));
  }
  if (!others.empty())
    answer.notes.push_back(note_on_cleared({others.begin(), others.end()}, comparison));
}

void add_notes_on_faults(WhyAnswer& answer, const CauseFindings& findings) {
  std::vector<Intervention> cleared = findings.faults.non_causes;
  cleared.insert(cleared.end(), findings.commands.non_causes.begin(),
                 findings.commands.non_causes.end());
  for (const Intervention& one : cleared) answer.non_causes.push_back({one.step(), one.name});
  // The verdicts on a result already cover its faults.
  const bool has_verdicts = holds_alternative<ResultOutcome>(answer.question.outcome);
  if (const std::string others = verdict_on_others(findings.comparison);
      has_verdicts && !others.empty())
    answer.notes.push_back(others);
  // An idle line has no step, and so no link that could name it.
  const FaultComparison& comparison = findings.comparison;
  if (!findings.violations.empty() && !comparison.stand_ins.empty() &&
      comparison.with_role(FaultRole::Substitute).empty())
    answer.notes.push_back(verdict_on_substitutes(comparison));
  // An outcome that is about to come counts as the same, but is not quite.
  for (const ComparedFault& one : findings.comparison.with_role(FaultRole::Irrelevant)) {
    if (one.without.is_yet_to_come == comparison.control.is_yet_to_come) continue;
    answer.notes.push_back(text("Without {}, {}.", name_of(one.what), one.without.clause));
    std::erase_if(cleared,
                  [&](const Intervention& other) { return other.steps == one.what.steps; });
  }
  if (!has_verdicts) add_notes_on_cleared(answer, std::move(cleared), comparison);
  if (!findings.faults.untested.empty() && !findings.violations.empty()) {
    answer.notes.push_back(
        text("The replays did not decide about {}.", listed(findings.faults.untested)));
  }
}

// The opening of a violation with a faulty line has no verdict that would name them all.
void add_note_on_unlisted(WhyAnswer& answer, const CauseFindings& findings) {
  std::vector<Intervention> unlisted;
  for (const TriggerFindings* some : {&findings.faults, &findings.commands}) {
    for (const TestedTrigger& one : some->triggers) {
      const auto is_its = [&](const WhyLink& link) {
        return link.is_tested() && one.what.has_step(link.step);
      };
      if (std::ranges::any_of(answer.details, is_its)) unlisted.push_back(one.what);
    }
  }
  if (!unlisted.empty()) answer.notes.push_back(text("It also took {}.", listed(unlisted)));
}

void add_notes_on_violations(WhyAnswer& answer, const CauseFindings& findings) {
  if (const auto& first = findings.first_violation) {
    answer.notes.push_back(text(
        "The same flaw first violates {} at step {}, before the execution that does the damage.",
        narration::invariant_text(first->what.invariant), first->step));
  }
  for (const FoundViolation& one : findings.other_violations) {
    answer.notes.push_back(
        text("{} is violated at step {} even with this fix; `why {}` explains that.",
             narration::invariant_text(one.what.invariant), one.step, one.step));
  }
  if (findings.faulty && !findings.violations.empty() && !findings.has_client_noticed() &&
      !findings.ends_in_panic()) {
    answer.notes.emplace_back(
        "No client has noticed yet: each got the same results as in the run with the fix.");
  }
}

}  // namespace

void add_notes(WhyAnswer& answer, const CauseFindings& findings) {
  for (const FoundViolation& one : findings.violations) {
    if (one.step <= answer.links.back().step) continue;
    answer.notes.push_back(text("This violates {}, which is noticed at step {}.",
                                narration::invariant_text_and_name(one.what.invariant), one.step));
  }
  if (findings.faulty && !findings.violations.empty()) add_note_on_unlisted(answer, findings);
  add_notes_on_faults(answer, findings);
  add_notes_on_violations(answer, findings);
}

}  // namespace orrery::explain
