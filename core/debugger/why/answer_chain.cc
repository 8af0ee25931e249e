#include "why/answer_chain.h"

#include <algorithm>
#include <span>
#include <tuple>
#include <utility>

#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "narration/invariant_text.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "narration/plain_names.h"
#include "sim/invariants/member_names.h"
#include "sim/world_lookups.h"
#include "why/fact_choice.h"
#include "why/program_failure.h"
#include "why/short_answer.h"
#include "why/step_link.h"

namespace orrery::explain {
namespace {

// A command that is too long for a label loses its last words, since the first ones say what it does.
std::string command_label(std::string line) {
  while (narration::cut(line) != line && line.contains(' ')) line.resize(line.rfind(' '));
  return narration::cut(line);
}

// Which links stay when there are too many, in increasing order.
enum class LinkWeight : std::uint8_t {
  Background,
  Setup,
  Mechanics,
  OfCrashed,
  Violation,
  Essential
};

struct WeightedLink {
  WhyLink link = {};
  LinkWeight weight = LinkWeight::Background;
};

constexpr std::size_t kMaxChainLinks = 7;
constexpr std::size_t kMaxTriggerLinks = 4;
constexpr std::size_t kMaxSetupLinks = 2;

// "a, b, c and 4 more"
std::string short_list(std::vector<std::string> names) {
  constexpr std::size_t kMaxListedNames = 6;
  if (names.size() > kMaxListedNames) {
    const std::size_t more = names.size() - (kMaxListedNames - 1);
    names.resize(kMaxListedNames - 1);
    names.push_back(text("{} more", more));
  }
  return narration::format_list(names);
}

std::string name_with_step(const Intervention& one) {
  return one.line.text.empty() ? text("{} (step {})", one.name, one.step()) : name_of(one);
}

std::string listed(const std::vector<Intervention>& some) {
  std::vector<std::string> names;
  names.reserve(some.size());
  for (const Intervention& one : some)
    names.push_back(one.is_fault ? name_with_step(one) : one.name);
  return short_list(std::move(names));
}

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
      return other.what.question == one.what.question;
    };
    if (std::ranges::count_if(triggers, is_alike) > 1)
      offer.question.insert(offer.question.size() - 1, text(" at step {}", offer.step));
  }
  return out;
}

bool has_client_noticed(const CauseFindings& findings) {
  return findings.harm && findings.harm->client != 0;
}

bool ends_in_panic(const CauseFindings& findings) {
  return !findings.violations.empty() &&
         findings.violations.back().what.invariant == kPanicInvariant;
}

class ChainBuilder {
 public:
  ChainBuilder(sim::Timeline& timeline, const WhyAnswer& untested, const CauseFindings& findings)
      : timeline_(timeline), untested_(untested), findings_(findings) {}

  std::vector<WhyLink> build() {
    if (findings_.faulty) add_faulty_line(*findings_.faulty);
    add_outcome();
    add_triggers();
    if (findings_.effect && links_.size() < kMaxChainLinks - 1)
      add(*findings_.effect, LinkWeight::Violation);
    add_commands();
    add_untested_links();
    if (is_own_raft()) add_restarts();
    std::vector<WhyLink> out = trimmed();
    mention_restarts(out);
    return out;
  }

 private:
  void add(WhyLink link, LinkWeight weight) { links_.push_back({std::move(link), weight}); }

  bool has_link_at(std::size_t step) const {
    return std::ranges::any_of(links_,
                               [&](const WeightedLink& one) { return one.link.step == step; });
  }

  bool is_own_raft() const { return !timeline_.config().program.empty(); }

  // Whether the link is a step of a member whose crash is a cause, such as one of its two votes.
  bool is_of_crashed_member(const WhyLink& link) const {
    return std::ranges::any_of(findings_.faults.triggers, [&](const TestedTrigger& one) {
      const sim::Action action = timeline_.action_before(one.what.step());
      const auto* crash = get_if<sim::Crash>(&action);
      return crash != nullptr && !link.about.members.empty() &&
             link.about.members.front() == crash->member;
    });
  }

  std::size_t faulty_step() const { return findings_.faulty ? findings_.faulty->link.step : 0; }

  void add_faulty_line(const FaultyExecution& faulty) {
    WhyLink link = faulty.link;
    link.test = text("With the fix from here on, {}.", findings_.with_fix);
    add(std::move(link), LinkWeight::Essential);
  }

  void add_outcome() {
    if (!is_own_raft()) return add_ending();
    // The few handlers of program_failure.h take the place of the faulty line.
    for (const WhyLink& one : untested_.links) add(one, LinkWeight::Essential);
  }

