#include "why/short_answer.h"

#include <algorithm>
#include <vector>

#include "base/text.h"
#include "compat/bug_switches.h"
#include "compat/safety_rule_table.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "narration/plain_names.h"
#include "replay/result_check.h"
#include "why/program_failure.h"
#include "why/step_link.h"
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

bool has_link_of(const WhyAnswer& answer, const Intervention& one) {
  return std::ranges::any_of(answer.links,
                             [&](const WhyLink& link) { return one.has_step(link.step); });
}

std::string without_reasons(std::string sentences) {
  for (std::size_t at = sentences.find(", because "); at != std::string::npos;
       at = sentences.find(", because ", at + 1)) {
    const std::string_view reason = first_sentence_of(std::string_view(sentences).substr(at));
    sentences.erase(at, reason.size() - 1);
  }
  return sentences;
}

// The untested answer was found by following the waits, so it may blame a fault that the replays have cleared. What it
// says about the state still holds, but would mislead if it left out the true cause.
std::string sound_part_of(const WhyAnswer& untested, const CauseFindings& findings) {
  if (!leads_to_any(untested, findings.faults.non_causes)) return untested.sentence;
  const auto is_known = [&](const TestedTrigger& one) { return has_link_of(untested, one.what); };
  if (findings.faults.triggers.empty() || std::ranges::any_of(findings.faults.triggers, is_known))
    return without_reasons(untested.sentence);
  const auto& outcome = get<ResultOutcome>(untested.question.outcome);
  const bool is_about_lease = outcome.result.kind == result::ClientResult::Kind::LeaseLost ||
                              !untested.question.involved.leases.empty();
  if (is_about_lease) return std::string(first_sentence_of(untested.sentence));
  const auto rule = std::ranges::find_if(untested.links, [](const WhyLink& link) {
    return link.role == LinkRole::Rule && !link.is_of_state;
  });
  if (rule != untested.links.end() && outcome.result.kind == result::ClientResult::Kind::Failed)
    return without_reasons(rule->sentence);
  const std::string clause = clause_of(outcome, outcome.result);
  return outcome.work.kind == result::StartedWork::Kind::Watch ? clause + "." : as_sentence(clause);
}

std::string answer_about_result(const WhyAnswer& untested, const CauseFindings& findings) {
  const std::string direct = sound_part_of(untested, findings);
  if (findings.faulty)
    return text("{} {}", first_sentence_of(direct), flaw_sentence(*findings.faulty));
  const bool is_stale = get<ResultOutcome>(untested.question.outcome).result.kind ==
                        result::ClientResult::Kind::Stale;
  if (findings.comparison.causes().empty() && is_stale &&
      leads_to_any(untested, findings.faults.non_causes))
    return direct + " But even a healthy member may apply a write only after its acknowledgment.";
  if (findings.comparison.causes().empty()) return direct;
  // The fault only made the client log in again. The direct answer knows why that was refused.
  if (get<ResultOutcome>(untested.question.outcome).result.error == wire_text(Errc::AuthFailed))
    return text("{} {}", direct, verdict_on_causes(findings.comparison));
  std::string mechanism = findings.mechanism;
  if (const auto* key = get_if<KeyTopic>(&untested.question.topic);
      key != nullptr && !mechanism.empty())
    mechanism.insert(0, narration::shown_key(Blob(key->key)) + " was deleted with its lease. ");
  // A fault can also help. What keeps the result good is then all that there is to explain.
  const bool is_good =
      get<ResultOutcome>(untested.question.outcome).result.kind == result::ClientResult::Kind::Ok;
  if (mechanism.empty()) mechanism = is_good ? std::string_view(direct) : first_sentence_of(direct);
  const std::string& consequence = untested.question.found.consequence;
  if (!mechanism.ends_with(consequence)) mechanism += " " + consequence;
  return text("{} {}", mechanism, verdict_on_causes(findings.comparison));
}

// The untested answer describes the mechanism. It stands, unless the replays cleared every fault that it blames.
std::string answer_about_thing(const WhyAnswer& untested, const CauseFindings& findings,
                               const sim::World& world) {
  const std::vector<TestedTrigger>& triggers = findings.faults.triggers;
  const auto is_known = [&](const Intervention& one) { return has_link_of(untested, one); };
  const bool is_confirmed = std::ranges::any_of(triggers, is_known, &TestedTrigger::what);
  const auto cleared = std::ranges::find_if(findings.faults.non_causes, is_known);
  const bool is_refuted = !is_confirmed && cleared != findings.faults.non_causes.end();
  // How a lease is counted down explains it, whichever fault is behind that.
  const bool is_misleading = is_refuted && untested.question.involved.leases.empty();
  const std::string mechanism = is_misleading ? untested.links.back().sentence : untested.sentence;
  if (findings.faulty)
    return text("{} {}", first_sentence_of(mechanism), flaw_sentence(*findings.faulty));
  // The reason for a panic is about Raft or the store, and names no fault.
  const auto* down = get_if<MemberDownOutcome>(&untested.question.outcome);
  const bool has_reason =
      down != nullptr && !narration::panic_reason(world.member(down->member).panic_text()).empty();
  if (has_reason && !triggers.empty()) {
    return text("After {}, {} {}", faults_clause(triggers),
                first_sentence_of(untested.links.back().sentence), first_sentence_of(mechanism));
  }
  if (is_confirmed) return mechanism;
  if (!triggers.empty()) return text("{} {}", mechanism, verdict_on_causes(findings.comparison));
  return untested.sentence;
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

bool leads_to_any(const WhyAnswer& untested, const std::vector<Intervention>& faults) {
  return std::ranges::any_of(faults,
                             [&](const Intervention& one) { return has_link_of(untested, one); });
}

std::string tested_short_answer(const WhyAnswer& untested, const CauseFindings& findings,
                                const sim::World& world) {
  // The faults only expose a mistake in a student's Raft, which must survive them.
  if (first_mistake(untested.links) != nullptr) return untested.sentence;
  if (holds_alternative<ResultOutcome>(untested.question.outcome))
    return answer_about_result(untested, findings);
  if (findings.violations.empty()) return answer_about_thing(untested, findings, world);
  const bool is_own_raft = !world.config().program.empty();
  if (is_own_raft && findings.faults.triggers.empty()) return untested.sentence;
  return violation_answer(findings, world);
}

}  // namespace orrery::explain
