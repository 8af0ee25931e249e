// The pages of the window, and the layouts of its shell, by name.
#pragma once

#include <array>
#include <cstdint>

#include "gui/session/layouts.h"

namespace orrery::gui {

// A page of the window, or a layout of the shell. Result shows a lab's score, Symptoms is the gallery of bugs, and
// History shows an imported client history. A classroom seat stores the number, so new values go after Requests.
enum class WindowView : std::uint8_t {
  Start,
  Overview,
  Storage,
  Debugger,
  Lecture,
  Result,
  Symptoms,
  Source,
  Requests,
  History,
  Findings,  // an add-on's page about the files that it has opened
  BugStory,
  Book
};

// The names for --view, in the order of WindowView. The views after Requests are reached only by opening
// something.
inline constexpr std::array kViewNames{"start",  "overview", "storage", "debugger", "lecture",
                                       "result", "symptoms", "source",  "requests"};

WindowView view_of(const LayoutSpec& layout);
// Returns null for a page.
const LayoutSpec* layout_of(WindowView view);

}  // namespace orrery::gui
