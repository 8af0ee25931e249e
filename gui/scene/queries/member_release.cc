#include "gui/scene/queries/member_release.h"

#include <algorithm>
#include <set>

#include "base/switches/bugs.h"
#include "base/text.h"
#include "compat/bug_switches.h"
#include "compat/release.h"
#include "gui/scene/base/canvas.h"
#include "narration/list_format.h"
#include "sim/invariants/member_invariants.h"

namespace orrery::scene {
namespace {

server::Release planned_release(const server::ClusterPlan& plan) {
  return {.line = plan.version, .patch = plan.patch};
}

// Of the members that have not been removed.
std::vector<const server::ClusterPlan*> current_plans(const sim::World& world) {
  std::vector<const server::ClusterPlan*> out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!invariants::was_removed(world.member(no))) out.push_back(&world.member(no).plan());
  }
  return out;
}

// "bugs on", "bugs off", or how many are on if the members have only some of their releases' bugs.
std::string bugs_state(const std::vector<const server::ClusterPlan*>& plans) {
  server::BugSet on;
  bool has_all = true;
  for (const server::ClusterPlan* plan : plans) {
    on.add(plan->bugs);
    const std::vector<server::Bug> known = server::known_bugs_of(planned_release(*plan)).list();
    has_all = has_all && plan->patch &&
              std::ranges::all_of(known, [&](server::Bug bug) { return plan->bugs.has(bug); });
  }
  if (on.empty()) return "bugs off";
  return has_all ? "bugs on" : counted(on.list().size(), "bug") + " on";
}

}  // namespace

// Orrery has no model of 3.2 and 3.3. The preset mixed-3.2-3.3 runs 3.4 with the bugs of each, and is the only way to
// start members with different bugs.
std::string release_of(const sim::World& world, std::uint32_t no) {
  const server::Version version = world.member(no).plan().version;
  const auto& bugs = world.config().bugs;
  const bool is_preset = std::ranges::adjacent_find(bugs, std::not_equal_to()) != bugs.end();
  if (is_preset && no <= bugs.size() && version == server::Version::V3_4) {
    if (bugs[no - 1].has(server::Bug::ApplyChecksLeasePerm)) return "v3.3";
    if (bugs[no - 1].has(server::Bug::LeaseRevokeWithoutRootToken)) return "v3.2";
  }
  return std::string(to_text(version));
}

std::vector<std::string> releases_in(const sim::World& world) {
  std::set<std::string> out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!invariants::was_removed(world.member(no))) out.insert(release_of(world, no));
  }
  return {out.begin(), out.end()};
}

bool is_default_etcd(const sim::World& world) {
  return std::ranges::all_of(current_plans(world), [](const server::ClusterPlan* plan) {
    return planned_release(*plan) == server::Release() && plan->bugs.empty();
  });
}

std::string release_title(const sim::World& world) {
  const std::vector<const server::ClusterPlan*> plans = current_plans(world);
  std::vector<std::string> names = releases_in(world);
  // Between two minor versions, the patch numbers are the lesser news.
  if (names.size() == 1 && plans.front()->patch) {
    std::set<std::optional<int>> patches;
    for (const server::ClusterPlan* plan : plans) patches.insert(plan->patch);
    names.clear();
    for (const std::optional<int> patch : patches)
      names.push_back(server::word_of({.line = plans.front()->version, .patch = patch}));
  }
  const std::string title = "etcd " + narration::format_list(names);
  return is_default_etcd(world) ? title : text("{}, {}", title, bugs_state(plans));
}

}  // namespace orrery::scene
