// Decides the lab guide's buttons and labels, which the window and the web app only draw.
#pragma once

#include <cstdint>
#include <string>

#include "gui/session/lab.h"

namespace orrery::gui {

// An empty label means that the control is not shown.
struct GuideControls {
  // Waiting: something is still to be done first, which the label names.
  enum class Emphasis : std::uint8_t { Waiting, Plain, Primary };

  std::string onward;  // the Continue button
  Emphasis onward_emphasis = Emphasis::Primary;
  std::string goal_heading;  // empty if there is no goal to show
  std::string goal_state;
  std::string skip_question;
  std::string hint;
  std::string advice;  // see TaskState::advice_label
  std::string restart;
  std::string show_solution;
  std::string skip_task;
  std::string faulty_line;
};

GuideControls guide_controls(const OpenLabState& lab);

// What the controls' tooltips and confirmations say.
inline constexpr const char* kHintNote =
    "Hints cost no points. Each also checks whether you must go back.";
inline constexpr const char* kSolutionNote =
    "You keep the points that you have, but this attempt earns no more.";

}  // namespace orrery::gui
