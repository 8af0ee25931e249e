#include "gui/session/panel_menu.h"

#include <algorithm>

#include "gui/scene/views/view_registry.h"
#include "sim/external_node/go_raft.h"

namespace orrery::gui {
namespace {

std::vector<PanelGroup> etcd_panel_groups() {
  return {{"Cluster and Raft", {"cluster", "messages", "raft-logs", "metrics", "server-log"}},
          {"Requests",
           {"scenario", "events", "request-trace", "clients", "transaction", "leases", "auth"}},
          {"Watches", {"watchers", "interval-tree", "frames", "old-watch"}},
          {"Storage", {"revisions", "storage", "disk", "pages"}},
          {"Code",
           {"source", "stack", "step-functions", "variables", "goroutines", "safety-rules",
            "counterexample"}},
          {"Debugging",
           {"next-steps", "breakpoints", "pinned", "inspector", "checks", "evidence", "compare"}}};
}

std::vector<PanelGroup> program_panel_groups() {
  return {{"Cluster and Raft", {"cluster", "messages", "raft-logs", "server-log"}},
          {"Requests", {"scenario", "events", "request-trace", "clients"}},
          {"Your program",
           {"source", "step-functions", "variables", "event", "goroutines", "storage", "programs"}},
          {"Debugging", {"next-steps", "breakpoints", "pinned", "inspector", "checks", "compare"}}};
}

bool lists(const std::vector<PanelGroup>& groups, std::string_view panel) {
  return std::ranges::any_of(
      groups, [&](const PanelGroup& one) { return std::ranges::count(one.panels, panel) > 0; });
}

}  // namespace

std::vector<PanelGroup> panel_groups(const sim::World& world, const HasPanel& has_panel) {
  const std::string& program = world.config().program;
  std::vector<PanelGroup> out = program.empty() ? etcd_panel_groups() : program_panel_groups();
  // A view that has no place yet goes last.
  for (const scene::PictureRow& row : scene::picture_rows()) {
    if (!lists(etcd_panel_groups(), row.name) && !lists(program_panel_groups(), row.name))
      out.back().panels.emplace_back(row.name);
  }
  for (PanelGroup& group : out) {
    std::erase_if(group.panels, [&](std::string_view panel) {
      return !has_panel(panel) ||
             (panel == "goroutines" && !program.empty() && !external_node::is_go_raft(program));
    });
  }
  std::erase_if(out, [](const PanelGroup& group) { return group.panels.empty(); });
  return out;
}

}  // namespace orrery::gui