  void add_ending() {
    const std::size_t harm_step = std::max(findings_.harm_step, faulty_step());
    // An acknowledgment turns out to be wrong only through a later crash.
    const bool is_complete =
        std::ranges::none_of(findings_.faults.triggers,
                             [&](const TestedTrigger& one) { return one.what.step() > harm_step; });
    std::string noticed_later;
    for (const FoundViolation& one : findings_.violations) {
      if (has_client_noticed(findings_) && is_complete && one.step > harm_step) {
        noticed_later +=
            text(" This violates {}.", narration::invariant_text_and_name(one.what.invariant));
      } else {
        const bool is_last = &one == &findings_.violations.back();
        add(violation_link(timeline_, one),
            is_last ? LinkWeight::Essential : LinkWeight::Violation);
      }
    }
    if (!findings_.harm || (ends_in_panic(findings_) && !has_client_noticed(findings_))) return;
    const ClientDifference& harm = *findings_.harm;
    WhyLink link{.role = LinkRole::Harm,
                 .step = harm_step,
                 .sentence = as_sentence(harm.here) + noticed_later,
                 .label = "harm",
                 .panel = harm.client == 0 ? "cluster" : "clients",
                 .test = text("With the fix, {}.", harm.there)};
    link.about.client = harm.client;
    if (harm.member != 0) link.about.members = {harm.member};
    add(std::move(link), LinkWeight::Essential);
  }

  bool interrupts_compaction(std::size_t step) const {
    const sim::Action action = timeline_.action_before(step);
    const auto* crash = get_if<sim::Crash>(&action);
    if (crash == nullptr || is_own_raft()) return false;
    const sim::World before = timeline_.world_at(step - 1);
    const server::Member& member = before.member(crash->member);
    return member.up() && !member.running().compact.jobs.empty();
  }

  // The mechanics may already have a sentence for it, which says what it did to the topic.
  WhyLink link_of(const TestedTrigger& trigger, LinkRole role) const {
    const Intervention& what = trigger.what;
    const auto known =
        std::ranges::find_if(untested_.links.begin(), untested_.links.end() - 1,
                             [&](const WhyLink& one) { return what.has_step(one.step); });
    WhyLink link = known != untested_.links.end() - 1
                       ? *known
                       : link_of_step(timeline_, what.steps.back(), role);
    if (!what.is_fault && known == untested_.links.end() - 1 && link.about.client != 0) {
      link.sentence = text("c{} runs {}.", link.about.client, what.name);
    }
    if (std::string links = degraded_links_sentence(timeline_, what);
        !links.empty() && known == untested_.links.end() - 1)
      link.sentence = std::move(links);
    if (!what.is_fault && what.steps.size() == 1)
      link.label = command_label(what.name.substr(1, what.name.size() - 2));
    if (interrupts_compaction(link.step)) link.sentence += " Its compaction is unfinished.";
    link.role = role;
    link.test = trigger.test;
    return link;
  }

  // One link for several triggers, at the last of them.
  WhyLink merged_link(std::span<const TestedTrigger> some, LinkRole role) const {
    WhyLink link = link_of(some.back(), role);
    if (some.size() == 1) return link;
    std::vector<std::string> names;
    for (const TestedTrigger& one : some.first(some.size() - 1)) {
      names.push_back(one.what.is_fault ? name_with_step(one.what) : one.what.name);
    }
    link.sentence +=
        text(" Also needed before it: {}.",
             some.back().what.is_fault ? narration::format_list(names) : short_list(names));
    return link;
  }

  // The earliest share a link if there are too many.
  void add_tested(std::span<const TestedTrigger> all, std::size_t room, LinkRole role,
                  LinkWeight weight) {
    if (all.empty()) return;
    const std::size_t shared = all.size() - std::min(all.size(), room) + 1;
    add(merged_link(all.first(shared), role), weight);
    for (const TestedTrigger& one : all.subspan(shared)) add(link_of(one, role), weight);
  }

  std::size_t free_links() const {
    return kMaxChainLinks - std::min(kMaxChainLinks - 1, links_.size());
  }

  void add_triggers() {
    // A tested command should keep one link.
    const std::size_t spared = findings_.commands.triggers.empty() || free_links() == 1 ? 0 : 1;
    // In a student's Raft, the steps of its own handlers take the place of the faulty line, and need the room.
    const std::size_t limit = is_own_raft() ? kMaxTriggerLinks / 2 : kMaxTriggerLinks;
    add_tested(findings_.faults.triggers, std::min(limit, free_links() - spared), LinkRole::Trigger,
               LinkWeight::Essential);
  }

