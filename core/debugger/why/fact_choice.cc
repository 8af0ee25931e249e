#include "why/fact_choice.h"

#include <algorithm>
#include <map>
#include <ranges>

#include "base/text.h"
#include "narration/list_format.h"
#include "replay/scenario_replays.h"
#include "sim/world_lookups.h"
#include "why/question/fact_kinds.h"
#include "why/step_link.h"

namespace orrery::explain {
namespace {

// More would leave no room for what they did.
constexpr std::size_t kMaxFaultFacts = 4;

// The facts with the lowest rank move to the details first.
int rank_of_fact(const WhyLink& link) {
  if (link.weight == FactWeight::Detail) return 0;
  if (link.role == LinkRole::FaultyLine || link.role == LinkRole::Mistake) return 8;
  if (link.is_tested() && link.role == LinkRole::Trigger) return 7;
  // Of a state, the opening has said all. The one that decided keeps its row, which leads to its view.
  const bool is_told =
      link.is_of_state && link.fact.until == Nanos(0) && link.role != LinkRole::Rule;
  if (link.weight == FactWeight::InOpening) return is_told ? 1 : 6;
  if (link.role == LinkRole::Trigger) return 5;
  if (link.weight == FactWeight::Deciding) return 4;
  // The request that the facts are about, and the end of a fault, say more than a step on the way.
  return link.group == FactGroup::Repair || link.group == FactGroup::Sent ? 3 : 2;
}

void change_kind(WhyLink& link, KindName kind) {
  link.fact.id.kind = kind.row().name;
  link.sentence = as_sentence(narration::fill_pattern(kind.row().text, link.fact));
  link.label = narration::fill_pattern(kind.row().label, link.fact);
}

// Beside a headline, the cluster shows who leads and which links remain cut. A row has to stand alone.
void widen_step_fact(sim::Timeline& timeline, WhyLink& link) {
  const std::string_view kind = link.fact.id.kind;
  if (kind == "mended-all") change_kind(link, "partition-over");
  if (kind != "crash-keeps-log" && kind != "process-pauses") return;
  if (sim::leader_number(timeline.world_at(link.step - 1)) != link.fact.at.no) return;
  change_kind(link,
              kind == "process-pauses" ? KindName("leader-paused") : KindName("leader-crashed"));
}

void widen_step_facts(sim::Timeline& timeline, std::vector<WhyLink>& facts) {
  for (WhyLink& link : facts) widen_step_fact(timeline, link);
  for (WhyLink& link : facts) {
    const auto says_so = [&](const WhyLink& one) {
      return one.step == link.step && one.fact.id.kind == "leader-crashed";
    };
    if (link.fact.id.kind == "leader-stopped" && std::ranges::any_of(facts, says_so))
      link.weight = FactWeight::Detail;
  }
}

// A restore replaces every disk, and its last step names only one.
void name_replaced_disks(const sim::Timeline& timeline, const Intervention& fault, WhyLink& link) {
  std::vector<std::string> members;
  for (const std::size_t step : fault.steps) {
    const sim::Action action = timeline.action_before(step);
    if (const auto* install = get_if<sim::Install>(&action))
      members.push_back(text("n{}", install->member));
  }
  if (members.size() < 2) return;
  link.fact.operands = {{"members", narration::format_list(members)}};
  change_kind(link, "disks-replaced");
}

// Returns the fact of a fault or command that a replay has shown to be needed.
WhyLink& add_tested_fact(sim::Timeline& timeline, std::vector<WhyLink>& facts,
                         const TestedTrigger& trigger) {
  const auto is_its = [&](const WhyLink& one) {
    return trigger.what.has_step(one.step) && one.role <= LinkRole::Trigger;
  };
  auto found = std::ranges::find_if(facts | std::views::reverse, is_its);
  if (found == facts.rend()) {
    WhyLink link = link_of_step(timeline, trigger.what.steps.back(),
                                trigger.what.is_fault ? LinkRole::Trigger : LinkRole::Setup);
    facts.push_back(std::move(link));
    found = facts.rbegin();
  }
  // One line can degrade more links than those that the slice met.
  if (std::string links = degraded_links_sentence(timeline, trigger.what); !links.empty()) {
    found->fact.id.kind = "links";
    found->fact.operands = {{"links", links}};
    found->sentence = std::move(links);
  }
  name_replaced_disks(timeline, trigger.what, *found);
  found->test = trigger.test;
  found->weight = std::max(found->weight, FactWeight::Deciding);
  return *found;
}

// A fault lasts until the last step of its repair. Returns that step, or 0.
std::size_t repair_of(const sim::Timeline& timeline, const Intervention& fault) {
  std::size_t out = 0;
  for (std::size_t step = fault.step() + 1; step <= branch_length(timeline); ++step) {
    const bool is_repair = narration::is_act_of_people(timeline.action_before(step)) &&
                           fault.has_step(fault_ended_by(timeline, step));
    if (out != 0 && !is_repair) break;
    if (is_repair) out = step;
  }
  return out;
}

void add_needed_faults(sim::Timeline& timeline, std::vector<WhyLink>& facts,
                       const std::vector<TestedTrigger>& faults, std::size_t end) {
  std::size_t count = 0;
  for (const TestedTrigger& one : faults | std::views::reverse) {
    WhyLink& link = add_tested_fact(timeline, facts, one);
    const std::size_t repair = repair_of(timeline, one.what);
    link.group = FactGroup::Fault;
    if (++count > kMaxFaultFacts) link.weight = FactWeight::Detail;
    link.fact.until = timeline.world_at(repair != 0 ? repair : branch_length(timeline)).now();
    link.fact.is_ongoing = repair == 0;
    if (!one.what.line.text.empty()) link.fact.operands.emplace_back("command", one.what.line.text);
    // The slice may have the same line once more, for other links.
    const std::size_t kept = link.step;
    const server::Address place = link.fact.at;
    std::erase_if(facts, [&](const WhyLink& other) {
      return other.group == FactGroup::Fault && other.step != kept && one.what.has_step(other.step);
    });
    if (repair == 0 || repair >= end) continue;
    facts.push_back(link_of_step(timeline, repair, LinkRole::Spread));
    facts.back().group = FactGroup::Repair;
    // Which link a heal mends last is chance.
    if (facts.back().fact.id.kind == "mended-all") facts.back().fact.at = place;
  }
}

}  // namespace

void choose_facts(sim::Timeline& timeline, WhyAnswer& answer, const CauseFindings& findings) {
  std::vector<WhyLink> facts = answer.question.found.links;
  if (facts.empty()) return;
  WhyLink outcome = std::move(facts.back());
  facts.pop_back();
  std::erase_if(facts, [&](const WhyLink& one) {
    return one.role == LinkRole::Trigger &&
           std::ranges::any_of(findings.faults.non_causes, [&](const Intervention& cleared) {
             return cleared.has_step(one.step);
           });
  });
  add_needed_faults(timeline, facts, findings.faults.triggers, outcome.step);
  for (const TestedTrigger& one : findings.commands.triggers) {
    WhyLink& link = add_tested_fact(timeline, facts, one);
    if (findings.faults.triggers.empty() && &one == &findings.commands.triggers.back())
      link.role = LinkRole::Trigger;
  }
  if (findings.faulty) {
    WhyLink& link = facts.emplace_back(findings.faulty->link);
    link.test = text("With the fix from here on, {}.", findings.with_fix);
    link.group = FactGroup::FaultyLine;
  }
  widen_step_facts(timeline, facts);
  std::ranges::stable_sort(facts, {}, [](const WhyLink& one) {
    return std::pair(one.step, one.role > LinkRole::FaultyLine);
  });
  answer.details.clear();
  while (!facts.empty()) {
    const auto lightest = std::ranges::min_element(facts, {}, rank_of_fact);
    if (facts.size() < kMaxLinks && rank_of_fact(*lightest) > 0) break;
    answer.details.push_back(std::move(*lightest));
    facts.erase(lightest);
  }
  std::ranges::stable_sort(answer.details, {}, &WhyLink::step);
  // A fault that comes after the outcome can still decide the whole result.
  facts.insert(std::ranges::upper_bound(facts, outcome.step, {}, &WhyLink::step),
               std::move(outcome));
  answer.links = std::move(facts);
  for (WhyLink& link : answer.links) complete_link(timeline, link);
}

void identify_facts(WhyAnswer& answer, const ScenarioReplays* scenario) {
  std::vector<WhyLink*> all;
  for (std::vector<WhyLink>* some : {&answer.links, &answer.details}) {
    for (WhyLink& link : *some) all.push_back(&link);
  }
  std::ranges::stable_sort(all, {}, &WhyLink::step);
  std::map<std::tuple<std::string, std::string_view, std::string>, std::uint32_t> counts;
  const auto lines = scenario == nullptr ? std::span<const ReplayedLine>() : scenario->lines();
  for (WhyLink* link : all) {
    narration::FactId& id = link->fact.id;
    const auto line = std::ranges::find_if(
        lines, [&](const ReplayedLine& one) { return one.steps.has(link->step); });
    if (line != lines.end()) id.line = line->row.label;
    id.occurrence = ++counts[{id.line, id.kind, id.subject}];
  }
}

}  // namespace orrery::explain
