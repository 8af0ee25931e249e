// Makes one fact of a whole fault. A line can take many steps, and a headline words only one of them, beside a picture
// of the cluster that shows the rest.
#include <algorithm>
#include <set>

#include "base/text.h"
#include "narration/list_format.h"
#include "sim/branches.h"
#include "why/question/follow.h"

namespace orrery::explain {
namespace {

using LinkEnds = std::pair<server::Address, server::Address>;

// The actions of this type that the line of `step` has performed up to there.
template <class Act>
std::vector<Act> acts_of_line(const sim::Timeline& run, std::size_t step) {
  std::vector<Act> out;
  for (; step > 0; --step) {
    const sim::Action action = run.action_before(step);
    if (!is_fault_or_repair(action)) break;
    if (const auto* act = get_if<Act>(&action)) out.push_back(*act);
    if (sim::begins_line(run, step)) break;
  }
  return out;
}

// "the links from n3 to n1 and n2". The first of the two places is the end that all links share, if there is one.
std::pair<FactPlaces, narration::Operand> named_links(const sim::World& world,
                                                      const std::set<LinkEnds>& links) {
  const auto is_mutual = [&](const LinkEnds& one) {
    return links.contains({one.second, one.first});
  };
  for (const server::Address& center : {links.begin()->first, links.begin()->second}) {
    std::vector<std::string> to;
    std::vector<std::string> from;
    for (const auto& [one, other] : links) {
      if (one == center) to.push_back(server::to_text(other));
      if (other == center) from.push_back(server::to_text(one));
    }
    const std::string name = server::to_text(center);
    if (to.size() == links.size())
      return {center, {"links", text("the links from {} to {}", name, narration::format_list(to))}};
    if (from.size() == links.size()) {
      return {center,
              {"links", text("the links from {} to {}", narration::format_list(from), name)}};
    }
    if (2 * to.size() == links.size() && std::ranges::all_of(links, is_mutual)) {
      return {
          center,
          {"links", text("the links from {} to {} and back", name, narration::format_list(to))}};
    }
  }
  const bool are_all =
      links.size() == std::size_t{world.member_count()} * (world.member_count() - 1) &&
      std::ranges::all_of(links,
                          [](const LinkEnds& one) { return one.first.kind == one.second.kind; });
  return {links.begin()->first,
          {"links", are_all ? "the links between the members" : text("{} links", links.size())}};
}

SlicedFact* add_cut_links(Slice& slice, std::size_t step) {
  std::set<LinkEnds> links;
  for (const sim::Cut& one : acts_of_line<sim::Cut>(slice.run(), step))
    links.emplace(one.from, one.to);
  const LinkEnds first = *links.begin();
  if (links.size() == (links.contains({first.second, first.first}) ? 2U : 1U)) return nullptr;
  auto [places, name] = named_links(slice.world_at(step), links);
  return &slice.add("links-cut", step, places, {std::move(name), {"count", links.size()}});
}

SlicedFact* add_degraded_links(Slice& slice, std::size_t step, const sim::SetLink& last) {
  std::set<LinkEnds> links;
  for (const sim::SetLink& one : acts_of_line<sim::SetLink>(slice.run(), step)) {
    if (one.quality == last.quality) links.emplace(one.from, one.to);
  }
  // A client's connection loses no messages.
  const bool is_lossy = last.quality.loss != 0 && last.from.kind == last.to.kind;
  const bool is_slow = last.quality.latency != Nanos(0);
  if (links.size() < 2 || (!is_lossy && !is_slow)) return nullptr;
  auto [places, name] = named_links(slice.world_at(step), links);
  KindName kind = is_slow ? KindName("links-slow") : KindName("links-lossy");
  if (is_slow && is_lossy) kind = "links-slow-lossy";
  return &slice.add(
      kind, step, places,
      {std::move(name), {"latency", last.quality.latency}, {"loss", last.quality.loss}});
}

SlicedFact* add_replaced_disks(Slice& slice, std::size_t step) {
  std::vector<std::string> members;
  for (const sim::Install& one : acts_of_line<sim::Install>(slice.run(), step))
    members.push_back(text("n{}", one.member));
  if (members.size() < 2) return nullptr;
  std::ranges::sort(members);
  return &slice.add("disks-replaced", step,
                    {get<sim::Install>(slice.run().action_before(step)).member},
                    {{"members", narration::format_list(members)}});
}

SlicedFact* add_stop_of_member(Slice& slice, std::size_t step, const narration::Fact& own) {
  const bool is_crash = own.id.kind == "crash-keeps-log";
  const sim::World& before = slice.world_at(step - 1);
  const server::VolatileState* memory = sim::find_running(before, own.at.no);
  if (is_crash && memory != nullptr && !memory->compact.jobs.empty()) {
    return &slice.add("crashed-compacting", step, {own.at},
                      {{"revision", memory->store.compact_revision()}});
  }
  if (sim::leader_number(before) != own.at.no || before.member_count() == 1) return nullptr;
  return &slice.add(is_crash ? KindName("leader-crashed") : KindName("leader-paused"), step,
                    {own.at});
}

}  // namespace

SlicedFact* add_whole_fault(Slice& slice, const narration::Fact& own) {
  const std::size_t step = own.step;
  const sim::Action action = slice.run().action_before(step);
  const std::string_view kind = own.id.kind;
  if (kind == "mended-all") return &slice.add("partition-over", step, {own.at});
  if (kind == "crash-keeps-log" || kind == "process-pauses")
    return add_stop_of_member(slice, step, own);
  if (holds_alternative<sim::Cut>(action) && kind != "cut-off") return add_cut_links(slice, step);
  if (const auto* set = get_if<sim::SetLink>(&action)) return add_degraded_links(slice, step, *set);
  return holds_alternative<sim::Install>(action) ? add_replaced_disks(slice, step) : nullptr;
}

}  // namespace orrery::explain
