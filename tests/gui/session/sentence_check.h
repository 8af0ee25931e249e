// Checks on random runs that the screen shows what its sentence names. It reads the names from the sentence's text, and
// knows nothing of the evidence that the product has for it.
#pragma once

#include <cstdint>
#include <functional>
#include <random>
#include <string>
#include <vector>

#include "gui/session/layouts.h"
#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {

// The pictures in a window of this size.
using DrawScreen = std::function<std::vector<scene::Picture>(HeadlessController&, scene::Size)>;

struct SentenceTally {
  std::size_t sentences = 0;  // each counts once for each size of the window
  std::size_t checked = 0;    // they name something that exists at the cursor
  std::size_t shown = 0;      // all of that is drawn and marked
  std::size_t names = 0;
  std::size_t names_gone = 0;  // of things that do not exist at the cursor, such as a lost entry
  std::size_t names_shown = 0;
  std::size_t names_offered = 0;  // on another member, to which a view offers to switch
  std::vector<std::string> missing = {};
  std::vector<std::string> stray_marks = {};  // on items that the sentence does not name

  std::string summary() const;
};

struct SentenceCheck {
  DrawScreen draw;
  std::vector<std::string> marks;  // what the name of a marked item contains
  SentenceTally headlines = {};
  SentenceTally links = {};

  // Plays a run with requests and faults. Checks headlines on the way, and then the links of a Why?.
  void check_run(std::uint32_t seed);
  // Checks the headline at the cursor, at 1366x768.
  void check_headline(HeadlessController& on);
};

// Starts a cluster with keys. Depending on the seed it has watchers, users or five members.
void start_random_run(HeadlessController& on, std::uint32_t seed);
// A request, which is only sent, or a fault, for the run with this seed. It may be refused.
std::string random_command(std::mt19937& random, std::uint32_t seed);

// The room between the headline and the timeline.
scene::Size dock_size(scene::Size window, bool has_why);

// Calls `visit` with the front panel of each stack and the size of its picture.
void for_each_panel(const LayoutNode& node, scene::Size size,
                    const std::function<void(const std::string&, scene::Size)>& visit);

}  // namespace orrery::gui
