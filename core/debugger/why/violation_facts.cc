#include "why/violation_facts.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "compat/bug_switches.h"
#include "compat/safety_rule_table.h"
#include "narration/invariant_text.h"
#include "narration/key_and_entry_format.h"
#include "narration/plain_names.h"
#include "narration/step_context.h"
#include "sim/invariants/member_names.h"
#include "trace/lease_names.h"
#include "why/program_failure.h"
#include "why/question/follow.h"
#include "why/question/panic_reasons.h"
#include "why/step_link.h"

namespace orrery::explain {
namespace {

// -- the results. A checker, or the comparison of two runs, has their words, as Scenario has those of a call's result.

std::string violation_question(const Violation& what) {
  if (what.invariant != kPanicInvariant)
    return text("Why is {} violated?", narration::invariant_text(what.invariant));
  return text("Why did {} panic?", panic_in(what).member);
}

std::string violation_clause(const Violation& what, const sim::World& world) {
  if (what.invariant == kPanicInvariant) {
    const auto [member, message] = panic_in(what);
    return text("{} panics with \"{}\"", member, narration::with_plain_names(message, world));
  }
  return text("{} This violates {}", as_sentence(narration::plain_violation(what.sentence, world)),
              narration::invariant_text_and_name(what.invariant));
}

void name_result(WhyLink& link, std::string_view kind, std::string subject, const Involved& things,
                 const sim::World& world) {
  narration::Fact& fact = link.fact;
  fact = {.id = {.kind = kind, .subject = std::move(subject)},
          .at = link.about.client != 0
                    ? server::client_address(link.about.client)
                    : server::member_address(things.members.empty() ? 0 : things.members.front()),
          .step = link.step,
          .last_step = link.step,
          .time = world.now()};
  link.time = world.now();
  link.about.members = things.members;
  for (const std::string& key : things.keys)
    fact.operands.emplace_back("key", narration::shown_key(key));
  for (const LeaseId id : things.leases)
    fact.operands.emplace_back("lease", trace::LeaseNames(world).name_of(id));
}

WhyLink violation_link(sim::Timeline& timeline, const FoundViolation& violation) {
  const Violation& what = violation.what;
  const bool is_panic = what.invariant == kPanicInvariant;
  const sim::World world = timeline.world_at(violation.step);
  // The last step of an idle cluster has nothing to do with what its state violates.
  WhyLink out{.role = is_panic ? LinkRole::Harm : LinkRole::Violation,
              .step = violation.step,
              .sentence = as_sentence(violation_clause(what, world)),
              .label = is_panic ? "panic" : "violation",
              .panel = timeline.config().program.empty() ? panel_for(what.invariant) : "",
              .is_of_state = violation.is_of_state,
              .weight = FactWeight::Deciding};
  Involved things = what.about;
  things.members = invariants::members_of(what, world);
  name_result(out, is_panic ? "panicked" : "violated", what.invariant, things, world);
  complete_link(timeline, out);
  // A compaction can break a promise to watchers while there is none to show.
  if (out.panel == "watchers" && panel_for(out.file) == "revisions") out.panel = "revisions";
  return out;
}

WhyLink harm_link(sim::Timeline& timeline, const ClientDifference& harm, std::size_t step) {
  WhyLink out{.role = LinkRole::Harm,
              .step = step,
              .sentence = as_sentence(harm.here),
              .label = "harm",
              .panel = harm.client == 0 ? "cluster" : "clients",
              .test = text("With the fix, {}.", harm.there),
              .is_of_state = true,
              .weight = FactWeight::Deciding};
  out.about.client = harm.client;
  Involved things{.keys = harm.keys};
  if (harm.member != 0) things.members = {harm.member};
  const sim::World world = timeline.world_at(step);
  name_result(out, "harmed", harm.client == 0 ? "" : text("c{}", harm.client), things, world);
  const client::Watch* watch =
      harm.watch == 0 ? nullptr : find_watch(world, harm.client, harm.watch);
  if (watch != nullptr) out.fact.operands.emplace_back("watch", watch->name);
  return out;
}

// An acknowledgment that only a later crash makes wrong is no harm by itself.
bool is_harm_the_outcome(const CauseFindings& findings) {
  return findings.has_client_noticed() &&
         std::ranges::all_of(findings.faults.triggers, [&](const TestedTrigger& one) {
           return one.what.step() <=
                  std::max(findings.harm_step, findings.faulty ? findings.faulty->link.step : 0);
         });
}

void add_results(sim::Timeline& timeline, const CauseFindings& findings,
                 std::vector<WhyLink>& out) {
  const std::size_t harm_step =
      std::max(findings.harm_step, findings.faulty ? findings.faulty->link.step : 0);
  for (const FoundViolation& one : findings.on_the_way)
    out.emplace_back(violation_link(timeline, one)).weight = FactWeight::Detail;
  for (const FoundViolation& one : findings.violations)
    out.push_back(violation_link(timeline, one));
  if (findings.harm && (findings.has_client_noticed() || !findings.ends_in_panic()))
    out.push_back(harm_link(timeline, *findings.harm, harm_step));
  std::ranges::stable_sort(out, {}, &WhyLink::step);
  const auto is_outcome = [&](const WhyLink& one) {
    return one.fact.id.kind == "harmed" ||
           (!is_harm_the_outcome(findings) &&
            (one.role == LinkRole::Violation || one.role == LinkRole::Harm));
  };
  // Whatever was noticed only after the outcome is a detail.
  const auto after = std::ranges::find_if(out | std::views::reverse, is_outcome).base();
  for (WhyLink& one : std::ranges::subrange(after, out.end())) one.weight = FactWeight::Detail;
  std::rotate(std::prev(after), after, out.end());
}

// -- what led to them

std::vector<WhyLink> facts_of_step(sim::Timeline& timeline, const FoundViolation& violation) {
  Slice slice(timeline, ViolationTopic{});
  slice.move_to(violation.step);
  if (!violation.is_of_state) follow_step(slice, violation.step);
  return slice.take_facts();
}

// How the damage of the faulty line spread. requires: there is one
std::vector<WhyLink> facts_of_spread(sim::Timeline& timeline, const CauseFindings& findings) {
  const FoundViolation& last = findings.violations.back();
  const WhyLink& faulty = findings.faulty->link;
  const std::size_t effect = findings.effect_step;
  Slice slice(timeline, ViolationTopic{});
  slice.move_to(last.step);
  if (!last.is_of_state) follow_step(slice, last.step);
  if (effect != 0) follow_decision(slice, effect);
  std::vector<WhyLink> out = slice.take_facts();
  // The fact of the effect's own step says most of what these would.
  if (effect != 0)
    std::ranges::fill(out | std::views::transform(&WhyLink::weight), FactWeight::Detail);
  slice = Slice(timeline, ViolationTopic{});
  slice.move_to(last.step);
  if (findings.faulty->difference && faulty.step != 0 && faulty.step <= last.step)
    follow_timer_behind(slice, faulty.step);
  if (!faulty.about.members.empty())
    follow_second_application(slice, faulty.about.members.front(), last.step);
  if (effect != 0)
    slice.add_narrated(effect).decides().link.test = "With the fix, this does not happen.";
  for (WhyLink& one : slice.take_facts()) {
    std::erase_if(out, [&](const WhyLink& known) { return known.fact == one.fact; });
    out.push_back(std::move(one));
  }
  for (WhyLink& one : out) {
    // Routine replication says nothing about a bug outside Raft.
    const bool is_routine = one.about.first_entry != Index(0) && faulty.panel != "raft-logs";
    if (one.weight == FactWeight::Plain && (one.step < faulty.step || is_routine))
      one.weight = FactWeight::Detail;
  }
  return out;
}

// Performs the action. Returns its fact if the member refuses or loses something in it.
std::optional<narration::Fact> perform_and_find_loss(sim::World& world, const sim::Action& action,
                                                     std::uint32_t member) {
  const auto* lane = get_if<sim::RunLane>(&action);
  std::optional<sim::World> before;
  if (lane != nullptr && lane->member == member) before = world;
  check(world.perform(action).has_value(), "a recorded action can be performed again");
  if (!before || narration::classify(*before, action, world).sentence.tone != narration::Tone::Lost)
    return std::nullopt;
  return narration::fact_of_step(narration::StepScene(*before, action, world), world.steps());
}

std::string violation_opening(const sim::World& world, const CauseFindings& findings) {
  const Violation& last = findings.violations.back().what;
  const bool is_harm = is_harm_the_outcome(findings);
  const std::string result = is_harm ? findings.harm->here : violation_clause(last, world);
  if (findings.faulty)
    return as_sentence(text("{}, because {}", result, flaw_clause(*findings.faulty, findings)));
  const std::string_view reason = findings.ends_in_panic() ? panic_reason(last.sentence) : "";
  return text("{}{}{}", as_sentence(result), reason.empty() ? "" : " ", reason);
}

}  // namespace

WhyQuestion violation_subject(sim::Timeline& timeline, const FoundViolation& violation) {
  const Violation& what = violation.what;
  WhyQuestion out{
      .topic = ViolationTopic{what.invariant},
      .outcome = ViolationOutcome{what.sentence, violation.is_of_state},
      .text = violation_question(what),
      .about = what.invariant == kPanicInvariant
                   ? text("the panic of {}", panic_in(what).member)
                   : text("the invariant {}", narration::invariant_text(what.invariant)),
      .position = violation.step,
      .involved = what.about};
  std::vector<WhyLink>& links = out.found.links;
  if (timeline.config().program.empty()) {
    links = facts_of_step(timeline, violation);
    std::erase_if(links, [&](const WhyLink& one) { return one.step > violation.step; });
  }
  out.found.sentence = links.emplace_back(violation_link(timeline, violation)).sentence;
  return out;
}

std::size_t first_lasting_difference(sim::Timeline& timeline, const WhyLink& faulty,
                                     const Counterfactual& with_fix, std::size_t end) {
  constexpr std::size_t kMaxSteps = 3'000;
  if (faulty.about.members.empty()) return 0;
  const std::uint32_t member = faulty.about.members.front();
  std::vector<narration::Fact> losses;
  sim::World world = timeline.world_at(with_fix.fork);
  sim::World fixed = world;
  for (std::size_t step = with_fix.fork + 1; step < std::min(end, with_fix.fork + kMaxSteps);
       ++step) {
    auto loss = perform_and_find_loss(world, timeline.action_before(step), member);
    if (loss && step > faulty.step) losses.emplace_back(*std::move(loss)).step = step;
  }
  // The fix shifts the timing, so the same loss may come a little later there.
  const Nanos latest = world.now() + seconds(1).value();
  for (const sim::Action& action : with_fix.actions) {
    if (losses.empty() || fixed.now() > latest) break;
    const auto loss = perform_and_find_loss(fixed, action, member);
    std::erase_if(losses, [&](const narration::Fact& one) {
      return loss && one.id == loss->id && one.operands == loss->operands;
    });
  }
  return losses.empty() ? 0 : losses.front().step;
}

UntestedAnswer facts_of_violation(sim::Timeline& timeline, const WhyQuestion& question,
                                  const CauseFindings& findings) {
  // In a student's Raft, the handlers of program_failure.h take the place of the faulty line.
  if (!timeline.config().program.empty()) {
    UntestedAnswer out = question.found;
    if (first_mistake(out.links) == nullptr && !findings.faults.triggers.empty())
      out.sentence = out.links.back().sentence;
    return out;
  }
  UntestedAnswer out{
      violation_opening(timeline.world_at(findings.violations.back().step), findings),
      findings.faulty ? facts_of_spread(timeline, findings) : question.found.links};
  if (findings.faulty) add_results(timeline, findings, out.links);
  return out;
}

void ask_about_harm(WhyAnswer& answer, const CauseFindings& findings) {
  const bool has_cause = findings.faulty || !findings.faults.triggers.empty();
  if (!has_cause || first_mistake(answer.links) != nullptr) return;
  if (findings.has_client_noticed()) {
    answer.question.text = findings.harm->question;
  } else if (findings.violations.size() > 1 || findings.first_violation) {
    answer.question.text = violation_question(findings.violations.back().what);
  } else {
    return;
  }
  answer.question.about = text("step {}", answer.links.back().step);
}

std::string flaw_clause(const FaultyExecution& faulty, const CauseFindings& findings) {
  const std::vector<std::uint32_t>& members = faulty.link.about.members;
  const std::string member = members.empty() ? "a member" : text("n{}", members.front());
  if (!faulty.flaw.is_rule) {
    const std::string_view issue = server::row_of(faulty.flaw.bug()).issue;
    return text("{} hit {}. {}", member,
                issue.starts_with('#') ? text("etcd bug {}", issue) : "a bug of etcd",
                faulty.description);
  }
  const server::SafetyRuleRow& row = server::row_of(faulty.flaw.rule());
  // What follows from a missing rule in general is told only if this run shows it.
  const bool is_shown = std::ranges::any_of(findings.violations, [&](const FoundViolation& one) {
    return one.what.invariant == row.invariant;
  });
  return text("the safety rule \"{}\" is off on {}.{}{}", row.title, member, is_shown ? " " : "",
              is_shown ? row.consequence : "");
}

}  // namespace orrery::explain