  // If the faulty line ran for a lease's expiry, that timer is the trigger, and the commands only prepared it.
  bool add_expiry_as_trigger() {
    constexpr std::size_t kMaxStepsBetween = 4;
    if (!findings_.faulty || findings_.faulty->link.about.members.empty()) return false;
    const auto revocations_at = [&](std::size_t position) {
      const sim::World world = timeline_.world_at(position);
      const auto* memory = sim::find_running(world, findings_.faulty->link.about.members.front());
      return memory == nullptr ? 0 : memory->lease_lane.workers;
    };
    for (std::size_t step = faulty_step() - 1; step > 0 && faulty_step() - step <= kMaxStepsBetween;
         --step) {
      if (revocations_at(step) <= revocations_at(step - 1)) continue;
      WhyLink link = link_of_step(timeline_, step, LinkRole::Trigger);
      link.sentence = "A lease expires, so " + link.sentence;
      add(std::move(link), LinkWeight::Essential);
      return true;
    }
    return false;
  }

  void add_commands() {
    std::vector<TestedTrigger> all = findings_.commands.triggers;
    if (all.empty()) return;
    if (findings_.faults.triggers.empty() && !add_expiry_as_trigger()) {
      // The commands after the faulty line only reveal its damage.
      const auto later = std::ranges::find_if(
          all, [&](const TestedTrigger& one) { return one.what.step() > faulty_step(); });
      const auto trigger = (later == all.begin() ? all.end() : later) - 1;
      add(link_of(*trigger, LinkRole::Trigger), LinkWeight::Essential);
      all.erase(trigger);
    }
    add_setup(all);
  }

  // A chain starts with what prepared the faulty line, even if it has no room for the commands that follow that line.
  void add_setup(std::span<const TestedTrigger> all) {
    const auto earlier = static_cast<std::size_t>(std::ranges::count_if(
        all, [&](const TestedTrigger& one) { return one.what.step() < faulty_step(); }));
    if (free_links() > 1 || earlier == 0 || earlier == all.size()) {
      return add_tested(all, std::min(kMaxSetupLinks, free_links()), LinkRole::Setup,
                        LinkWeight::Setup);
    }
    std::vector<Intervention> later;
    for (const TestedTrigger& one : all.subspan(earlier)) later.push_back(one.what);
    WhyLink link = merged_link(all.first(earlier), LinkRole::Setup);
    link.sentence += text(" Needed later: {}.", listed(later));
    add(std::move(link), LinkWeight::Setup);
  }

  bool was_tested(std::size_t step) const {
    const auto has_it = [&](const Intervention& one) { return one.has_step(step); };
    const auto has_trigger = [&](const TriggerFindings& some) {
      return std::ranges::any_of(some.triggers, has_it, &TestedTrigger::what);
    };
    return has_trigger(findings_.faults) || has_trigger(findings_.commands) ||
           std::ranges::any_of(findings_.faults.non_causes, has_it);
  }

  // Routine replication says nothing about a bug outside Raft.
  bool is_useful_background(const WhyLink& link) const {
    const bool is_past_harm = has_client_noticed(findings_) && link.step > findings_.harm_step;
    const bool is_routine = link.panel == "raft-logs" && findings_.faulty->link.panel != link.panel;
    return !findings_.effect && link.step >= faulty_step() && !is_past_harm && !is_routine;
  }

  void add_untested_links() {
    // For a violation with a faulty line, they only lead to the step at which it was noticed.
    const bool is_background = findings_.faulty.has_value();
    for (const WhyLink& one : std::span(untested_.links).first(untested_.links.size() - 1)) {
      if (was_tested(one.step) || has_link_at(one.step)) continue;
      if (is_background && !is_useful_background(one)) continue;
      const LinkWeight weight =
          is_of_crashed_member(one) ? LinkWeight::OfCrashed : LinkWeight::Mechanics;
      add(one, is_background ? LinkWeight::Background : weight);
    }
  }

  // A crash does its damage through what the member finds when it starts again. Returns the step of that restart, if
  // this step is a crash and the restart comes before the violation.
  std::optional<std::size_t> restart_after(std::size_t step) const {
    const std::size_t end = findings_.violations.back().step;
    const sim::Action action = timeline_.action_before(step);
    for (const auto* crash = get_if<sim::Crash>(&action); crash != nullptr && step <= end; ++step) {
      const sim::Action later = timeline_.action_before(step);
      const auto* restart = get_if<sim::Restart>(&later);
      if (restart != nullptr && restart->member == crash->member) return step;
    }
    return std::nullopt;
  }

