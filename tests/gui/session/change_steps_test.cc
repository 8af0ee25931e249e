// Tests the step size that stops at the changes that the views name.
#include <algorithm>

#include "narration/change_log.h"
#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {
namespace {

// A read and a transaction are under way. Its compare will fail, which is no narrated event.
void begin_minor_changes(HeadlessController& on) {
  on.type("until leader != none | settle | put a 1 | settle");
  on.type("txn --background --client c2 if mod(\"a\") = \"9\" then put a 2");
  on.type("get a --client c3 &");
}

std::vector<std::size_t> stops_by(HeadlessController& on, scene::StepGranularity size) {
  on.narrator().set_detail(size);
  std::vector<std::size_t> out;
  for (const Nanos end = on.world().now() + 50'000'000;
       on.stepper().step() && on.world().now() < end;)
    out.push_back(on.position());
  return out;
}

TEST(ChangeSteps, StepStopsAtEveryEventAndEveryChangeInBothDirections) {
  HeadlessController by_event;
  HeadlessController on;
  begin_minor_changes(by_event);
  begin_minor_changes(on);
  const std::size_t start = on.position();
  std::vector<std::size_t> expected = stops_by(by_event, scene::StepGranularity::Student);
  const std::vector<std::size_t> stops = stops_by(on, scene::StepGranularity::Change);
  EXPECT_GE(stops.size(), expected.size() + 3) << "the compare fails on each member";
  const narration::ChangeLog& changes = on.branch_summary().changes();
  for (auto at = changes.next_after(start); at; at = changes.next_after(*at)) {
    if (std::ranges::count(expected, *at) == 0) expected.push_back(*at);
  }
  std::ranges::sort(expected);
  ASSERT_EQ(stops, expected);

  on.jump(stops.back());
  for (std::size_t i = stops.size(); i > 1; --i) {
    EXPECT_EQ(on.position(), stops[i - 1]);
    EXPECT_EQ(on.cursor_narration().position, stops[i - 1]);
    on.stepper().back();
  }
  for (const std::size_t stop : stops) {
    EXPECT_EQ(on.position(), stop);
    on.stepper().step();
  }
}

TEST(ChangeSteps, TheCommandStopsWhereTheButtonDoes) {
  HeadlessController by_button;
  HeadlessController on;
  begin_minor_changes(by_button);
  begin_minor_changes(on);
  for (const std::size_t stop : stops_by(by_button, scene::StepGranularity::Change)) {
    on.type("step change");
    EXPECT_EQ(on.position(), stop);
  }
}

TEST(ChangeSteps, TheHeadlineReportsAWatcherThatBecameAVictim) {
  HeadlessController on;
  on.type("cluster 1 | until leader != none | watch k --name w1 --window=1000 | pause w1");
  on.type("repeat 200 put k %");
  while (on.run_deferred()) {
  }
  EXPECT_THAT(on.cursor_narration().telling.sentence.text, ::testing::HasSubstr("to victims"));
}

}  // namespace
}  // namespace orrery::gui
