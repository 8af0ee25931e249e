// Decides for both front ends which panels are absent or only a strip, which one is framed, and where a view goes that
// the headline needs and the layout lacks. It also decides which view is large, and what Why? and the map cover. The
// layout itself is never changed.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "gui/session/layouts.h"
#include "gui/session/status_text.h"

namespace orrery::gui {

class Controller;

struct ShownPanels {
  std::vector<std::string> front = {};  // the panel in front of each stack
  // Those that are alone in their stack and have had nothing to show in this run, not even a guest, unless the user has
  // opened them.
  std::vector<std::string> empty = {};
  // Those that the user has opened or has left behind a tab. They stay where they are.
  std::vector<std::string> kept = {};
  std::vector<std::string> absent = {};  // until now
  std::vector<std::string> strips = {};  // until now
  // No view may cover one, because the user has arranged them or a lab's text talks about them.
  bool is_fixed = false;
  std::uint32_t member = 0;  // that the views of one member show
};

struct PanelPlacement {
  std::vector<std::string> absent = {};
  // A row of these shrinks to their headers. The panels of the row above it then lie one above the other, because the
  // views have more use for width than for height.
  std::vector<std::string> strips = {};
  std::string guest = {};  // a view that is shown only for this headline
  std::string room = {};   // the panel whose place it takes
  // A link beside the headline to evidence that is not shown: "Show Leases", "Show n3".
  std::string offer = {};
  std::string offered_panel = {};  // empty if the link lets the panels follow the headline again
  std::string framed = {};         // the panel that the headline is about

  friend bool operator==(const PanelPlacement&, const PanelPlacement&) = default;
};

PanelPlacement place_panels(const Controller& controller, const ShownPanels& shown);

// Chooses the large one of kPreviewedViews. Commands do, until the user clicks a preview.
class LargeView {
 public:
  // A second click on the same preview gives the choice back to the commands.
  void click(std::string_view view) { chosen_ = chosen_ == view ? "" : view; }
  // Empty while commands choose.
  const std::string& chosen() const { return chosen_; }
  // Returns the view that the last command concerns, or nothing if the large view stays. Each command has one say, so
  // that a view that the user opens afterwards stays in front.
  std::string follow(const Controller& controller);

 private:
  std::string chosen_;
  std::pair<CursorPosition, std::size_t> followed_;  // the cursor and the headline's step
};

// The width of the column of Why?, relative to the other panels.
inline constexpr double kWhyColumnShare = 0.42;

// What is shown over the user's layout while Why?, side by side or the map is open.
struct LayoutCover {
  std::optional<LayoutNode> root = {};  // replaces the layout
  std::string answer = {};              // Why? or the map, if it has the place of the large view
  bool has_why_column = false;          // at the left of the other panels
  // The least window that has room for Scenario too: unasked, and once the user has opened it. units: pixels
  int width_with_scenario = 0;
  int width_with_opened_scenario = 0;

  friend bool operator==(const LayoutCover&, const LayoutCover&) = default;
};

// `featured` is what the front end shows for Explainer::featured_panels().
LayoutCover cover_layout(const Controller& controller, const LayoutSpec& layout,
                         const LayoutNeeds& needs, const std::vector<std::string>& featured);

// The same while none of the three is open.
LayoutCover no_cover(const LayoutSpec& layout, const LayoutNeeds& needs);

// Whether this view action of Scenario asks for Why? or the map, which may be open behind the large view.
bool asks_for_answer(std::string_view action);

// Arranges Explainer::featured_panels() in one or two rows, or beside Source.
LayoutNode arrange_featured(const std::vector<std::string>& panels);

}  // namespace orrery::gui
