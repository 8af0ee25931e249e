#include "why/short_answer.h"

#include <algorithm>
#include <vector>

#include "base/text.h"
#include "compat/bug_switches.h"
#include "compat/safety_rule_table.h"
#include "narration/list_format.h"
#include "narration/plain_names.h"
#include "why/program_failure.h"
#include "why/steps/why.h"

namespace orrery::explain {
namespace {

// For the middle of a sentence. Names such as Raft and ReadIndex keep their capital.
std::string as_clause(std::string_view sentence) {
  std::string out(sentence);
  const std::string_view word = sentence.substr(0, sentence.find_first_of(" ,'"));
  const auto is_capital = [](char letter) { return letter >= 'A' && letter <= 'Z'; };
  if (std::ranges::count_if(word, is_capital) == 1 && is_capital(word.front()) && word != "Raft")
    out[0] = static_cast<char>(out[0] - 'A' + 'a');
  if (out.ends_with('.')) out.pop_back();
  return out;
}

std::string member_at(const FaultyExecution& faulty) {
  const std::vector<std::uint32_t>& members = faulty.link.about.members;
  return members.empty() ? "a member" : text("n{}", members.front());
}

// "n1 hit etcd bug #19179: after a restart, the index rebuild skips ..."
std::string flaw_sentence(const FaultyExecution& faulty) {
  if (faulty.flaw.is_rule) {
    return text("The safety rule \"{}\" is off on {}.", server::row_of(faulty.flaw.rule()).title,
                member_at(faulty));
  }
  const std::string_view issue = server::row_of(faulty.flaw.bug()).issue;
  return as_sentence(text("{} hit {}: {}", member_at(faulty),
                          issue.starts_with('#') ? text("etcd bug {}", issue) : "a bug of etcd",
                          as_clause(first_sentence_of(faulty.description))));
}

// What follows from the flaw in general, if that is what this run shows.
std::string consequence_sentence(const FaultyExecution& faulty, const CauseFindings& findings) {
  if (faulty.flaw.is_rule) {
    const server::SafetyRuleRow& row = server::row_of(faulty.flaw.rule());
    const bool is_shown = std::ranges::any_of(findings.violations, [&](const FoundViolation& one) {
      return one.what.invariant == row.invariant;
    });
    return is_shown ? text("Without it, {}.", as_clause(row.consequence)) : "";
  }
  // As for a rule, only an invariant vouches for the general consequence.
  if (server::row_of(faulty.flaw.bug()).invariant.empty()) return {};
  std::string_view rest = faulty.description;
  rest.remove_prefix(std::min(rest.size(), first_sentence_of(rest).size() + 1));
  return std::string(first_sentence_of(rest));
}

// "n1 crashed and the network was partitioned". Empty if no fault is needed.
std::string faults_clause(const std::vector<TestedTrigger>& triggers) {
  constexpr std::size_t kMaxNamed = 3;
  std::vector<std::string> clauses;
  for (const TestedTrigger& one : triggers) {
    if (std::ranges::count(clauses, one.what.clause) == 0) clauses.push_back(one.what.clause);
  }
  if (clauses.size() <= kMaxNamed) return narration::format_list(clauses);
  return text("{} and {} more faults followed", clauses.front(), triggers.size() - 1);
}

// "After n1 crashed, watch `late` never receives ...". The harm to a client says more than the invariant.
std::string what_happened(const CauseFindings& findings, const sim::World& world) {
  // An acknowledgment that a later crash makes wrong is no harm by itself.
  const auto is_before = [&](const TestedTrigger& one) {
    return one.what.step() <= findings.harm_step;
  };
  const bool is_seen = findings.harm && findings.harm->client != 0 &&
                       std::ranges::all_of(findings.faults.triggers, is_before);
  std::string fact =
      is_seen
          ? findings.harm->here
          : as_clause(first_sentence_of(violation_fact(findings.violations.back().what, world)));
  const std::string faults = faults_clause(findings.faults.triggers);
  return as_sentence(faults.empty() ? std::move(fact) : text("after {}, {}", faults, fact));
}

std::string violation_answer(const CauseFindings& findings, const sim::World& world) {
  const std::string happened = what_happened(findings, world);
  if (findings.faulty) {
    const std::string consequence = consequence_sentence(*findings.faulty, findings);
    return flaw_sentence(*findings.faulty) + " " + (consequence.empty() ? happened : consequence);
  }
  const Violation& what = findings.violations.back().what;
  const std::string_view reason =
      what.invariant == kPanicInvariant ? narration::panic_reason(what.sentence) : "";
  return reason.empty() ? happened : text("{} {}", happened, first_sentence_of(reason));
}

// The slice's opening names no fault as a cause, so it stands whatever the replays show.
std::string with_verdict(const std::string& opening, const CauseFindings& findings) {
  if (findings.faulty) return text("{} {}", opening, flaw_sentence(*findings.faulty));
  if (findings.comparison.causes().empty()) return opening;
  return text("{} {}", opening, verdict_on_causes(findings.comparison));
}

}  // namespace

std::string_view first_sentence_of(std::string_view some) {
  char quote = 0;
  for (std::size_t i = 0; i + 1 < some.size(); ++i) {
    if (quote == 0 && some[i] == '.' && some[i + 1] == ' ') return some.substr(0, i + 1);
    if (some[i] == quote) {
      quote = 0;
    } else if (quote == 0 && (some[i] == '`' || some[i] == '"')) {
      quote = some[i];
    }
  }
  return some;
}

std::string violation_fact(const Violation& what, const sim::World& world) {
  if (what.invariant != kPanicInvariant)
    return as_sentence(narration::plain_violation(what.sentence, world));
  const auto [member, message] = panic_in(what);
  return as_sentence(text("{} panics: {}", member, narration::with_plain_names(message, world)));
}

std::string tested_short_answer(const WhyAnswer& untested, const CauseFindings& findings,
                                const sim::World& world) {
  // The faults only expose a mistake in a student's Raft, which must survive them.
  if (first_mistake(untested.links) != nullptr) return untested.sentence;
  if (findings.violations.empty()) return with_verdict(untested.sentence, findings);
  const bool is_own_raft = !world.config().program.empty();
  if (is_own_raft && findings.faults.triggers.empty()) return untested.sentence;
  return violation_answer(findings, world);
}

}  // namespace orrery::explain