  // A student's own code runs in a restart, so that gets a link.
  void add_restarts() {
    for (const TestedTrigger& trigger : findings_.faults.triggers) {
      const auto step = restart_after(trigger.what.step());
      // The program handles its start in the next step.
      if (step && !has_link_at(*step) && !has_link_at(*step + 1))
        add(link_of_step(timeline_, *step, LinkRole::Spread), LinkWeight::OfCrashed);
    }
  }

  // Any other restart is part of its crash's link.
  void mention_restarts(std::vector<WhyLink>& links) const {
    for (WhyLink& link : links) {
      const auto step = link.role == LinkRole::Trigger && link.step != 0 ? restart_after(link.step)
                                                                         : std::nullopt;
      if (!step || std::ranges::count(links, *step, &WhyLink::step) > 0) continue;
      link.sentence +=
          text(" At step {}, {}", *step, link_of_step(timeline_, *step, LinkRole::Spread).sentence);
    }
  }

  std::vector<WhyLink> trimmed() {
    while (links_.size() > kMaxChainLinks) {
      links_.erase(std::ranges::min_element(links_, {}, [](const WeightedLink& one) {
        return std::pair(one.weight, one.link.step);
      }));
    }
    std::ranges::stable_sort(links_, {}, [](const WeightedLink& one) {
      return std::tuple(one.link.step, one.link.role != LinkRole::Mistake, one.link.role);
    });
    std::vector<WhyLink> out;
    out.reserve(links_.size());
    for (WeightedLink& one : links_) out.push_back(std::move(one.link));
    return out;
  }

  sim::Timeline& timeline_;        // not state
  const WhyAnswer& untested_;      // not state
  const CauseFindings& findings_;  // not state
  std::vector<WeightedLink> links_;
};

// A folded link shows only its beginning, so the finding comes before a long label.
std::string violation_sentence(const Violation& what, const sim::World& world) {
  const std::string fact = violation_fact(what, world);
  if (what.invariant == kPanicInvariant) return fact;
  return text("{} This violates {}.", fact, narration::invariant_text_and_name(what.invariant));
}

// A question about a violation becomes one about its harm, or about the last violation on the way there.
void reword_question(WhyAnswer& answer, const CauseFindings& findings) {
  const bool has_cause = findings.faulty || !findings.faults.triggers.empty();
  if (!has_cause || first_mistake(answer.links) != nullptr) return;
  if (findings.harm && has_client_noticed(findings)) {
    answer.question.text = findings.harm->question;
  } else if (findings.violations.size() > 1 || findings.first_violation) {
    answer.question.text = violation_question(findings.violations.back().what);
  } else {
    return;
  }
  answer.question.about = text("step {}", answer.links.back().step);
}

// Commands, invariants and etcd's messages have IDs. A member that was replaced had its ID only at the start.
void use_plain_names(sim::Timeline& timeline, WhyAnswer& answer) {
  const sim::World first = timeline.world_at(0);
  const std::size_t end = answer.links.empty() ? 0 : answer.links.back().step;
  const sim::World last = end <= timeline.position() ? timeline.world() : timeline.world_at(end);
  const auto rename = [&](std::string& some) {
    some = narration::with_plain_names(narration::with_plain_names(std::move(some), last), first);
  };
  rename(answer.question.text);
  rename(answer.sentence);
  for (WhyLink& link : answer.links) {
    rename(link.sentence);
    rename(link.test);
  }
  for (WhyLink& link : answer.details) rename(link.sentence);
  for (NonCause& one : answer.non_causes) rename(one.name);
  for (std::string& note : answer.notes) rename(note);
  if (answer.first_difference) rename(answer.first_difference->sentence);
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
  for (const Intervention& one : findings.commands.non_causes) {
    const auto is_its = [&](const WhyLink& link) { return one.has_step(link.step); };
    if (std::ranges::none_of(answer.links, is_its)) cleared.push_back(one);
  }
  answer.notes.clear();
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
    if (!can_come_late(answer.question.outcome) ||
        one.without.clause == findings.comparison.control.clause)
      continue;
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
  if (findings.faulty && !findings.violations.empty() && !has_client_noticed(findings) &&
      !ends_in_panic(findings)) {
    answer.notes.emplace_back(
        "No client has noticed yet: each got the same results as in the run with the fix.");
  }
}

