#include "gui/scene/cluster/fault_lines.h"

#include <algorithm>
#include <map>

#include "base/text.h"
#include "gui/scene/actions/message_label.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/queries/member_status.h"
#include "gui/scene/queries/step_index.h"
#include "narration/fault_summary.h"
#include "script/faults/fault_actions.h"
#include "sim/fault_repairs.h"
#include "sim/heartbeats.h"
#include "sim/invariants/member_invariants.h"
#include "sim/invariants/member_status.h"

namespace orrery::scene {
namespace {

void add_network_faults(const sim::World& world, std::vector<FaultLine>& out) {
  std::vector<std::string> partitioned;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (is_partitioned(world, no)) partitioned.push_back(text("n{}", no));
  }
  if (partitioned.size() == 1) {
    out.push_back({partitioned[0] + " is partitioned", "Heal", "heal " + partitioned[0]});
  } else if (!partitioned.empty()) {
    out.push_back({"Partitioned: " + joined(partitioned, ", "), "Heal", "heal"});
  }
  const auto explains = [&](const server::Address& end) {
    return end.kind == server::Address::Kind::Member && is_partitioned(world, end.no);
  };
  for (const auto& [link, is_cut] : world.network().cuts()) {
    const auto& [from, to] = link;
    const bool both_ways = world.network().is_cut(to, from);
    if (explains(from) || explains(to) || (both_ways && to < from)) continue;
    const std::string a = server::to_text(from);
    const std::string b = server::to_text(to);
    out.push_back({text("{} {} {} is cut", a, both_ways ? "\u2194" : "\u2192", b), "Heal",
                   text("heal {}{}{}", a, both_ways ? "<->" : "->", b)});
  }
}

void add_member_faults(const Scene& scene, std::vector<FaultLine>& out) {
  const sim::World& world = scene.now;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    if (!divergence_of(world, no).empty()) out.push_back({text("n{} has diverged", no), "", ""});
    if (member.up() || invariants::was_removed(member)) continue;
    const bool panicked = invariants::visible_status(member) == server::Status::Panicked;
    FaultLine line{text("n{} {}", no, panicked ? role_label(member) : "is down"), "Restart",
                   text("restart n{}", no)};
    const auto step =
        scene.steps == nullptr ? std::nullopt : scene.steps->crashed_at(no, world.steps());
    if (step && member.status() == server::Status::Down && !sim::is_wiped(member)) {
      line.description = text("n{} crashed at step {}", no, with_commas(*step));
      line.brief = text("n{} crashed", no);
      line.is_always_brief = true;  // the step is an earlier event
    }
    out.push_back(std::move(line));
  }
}

void add_scheduling_faults(const sim::World& world, std::vector<FaultLine>& out) {
  for (const auto& [no, clock] : world.clocks()) {
    if (clock.pace() == 100) continue;
    out.push_back({clock.pace() == 0 ? text("n{}'s clock is stopped", no)
                                     : text("n{}'s clock runs at {} %", no, clock.pace()),
                   "Reset", text("clock n{} 100", no)});
  }
  for (const auto& [subject, is_held] : world.held()) {
    if (subject.kind != sim::Subject::Kind::Lane) continue;
    const std::string lane = server::to_text(subject.lane);
    out.push_back({text("n{}'s {} lane is paused", subject.owner, lane), "Release",
                   text("release n{} {}", subject.owner, lane),
                   text("{} paused on n{}", lane, subject.owner)});
  }
}

// One line for each direction of a link, with the first message that waits there, other than a heartbeat.
void add_held_links(const sim::World& world, std::vector<FaultLine>& out) {
  std::map<std::pair<server::Address, server::Address>, std::string> links;
  for (const auto& [subject, is_held] : world.held()) {
    if (subject.kind != sim::Subject::Kind::Message) continue;
    std::string& waiting = links[{subject.channel.from, subject.channel.to}];
    const sim::ChannelState* channel = world.network().channels().find(subject.channel);
    for (std::size_t i = 0; channel != nullptr && i < channel->queue.size() && waiting.empty();
         ++i) {
      const server::Payload& payload = channel->queue[i].payload;
      if (!sim::is_heartbeat(payload)) waiting = ": " + carried_by(world, payload).text;
    }
  }
  for (const auto& [link, waiting] : links) {
    const std::string from = server::to_text(link.first);
    const std::string to = server::to_text(link.second);
    const std::string brief = text("{} \u2192 {} is held", from, to);
    out.push_back({brief + waiting, "Release", text("release {}->{}", from, to), brief});
  }
}

}  // namespace

std::vector<FaultLine> fault_lines(const Scene& scene) {
  std::vector<FaultLine> out;
  add_member_faults(scene, out);
  add_network_faults(scene.now, out);
  for (const sim::Action& fault : sim::lasting_faults(scene.now)) {
    if (std::ranges::count(scene.hidden_faults.lasting, fault) > 0) continue;
    out.push_back(
        {narration::describe_fault(fault), "End", script::fault_command_of(sim::repair_of(fault))});
  }
  add_scheduling_faults(scene.now, out);
  add_held_links(scene.now, out);
  return out;
}

}  // namespace orrery::scene
