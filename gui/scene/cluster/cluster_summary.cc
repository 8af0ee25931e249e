#include "gui/scene/cluster/cluster_summary.h"

#include <algorithm>

#include "base/strings/plural.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/cluster/cluster_model.h"
#include "narration/list_format.h"

namespace orrery::scene {
namespace {

using Role = ShownMember::Role;

std::string describe_leadership(const std::vector<ShownMember>& members,
                                const ShownMember* leader) {
  if (leader != nullptr) return text("n{} is the leader of term {}.", leader->no, leader->term);
  const auto asks = std::ranges::find(members, Role::Candidate, &ShownMember::role);
  if (asks == members.end()) return "There is no leader.";
  return text("There is no leader; n{} is a candidate.", asks->no);
}

std::string describe_down_members(const std::vector<ShownMember>& members) {
  std::vector<std::string> down;
  for (const ShownMember& one : members) {
    if (one.role == Role::Down) down.push_back(text("n{}", one.no));
  }
  if (down.empty()) return {};
  return text("{} {} down.", narration::format_list(down), plural(down.size(), "is", "are"));
}

bool has_on_disk(const ShownMember& member, const LogCell& entry) {
  return std::ranges::any_of(member.log.cells, [&](const LogCell& cell) {
    return cell.on_disk && cell.index == entry.index && cell.term == entry.term;
  });
}

std::string describe_newest_entry(const std::vector<ShownMember>& members,
                                  const ShownMember& leader) {
  if (leader.log.cells.empty()) return {};
  const LogCell& last = leader.log.cells.back();
  if (last.index <= leader.log.committed) {
    return text("Entries up to {} are committed.", last.index);
  }
  const auto disks = std::ranges::count_if(
      members, [&](const ShownMember& one) { return has_on_disk(one, last); });
  return text("Entry {} is on {} of {} disks.", last.index, disks, members.size());
}

std::string describe_waiting(const sim::World& world) {
  for (const auto& [no, client] : world.clients()) {
    if (!client->open_calls().empty()) return text("c{} waits for an answer.", no);
  }
  return {};
}

}  // namespace

std::string describe_current_state(const sim::World& world) {
  const std::vector<ShownMember> members = shown_members(world);
  const ShownMember* leader = shown_leader(world, members);
  std::vector<std::string> out{describe_leadership(members, leader),
                               describe_down_members(members)};
  if (leader != nullptr) out.push_back(describe_newest_entry(members, *leader));
  out.push_back(describe_waiting(world));
  std::erase(out, "");
  return joined(out, " ");
}

}  // namespace orrery::scene