void add_comparison(WhyAnswer& answer, const CauseFindings& findings) {
  const auto shown = [](const result::ClientResult& got) {
    return to_text(got).insert(got.text.size(), delay_text(got));
  };
  const FaultComparison& comparison = findings.comparison;
  answer.result = shown(get<ResultOutcome>(answer.question.outcome).result);
  for (const ComparedFault& one : comparison.faults) {
    answer.faults.push_back({one.what.step(), one.what.name, one.what.line, one.role,
                             one.is_of_group ? "" : shown(one.without.result)});
  }
  if (comparison.without_all) answer.result_without_faults = shown(comparison.without_all->result);

  if (findings.faulty && !comparison.causes().empty())
    answer.verdicts.insert(answer.verdicts.begin(), verdict_on_causes(comparison));
  // A line's result can be wider than the question that its state suggested.
  const auto& outcome = get<ResultOutcome>(answer.question.outcome);
  if (outcome.result.kind == result::ClientResult::Kind::LeaseLost &&
      holds_alternative<LockTopic>(answer.question.topic))
    answer.question.text = text("Why did {} lose its lease?", outcome.name);
}

}  // namespace

std::string violation_question(const Violation& what) {
  if (what.invariant != kPanicInvariant)
    return text("Why is {} violated?", narration::invariant_text(what.invariant));
  return text("Why did {} panic?", panic_in(what).member);
}

WhyLink violation_link(sim::Timeline& timeline, const FoundViolation& violation) {
  const Violation& what = violation.what;
  const bool is_panic = what.invariant == kPanicInvariant;
  const sim::World world = timeline.world_at(violation.step);
  WhyLink out{.role = is_panic ? LinkRole::Harm : LinkRole::Violation,
              .step = violation.step,
              .sentence = violation_sentence(what, world),
              .label = is_panic ? "panic" : "violation",
              .panel = timeline.config().program.empty() ? panel_for(what.invariant) : ""};
  out.about.members = invariants::members_of(what, world);
  complete_link(timeline, out);
  // A compaction can break a promise to watchers while there is none to show.
  if (out.panel == "watchers" && panel_for(out.file) == "revisions") out.panel = "revisions";
  // The last step of an idle cluster has nothing to do with it.
  if (violation.is_of_state) out.file.clear(), out.line = 0;
  return out;
}

WhyAnswer untested_chain(sim::Timeline& timeline, WhyQuestion question) {
  WhyAnswer out;
  question.found = untested_answer(timeline, question);
  out.question = std::move(question);
  out.sentence = out.question.found.sentence;
  choose_facts(timeline, out, {});
  std::vector<std::size_t> steps;
  steps.reserve(out.links.size());
  for (const WhyLink& link : out.links) steps.push_back(link.step);
  out.what_if = what_if_offers(timeline, steps);
  use_plain_names(timeline, out);
  return out;
}

std::vector<WhatIfOffer> what_if_offers(const sim::Timeline& timeline,
                                        const std::vector<std::size_t>& steps) {
  const auto is_fault_step = [&](std::size_t step) {
    return step != 0 && is_injected_fault(timeline.action_before(step));
  };
  if (std::ranges::none_of(steps, is_fault_step)) return {};
  const bool is_about_crash =
      holds_alternative<sim::Crash>(timeline.action_before(std::ranges::max(steps)));
  std::vector<WhatIfOffer> out;
  for (const Intervention& one : interventions_of(timeline, branch_length(timeline))) {
    const auto is_its = [&](std::size_t step) { return one.has_step(step); };
    if (is_about_crash && !is_its(std::ranges::max(steps))) continue;
    if (one.is_fault && std::ranges::any_of(steps, is_its)) out.push_back(offer_of(one, false));
  }
  return out;
}

WhyAnswer tested_chain(sim::Timeline& timeline, WhyAnswer answer, const CauseFindings& findings) {
  answer.sentence =
      tested_short_answer(answer, findings, timeline.world_at(answer.question.position));
  if (findings.violations.empty()) {
    choose_facts(timeline, answer, findings);
  } else {
    answer.links = ChainBuilder(timeline, answer, findings).build();
  }
  for (WhyLink& link : answer.links) link.time = timeline.world_at(link.step).now();
  reword_question(answer, findings);
  const auto* asked = get_if<ResultOutcome>(&answer.question.outcome);
  answer.what_if = offers_of(findings.faults.triggers,
                             end_of_question(answer.question) == branch_length(timeline));
  if (findings.faulty) {
    (findings.faulty->flaw.is_rule ? answer.rule : answer.bug) = findings.faulty->flaw.name();
    answer.first_difference = findings.faulty->difference;
  }
  add_notes_on_faults(answer, findings);
  add_notes_on_violations(answer, findings);
  if (findings.violations.empty()) answer.verdicts = further_verdicts(findings.comparison);
  if (asked != nullptr) add_comparison(answer, findings);
  use_plain_names(timeline, answer);
  return answer;
}

}  // namespace orrery::explain
