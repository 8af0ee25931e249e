// Plays the README's animation in the real window, and asserts what each frame's caption says. With ORRERY_FRAMES set
// to a folder, it also saves the frames there for docs/make_pictures.py.
#include <algorithm>
#include <fstream>

#include <QtTest>
#include <gtest/gtest.h>

#include "gui/session/explainer.h"
#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

class ReadmeAnimation : public ::testing::Test {
 protected:
  Session& session() { return user_.session(); }
  WindowShell& shell() { return user_.window().shell(); }

  void frame(int millis, const std::string& caption) {
    testing::WindowDriver::settle();
    total_millis_ += millis;
    const QString folder = qEnvironmentVariable("ORRERY_FRAMES");
    if (folder.isEmpty()) return;
    const QString name = u"%1.png"_s.arg(++frames_);
    ASSERT_TRUE(user_.window().grab().save(folder + u'/' + name));
    std::ofstream(folder.toStdString() + "/frames.tsv", std::ios::app)
        << name.toStdString() << '\t' << millis << '\t' << caption << '\n';
  }

  void open_the_bug() {
    const auto buttons = user_.window().start().findChildren<QAbstractButton*>();
    const auto bug =
        std::ranges::find(buttons, u"A watch that lost a delete"_s, &QAbstractButton::text);
    ASSERT_NE(bug, buttons.end());
    user_.click(*bug);
  }

  void show_the_bug_happening() {
    const std::size_t harm = session().position();
    while (session().branch_summary().ranks().size() < harm) {
      testing::WindowDriver::settle();
    }
    const std::vector<narration::Landmark> faults = session().branch_summary().faults();
    const auto crash = std::ranges::find_if(
        faults, [](const auto& one) { return one.label.find("crash") != std::string::npos; });
    ASSERT_NE(crash, faults.end());
    session().scrub(crash->position - 1);
    ASSERT_TRUE(session().Controller::execute_quietly(
        "expect not n1.exists(\"k1\") and n1.compacted == 7"));
    frame(2200, "etcd bug #19179. A key is deleted, and a compaction begins.");
    session().scrub(crash->position);
    ASSERT_FALSE(user_.world().member(1).up());
    frame(1800, "The member crashes in the middle of it.");
    session().scrub(harm);
    ASSERT_TRUE(user_.world().member(1).up());
    ASSERT_TRUE(session().Controller::execute_quietly("expect violations(\"WatchResumable\") > 0"));
    frame(2600, "After the restart, a watch never gets the deletion.");
  }

  void ask_why() {
    user_.click(shell().headline()->why());
    while (session().explainer().has_work()) testing::WindowDriver::settle();
    ASSERT_TRUE(shell().why()->isVisible());
    ASSERT_TRUE(std::ranges::any_of(links(), &explain::WhyLink::is_tested));
    frame(3400, "Why? tests each cause by replaying the run without it.");
  }

  void rewind_to_the_faulty_line() {
    const std::vector<explain::WhyLink> chain = links();
    std::size_t link = chain.size() - 1;
    while (link > 0 && chain[link].role != explain::LinkRole::FaultyLine) {
      const std::size_t before = session().position();
      click_link(--link);
      ASSERT_EQ(session().position(), chain[link].step);
      ASSERT_LE(session().position(), before);
      if (chain[link].role != explain::LinkRole::FaultyLine) frame(1500, "Each link rewinds time.");
    }
    ASSERT_EQ(chain[link].role, explain::LinkRole::FaultyLine);
    ASSERT_TRUE(shell().headline()->source()->text().startsWith(u"store_restore.cc"_s));
    ASSERT_TRUE(shell().panel(u"source"_s)->isVisible() &&
                shell().panel(u"compare"_s)->isVisible());
    frame(5500, "The faulty line, and the same run with the fix.");
  }

  const std::vector<explain::WhyLink>& links() {
    return session().explainer().model().answer.links;
  }

  void click_link(std::size_t index) {
    shell().why()->change_view("why link " + std::to_string(index + 1));
    testing::WindowDriver::settle();
  }

  testing::WindowDriver user_{QSize(1280, 760)};
  int frames_ = 0;
  int total_millis_ = 0;
};

TEST_F(ReadmeAnimation, EachFrameShowsWhatItsCaptionSays) {
  ASSERT_NO_FATAL_FAILURE(open_the_bug());
  ASSERT_NO_FATAL_FAILURE(show_the_bug_happening());
  ASSERT_NO_FATAL_FAILURE(ask_why());
  ASSERT_NO_FATAL_FAILURE(rewind_to_the_faulty_line());
  EXPECT_LE(total_millis_, 20'000);
}

}  // namespace
}  // namespace orrery::gui
