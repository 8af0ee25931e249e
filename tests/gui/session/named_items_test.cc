// Tests on random runs with faults that the Debugger draws and marks what its headline or a link of Why? names.
#include <cstdlib>
#include <iostream>

#include "gui/scene/base/evidence_marks.h"
#include "tests/gui/session/shown_screen.h"

namespace orrery::gui {
namespace {

std::vector<scene::Picture> debugger_pictures(HeadlessController& on, scene::Size window) {
  std::vector<scene::Picture> out;
  for (auto& [name, picture] : shown_screen(on, "debugger", window))
    out.push_back(std::move(picture));
  return out;
}

TEST(NamedItems, AreDrawnAndMarkedAndNothingElseIs) {
  SentenceCheck check{.draw = debugger_pictures, .marks = {scene::kNamedSuffix}};
  const std::uint32_t runs = std::getenv("ORRERY_LONG") == nullptr ? 5 : 200;
  for (std::uint32_t seed = 1; seed <= runs; ++seed) check.check_run(seed);
  std::cout << "headlines: " << check.headlines.summary() << "\nlinks: " << check.links.summary()
            << "\n";
  for (const SentenceTally* tally : {&check.headlines, &check.links}) {
    EXPECT_EQ(joined(tally->missing, "\n"), "");
    EXPECT_EQ(joined(tally->stray_marks, "\n"), "");
    EXPECT_GT(2 * tally->checked, tally->sentences);
  }
}

}  // namespace
}  // namespace orrery::gui
