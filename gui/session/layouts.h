// Describes the layouts of the shell without a toolkit, for both the Qt application and the web app.
//
// The shell has a toolbar, a headline, a timeline and a console, which never move. A layout arranges the panels between
// them, as a tree of rows, columns and stacks of tabs.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "gui/scene/base/step_granularity.h"

namespace orrery::gui {

// The lab guide. It has a column of its own at the right of every layout while a lab is open.
inline constexpr std::string_view kGuidePanel = "lab";

// On a small screen the Debugger shows one of these views large, and a panel with previews of them all.
inline constexpr auto kPreviewedViews = std::to_array<std::string_view>(
    {"cluster", "raft-logs", "revisions", "watchers", "interval-tree"});
// The items of these views keep their identity from step to step, so the web app animates their changes.
inline constexpr auto kAnimatedViews = std::to_array<std::string_view>(
    {"cluster", "raft-logs", "revisions", "watchers", "interval-tree", "storage"});
inline constexpr std::string_view kPreviewsPanel = "previews";
// The least room for all four views beside Scenario: the width of a window, and the height of a screen.
// units: pixels
inline constexpr int kWidthForFourViews = 1340;
inline constexpr int kHeightForFourViews = 780;
// In a cramped window, a layout with more stacks than this folds into tabs.
inline constexpr int kMaxStacksWhenCramped = 3;

struct LayoutNode {
  enum class Kind : std::uint8_t { Stack, Row, Column };

  Kind kind = Kind::Stack;
  int share = 1;                         // size relative to its siblings
  std::vector<std::string> panels = {};  // Stack: its tabs; the first is in front
  std::vector<LayoutNode> parts = {};    // Row: from the left; Column: from the top

  friend bool operator==(const LayoutNode&, const LayoutNode&) = default;
};

struct LayoutSpec {
  std::string_view name;   // "overview"
  std::string_view title;  // "Overview"
  LayoutNode root;
  std::string_view host;               // a panel without a place opens as a tab beside this one
  scene::StepGranularity granularity;  // of Step, until the user chooses another
  int width_with_scenario =
      0;  // the least window that has room for Scenario too; 0 = none. units: pixels
  int text_percent = 100;  // relative to the user's text size
  bool is_in_switcher = true;
};

// In the order of the switcher: overview, debugger, requests, storage, source, and then lecture.
std::span<const LayoutSpec> layouts();

// Whether the front end has a panel of this name.
using HasPanel = std::function<bool(std::string_view panel)>;

struct LayoutNeeds {
  bool has_guide = false;    // a lab is open
  std::string focus = {};    // a panel that must be in front, such as the one a lab part is about
  bool has_program = false;  // the members are an external program
  bool has_goroutines = false;  // that program is a Go Raft
  // The Debugger has one large view. A program's panels need the grid, and keep it.
  bool has_one_large_view = false;
};

struct ScenarioColumn {
  int least_window;  // that has room for it; 0 = none. units: pixels
  double share;      // of the width of the other panels
};

ScenarioColumn scenario_column(const LayoutSpec& layout, const LayoutNeeds& needs);

// Arranges Why? or the map in the place of the large view. Only the Debugger has previews, so in another layout the
// cluster stands beside it.
LayoutNode arrange_answer(const LayoutSpec& layout, std::string_view panel);

// The panel beside which a panel without a place opens.
std::string_view host_of(const LayoutSpec& layout, bool has_program);

// Returns the tree to show. Panels that the front end lacks are left out, and so are the areas that this leaves empty.
// A `focus` that has no place in the layout joins the host's stack, which then gets more room.
LayoutNode arrange(const LayoutSpec& layout, const HasPanel& has_panel,
                   const LayoutNeeds& needs = {});

struct LayoutChoice {
  const LayoutSpec* layout;
  std::string_view focus;  // a panel to bring to the front; may be empty
};

std::optional<LayoutChoice> find_layout(std::string_view name);

// Returns `name` if the front end has that panel, and otherwise the nearest one that replaces it, or "" if there is
// none. It accepts the names in --panel, in Choice::look, and in a lab's initial view, where "" and
// "stage" mean the cluster.
std::string_view find_panel(std::string_view name, const HasPanel& has_panel);

}  // namespace orrery::gui
