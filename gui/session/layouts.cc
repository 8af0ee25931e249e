#include "gui/session/layouts.h"

#include <algorithm>
#include <array>
#include <utility>

namespace orrery::gui {
namespace {

using NodeKind = LayoutNode::Kind;

// Shares are roughly pixels in a window that is 1,440 wide.
constexpr int kLayoutWidth = 1'400;
constexpr int kGuideShare = 470;  // a quarter of the window
constexpr int kLargeViewShare = 1'150;

LayoutNode tabs(int share, std::vector<std::string> panels) {
  return {.kind = NodeKind::Stack, .share = share, .panels = std::move(panels)};
}

LayoutNode across(int share, std::vector<LayoutNode> parts) {
  return {.kind = NodeKind::Row, .share = share, .parts = std::move(parts)};
}

LayoutNode down(int share, std::vector<LayoutNode> parts) {
  return {.kind = NodeKind::Column, .share = share, .parts = std::move(parts)};
}

LayoutNode debugger_tree() {
  return across(kLayoutWidth,
                {down(262, {tabs(400, {"cluster"}), tabs(118, {"breakpoints"}),
                            tabs(118, {"pinned"}), tabs(230, {"next-steps"})}),
                 down(1164, {across(1, {tabs(1, {"raft-logs"}), tabs(1, {"revisions"})}),
                             across(1, {tabs(1, {"watchers"}), tabs(1, {"interval-tree"})})})});
}

LayoutNode large_view_tree() {
  const LayoutNode lists =
      across(110, {tabs(1, {"breakpoints"}), tabs(1, {"pinned"}), tabs(2, {"next-steps"})});
  return across(
      kLayoutWidth,
      {down(kLargeViewShare, {tabs(400, {kPreviewedViews.begin(), kPreviewedViews.end()}), lists}),
       tabs(kLayoutWidth - kLargeViewShare, {std::string(kPreviewsPanel)})});
}

bool has_previews(const LayoutSpec& layout, const LayoutNeeds& needs) {
  return layout.name == "debugger" && needs.has_one_large_view && !needs.has_program;
}

LayoutNode requests_tree() {
  return across(
      kLayoutWidth,
      {down(580, {tabs(290, {"events"}), tabs(380, {"request-trace"})}),
       down(836, {tabs(320, {"auth"}), tabs(180, {"transaction"}), tabs(160, {"leases"})})});
}

LayoutNode source_tree() {
  return down(
      kLayoutWidth,
      {across(460, {tabs(300, {"stack", "step-functions", "safety-rules"}), tabs(810, {"source"}),
                    down(300, {tabs(380, {"variables", "breakpoints"}), tabs(295, {"cluster"})})}),
       tabs(120, {"goroutines"})});
}

LayoutNode program_source_tree(bool has_goroutines) {
  const LayoutNode below =
      has_goroutines ? tabs(170, {"goroutines", "server-log"}) : tabs(140, {"server-log"});
  return across(kLayoutWidth, {down(250, {tabs(250, {"cluster"}), tabs(200, {"step-functions"}),
                                          tabs(105, {"breakpoints"}), tabs(105, {"pinned"})}),
                               down(700, {tabs(520, {"source"}), below}),
                               down(460, {tabs(440, {"variables"}), tabs(220, {"event"})})});
}

// An external program has no revisions, watchers, leases or files, and its own panels take their place.
LayoutNode program_tree(const LayoutSpec& layout, bool has_goroutines) {
  if (layout.name == "source") return program_source_tree(has_goroutines);
  if (layout.name == "storage") {
    return across(kLayoutWidth, {tabs(780, {"storage"}),
                                 down(630, {tabs(2, {"variables"}), tabs(1, {"event"})})});
  }
  if (layout.name == "requests") {
    return across(kLayoutWidth,
                  {tabs(780, {"events"}), down(630, {tabs(2, {"clients"}), tabs(1, {"event"})})});
  }
  if (layout.name != "debugger") return layout.root;
  return across(kLayoutWidth,
                {layout.root.parts.front(),
                 down(640, {tabs(1, {"raft-logs"}), tabs(1, {"messages", "server-log"})}),
                 down(524, {tabs(2, {"variables"}), tabs(1, {"event"})})});
}

std::vector<LayoutSpec> make_layouts() {
  using enum scene::StepGranularity;
  const LayoutNode overview =
      across(kLayoutWidth, {tabs(640, {"cluster"}), tabs(430, {"messages"})});
  const LayoutNode storage = across(
      kLayoutWidth, {tabs(860, {"storage"}), down(550, {tabs(1, {"disk"}), tabs(1, {"pages"})})});
  return {
      {"overview", "Overview", overview, "messages", Change, 1000},
      {"debugger", "Debugger", debugger_tree(), "revisions", Change, kWidthForFourViews},
      {"requests", "Requests", requests_tree(), "auth", Change, 1600},
      {"storage", "Storage", storage, "disk", Storage, 1600},
      {"source", "Source", source_tree(), "variables", Engineer},
      {"lecture", "Lecture", tabs(kLayoutWidth, {"cluster"}), "cluster", Change, 0, 150, false}};
}

// What a front end shows for a panel that it lacks, or for a name that only a lab's `focus` has.
struct NearestPanel {
  std::string_view name;
  std::string_view nearest;  // may be lacking too
};

constexpr std::array kNearestPanels{NearestPanel{"", "cluster"},
                                    NearestPanel{"stage", "cluster"},
                                    NearestPanel{"key-index", "revisions"},
                                    NearestPanel{"clients", "events"},
                                    NearestPanel{"evidence", "members"},
                                    NearestPanel{"members", "metrics"}};

bool is_empty_node(const LayoutNode& node) {
  return node.panels.empty() && node.parts.empty();
}

void drop_missing(LayoutNode& node, const HasPanel& has_panel) {
  std::erase_if(node.panels, [&](const std::string& panel) { return !has_panel(panel); });
  for (LayoutNode& part : node.parts) drop_missing(part, has_panel);
  std::erase_if(node.parts, is_empty_node);
  if (node.parts.size() > 1 || node.kind == NodeKind::Stack) return;
  LayoutNode only = node.parts.empty() ? LayoutNode{} : std::move(node.parts.front());
  only.share = node.share;
  node = std::move(only);
}

LayoutNode* stack_with(LayoutNode& node, std::string_view panel) {
  if (std::ranges::find(node.panels, panel) != node.panels.end()) return &node;
  for (LayoutNode& part : node.parts) {
    if (LayoutNode* found = stack_with(part, panel)) return found;
  }
  return nullptr;
}

void put_in_front(LayoutNode& root, const std::string& panel, std::string_view host) {
  LayoutNode* stack = stack_with(root, panel);
  if (stack == nullptr) {
    stack = stack_with(root, host);
    // A side column is too narrow for a view that the reader is asked to study.
    if (stack != &root && root.kind == NodeKind::Row && stack == &root.parts.back()) {
      stack->share *= 2;
    }
  }
  std::erase(stack->panels, panel);
  stack->panels.insert(stack->panels.begin(), panel);
}

}  // namespace

std::span<const LayoutSpec> layouts() {
  static const std::vector<LayoutSpec> all = make_layouts();
  return all;
}

std::string_view host_of(const LayoutSpec& layout, bool has_program) {
  if (!has_program || layout.name == "overview" || layout.name == "lecture") return layout.host;
  return layout.name == "requests" ? "clients" : "variables";
}

ScenarioColumn scenario_column(const LayoutSpec& layout, const LayoutNeeds& needs) {
  if (has_previews(layout, needs)) return {.least_window = 890, .share = 0.32};
  return {.least_window = layout.width_with_scenario, .share = 0.235};
}

LayoutNode arrange_answer(const LayoutSpec& layout, std::string_view panel) {
  if (layout.name != "debugger")
    return across(kLayoutWidth, {tabs(980, {std::string(panel)}), tabs(420, {"cluster"})});
  LayoutNode large = tabs(kLargeViewShare, {std::string(panel)});
  large.panels.insert(large.panels.end(), kPreviewedViews.begin(), kPreviewedViews.end());
  return across(kLayoutWidth, {std::move(large), large_view_tree().parts.back()});
}

LayoutNode arrange(const LayoutSpec& layout, const HasPanel& has_panel, const LayoutNeeds& needs) {
  LayoutNode root = needs.has_program ? program_tree(layout, needs.has_goroutines) : layout.root;
  if (has_previews(layout, needs)) root = large_view_tree();
  if (!needs.focus.empty() && has_panel(needs.focus)) {
    // A lecture has only the cluster, which the audience must not lose.
    if (layout.name == "lecture" && needs.focus != "cluster")
      root = across(root.share, {tabs(1, {"cluster"}), tabs(1, {std::string(needs.focus)})});
    put_in_front(root, needs.focus, host_of(layout, needs.has_program));
  }
  if (needs.has_guide) {
    root = across(1, {std::move(root), tabs(kGuideShare, {std::string(kGuidePanel)})});
  }
  drop_missing(root, has_panel);
  return root;
}

std::optional<LayoutChoice> find_layout(std::string_view name) {
  const auto found = std::ranges::find(layouts(), name, &LayoutSpec::name);
  if (found == layouts().end()) return std::nullopt;
  return LayoutChoice{&*found, {}};
}

std::string_view find_panel(std::string_view name, const HasPanel& has_panel) {
  if (has_panel(name)) return name;
  const auto row = std::ranges::find(kNearestPanels, name, &NearestPanel::name);
  return row == kNearestPanels.end() ? std::string_view() : find_panel(row->nearest, has_panel);
}

}  // namespace orrery::gui
