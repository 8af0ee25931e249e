// Decides for both front ends which panels are absent, which one is framed, and where a view goes that the headline
// needs and the layout lacks. The layout itself is never changed.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "gui/session/layouts.h"

namespace orrery::gui {

class Controller;

struct ShownPanels {
  std::vector<std::string> front = {};  // the panel in front of each stack
  // Those that are alone in their stack and have had nothing to show in this run, unless the user has opened them.
  std::vector<std::string> empty = {};
  // Those that the user has opened or has left behind a tab. They stay where they are.
  std::vector<std::string> kept = {};
  std::vector<std::string> absent = {};  // until now
  // No view may cover one, because the user has arranged them or a lab's text talks about them.
  bool is_fixed = false;
  std::uint32_t member = 0;  // that the views of one member show
};

struct PanelPlacement {
  std::vector<std::string> absent = {};
  std::string guest = {};  // a view that is shown only for this headline
  std::string room = {};   // the panel whose place it takes
  // A link beside the headline to evidence that is not shown: "Show Leases", "Show n3".
  std::string offer = {};
  std::string offered_panel = {};  // empty if the link lets the panels follow the headline again
  std::string framed = {};         // the panel that the headline is about

  friend bool operator==(const PanelPlacement&, const PanelPlacement&) = default;
};

PanelPlacement place_panels(const Controller& controller, const ShownPanels& shown);

// The one of kPreviewedViews that the headline is about; empty if there is none.
std::string view_to_enlarge(const Controller& controller);

// Arranges Explainer::featured_panels() in one or two rows, or beside Source.
LayoutNode arrange_featured(const std::vector<std::string>& panels);

}  // namespace orrery::gui
