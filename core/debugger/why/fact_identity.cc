#include "why/fact_identity.h"

#include <algorithm>
#include <map>
#include <span>

#include "narration/step_context.h"
#include "replay/scenario_replays.h"
#include "sim/replay.h"

namespace orrery::explain {
namespace {

// `facts` are those of the line that begins after the position `begin`, in the order of their steps.
void count_occurrences(sim::Timeline& timeline, std::size_t begin,
                       std::span<WhyLink* const> facts) {
  std::map<std::pair<std::string_view, std::string>, std::uint32_t> counts;
  sim::World world = timeline.world_at(begin);
  std::uint32_t occurrence = 1;
  std::size_t position = begin;
  for (WhyLink* link : facts) {
    while (position < link->step) {
      const sim::World before = world;
      sim::walk_on(timeline, position++, world);
      const sim::Action action = timeline.action_before(position);
      narration::FactId id =
          narration::fact_of_step(narration::StepScene(before, action, world), position).id;
      occurrence = ++counts[{id.kind, std::move(id.subject)}];
    }
    link->fact.id.occurrence = occurrence;
  }
}

}  // namespace

void identify_facts(sim::Timeline timeline, const ScenarioReplays* scenario, WhyAnswer& answer) {
  const auto lines = scenario == nullptr ? std::span<const ReplayedLine>() : scenario->lines();
  std::map<std::size_t, std::vector<WhyLink*>> by_line;
  for (std::vector<WhyLink>* some : {&answer.links, &answer.details}) {
    for (WhyLink& link : *some) {
      if (link.fact.id.kind.empty()) continue;
      const auto line = std::ranges::find_if(
          lines, [&](const ReplayedLine& one) { return one.steps.has(link.step); });
      if (line != lines.end()) link.fact.id.line = line->row.label;
      by_line[line == lines.end() ? 0 : line->steps.begin].push_back(&link);
    }
  }
  for (auto& [begin, facts] : by_line) {
    std::ranges::sort(facts, {}, &WhyLink::step);
    count_occurrences(timeline, begin, facts);
  }
}

}  // namespace orrery::explain
