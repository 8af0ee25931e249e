// Films the README's animation in the real window, and asserts what each caption says and that the picture moves.
#include <algorithm>

#include <QtTest>
#include <gtest/gtest.h>

#include "gui/session/explainer.h"
#include "tests/gui/hands.h"
#include "tests/gui/qt/film_recorder.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

class ReadmeAnimation : public ::testing::Test {
 protected:
  Session& session() { return user_.session(); }
  WindowShell& shell() { return user_.window().shell(); }

  void frame(int millis, const std::string& caption) { recorder_.film(millis, caption); }

  // Shows the events between the cursor and `end`, and stops at `end` without filming it. If there are too many for
  // the time, it takes the last ones, which lead to what the next caption says.
  void play_up_to(std::size_t end, int millis, const std::string& caption) {
    constexpr int kEventMillis = 440;
    const narration::BranchSummary& summary = session().branch_summary();
    std::vector<std::size_t> stops;
    for (std::size_t at = summary.stop_before(end);
         at > session().position() && std::ssize(stops) < millis / kEventMillis;
         at = summary.stop_before(at)) {
      stops.insert(stops.begin(), at);
    }
    for (const std::size_t stop : stops) {
      session().replay_to(stop);
      frame(kEventMillis, caption);
    }
    session().replay_to(end);
  }

  bool holds(const std::string& condition) {
    return session().Controller::execute_quietly("expect " + condition);
  }

  void show_an_election() {
    shell().set_one_large_view(true);
    session().files().explore();
    user_.window().show_view(WindowView::Debugger);
    user_.window().set_motion(Motion::Moves);
    ASSERT_TRUE(leads(3));
    const std::string cuts = "An etcd cluster in a simulator. Cut off its leader...";
    ASSERT_TRUE(session().execute(u"partition n3"_s));
    frame(1600, cuts);
    const std::size_t cut = session().position();
    ASSERT_TRUE(session().execute(u"until leader != n3 and leader != none within 10s"_s));
    const std::size_t elected = session().position();
    wait_for_summary(elected);
    session().scrub(cut);
    shell().raise_panel(u"cluster"_s);
    const std::string elects = "...and the other members elect a new one.";
    play_up_to(elected, 3100, elects);
    ASSERT_TRUE(leads(1) || leads(2));
    frame(1200, elects);
    user_.window().set_motion(Motion::None);
  }

  // Unlike holds(), this adds no line to Scenario.
  bool leads(std::uint32_t member) {
    return user_.world().member(member).running().raft.is_leader();
  }

  void wait_for_summary(std::size_t position) {
    while (session().branch_summary().ranks().size() < position) testing::WindowDriver::settle();
  }

  void open_the_bug() {
    ASSERT_TRUE(user_.window().open(u"19179"_s));
    session().files().play_to_harm();
    user_.window().notices().dismiss(Notice::Topic::Beside);
    testing::WindowDriver::settle();
  }

  void show_the_bug_happening() {
    const std::size_t harm = session().position();
    wait_for_summary(harm);
    const std::vector<narration::Landmark> faults = session().branch_summary().faults();
    const auto crash = std::ranges::find_if(
        faults, [](const auto& one) { return one.label.find("crash") != std::string::npos; });
    ASSERT_NE(crash, faults.end());
    const std::vector<narration::Bar>& calls = session().branch_summary().calls();
    const auto deletion =
        std::ranges::find_if(calls, [](const auto& one) { return one.label.starts_with("del"); });
    ASSERT_NE(deletion, calls.end());
    const std::size_t deleted = deletion->to;
    // The scene begins at rest, with the view that draws the revisions.
    user_.window().show_view(WindowView::Debugger);
    session().scrub(deletion->from);
    shell().raise_panel(u"revisions"_s);
    testing::WindowDriver::settle();
    user_.window().set_motion(Motion::Moves);
    ASSERT_TRUE(holds("n1.exists(\"k1\")"));
    const std::string deletes = "Now a real bug, etcd #19179. A key is deleted.";
    frame(800, deletes);
    play_up_to(deleted, 1800, deletes);
    ASSERT_TRUE(holds("not n1.exists(\"k1\")"));
    frame(600, deletes);
    const std::string crashes = "A compaction begins, and the member crashes in the middle of it.";
    play_up_to(crash->position - 1, 1400, crashes);
    ASSERT_TRUE(holds("n1.compacted == 7"));
    session().replay_to(crash->position);
    ASSERT_FALSE(user_.world().member(1).up());
    frame(1400, crashes);
    const std::string misses = "After the restart, a watch never gets the deletion.";
    session().replay_to(session().branch_summary().stop_after(crash->position));
    ASSERT_TRUE(user_.world().member(1).up());
    play_up_to(harm, 1400, misses);
    ASSERT_TRUE(holds("violations(\"WatchResumable\") > 0"));
    frame(2000, misses);
  }

  void ask_why() {
    user_.click(shell().headline()->why());
    while (session().explainer().has_work()) testing::WindowDriver::settle();
    ASSERT_TRUE(shell().why()->isVisible());
    ASSERT_TRUE(std::ranges::any_of(links(), &explain::WhyLink::is_tested));
    frame(2800, "Why? tests each cause by replaying the run without it.");
  }

  void rewind_to_the_faulty_line() {
    const std::vector<explain::WhyLink> chain = links();
    std::size_t link = chain.size() - 1;
    while (link > 0 && chain[link].role != explain::LinkRole::FaultyLine) {
      const std::size_t before = session().position();
      click_link(--link);
      ASSERT_EQ(session().position(), chain[link].step);
      ASSERT_LE(session().position(), before);
      if (chain[link].role != explain::LinkRole::FaultyLine) frame(1000, "Each link rewinds time.");
    }
    ASSERT_EQ(chain[link].role, explain::LinkRole::FaultyLine);
    ASSERT_TRUE(shell().headline()->source()->text().startsWith(u"restore_index.cc"_s));
    ASSERT_TRUE(shell().panel(u"source"_s)->isVisible() &&
                shell().panel(u"compare"_s)->isVisible());
    frame(4000, "The faulty line, and the same run with the fix.");
  }

  const std::vector<explain::WhyLink>& links() {
    return session().explainer().model().answer.links;
  }

  void click_link(std::size_t index) {
    shell().why()->change_view("why link " + std::to_string(index + 1));
    testing::WindowDriver::settle();
  }

  testing::WindowDriver user_{QSize(1280, 760)};
  testing::FilmRecorder recorder_{&user_.window()};
};

TEST_F(ReadmeAnimation, EachFrameShowsWhatItsCaptionSays) {
  ASSERT_NO_FATAL_FAILURE(show_an_election());
  ASSERT_NO_FATAL_FAILURE(open_the_bug());
  ASSERT_NO_FATAL_FAILURE(show_the_bug_happening());
  ASSERT_NO_FATAL_FAILURE(ask_why());
  ASSERT_NO_FATAL_FAILURE(rewind_to_the_faulty_line());
  EXPECT_LE(recorder_.total_millis(), 26'000);
  EXPECT_GE(recorder_.moving_frames(), 30);
}

}  // namespace
}  // namespace orrery::gui
