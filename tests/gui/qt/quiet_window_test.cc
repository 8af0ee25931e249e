// Tests with real fonts that the Debugger at rest is quiet and whole, and that what it hides stays within reach.
#include <QLineEdit>
#include <QTemporaryDir>

#include "base/strings/split.h"
#include "gui/session/explainer.h"
#include "tests/gui/qt/workspace_fixture.h"
#include "tests/gui/readable.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

class QuietWindow : public Workspace {
 protected:
  void SetUp() override {
    Workspace::SetUp();
    window().resize(1366, 768);
    window().show_view(WindowView::Debugger);
    rest();
  }
  void rest() {
    QTest::mouseMove(window().windowHandle(), QPoint(700, 5));
    shell().focus_console();
    user_.settle();
  }
  void start_small_run() {
    run({"cluster 3", "until leader != none"});
    for (const char* range : {"a c", "c e", "e g", "g i", "i k", "k m", "m p"})
      run({text("watch {} --via n1", range).c_str()});
    for (const char key : std::string_view("abcdefgh"))
      run({text("put {} 1 --via n1", key).c_str()});
    rest();
  }
  bool draws(const QString& panel, std::string_view words) {
    return std::ranges::any_of(view(panel).picture().shapes,
                               [&](const Shape& one) { return one.text.starts_with(words); });
  }
  std::ptrdiff_t count_items(const QString& panel, Ref::Kind kind, std::string_view start) {
    return std::ranges::count_if(view(panel).picture().items, [&](const Item& one) {
      return one.ref.kind == kind && one.name.starts_with(start);
    });
  }
};

// Tools are hidden at rest, but legends and labels are not, since those must not change under the pointer.
TEST_F(QuietWindow, TheExampleClusterHasAtMost200WordsInItsPanels) {
  session().files().explore();
  rest();
  std::size_t words = 0;
  std::string drawn;
  for (const auto& [name, face] : shell().dock_area()->faces()) {
    // Scenario has the user's own words.
    if (!face.widget->isVisible() || name == u"scenario"_s) continue;
    words += split_fields(text("{} {} {}", face.title.toStdString(), face.subtitle.toStdString(),
                               face.link.text.toStdString()))
                 .size();
    for (const Shape& shape : view(name).picture().shapes) {
      words += split_fields(shape.text).size();
      drawn += shape.text.empty() ? "" : shape.text + "|";
    }
  }
  RecordProperty("words", static_cast<int>(words));
  EXPECT_LE(words, 200U) << drawn;
  EXPECT_GT(words, 80U);
}

TEST_F(QuietWindow, EightKeysAndSevenRangesAreNeitherFoldedNorCut) {
  start_small_run();
  EXPECT_EQ(count_items(u"revisions"_s, Ref::Kind::Revision, "Key "), 8);
  EXPECT_EQ(count_items(u"watchers"_s, Ref::Kind::Watcher, "n1 s"), 7);
  EXPECT_EQ(count_items(u"interval-tree"_s, Ref::Kind::Watcher, "Range "), 7);
  EXPECT_FALSE(draws(u"revisions"_s, "<"));
  EXPECT_TRUE(draws(u"raft-logs"_s, "put h = 1"));
  for (const QString& name :
       {u"cluster"_s, u"raft-logs"_s, u"revisions"_s, u"watchers"_s, u"interval-tree"_s}) {
    EXPECT_EQ(testing::legibility_of(view(name).picture(), 100).all(), scene::Flaws());
    for (const Shape& shape : view(name).picture().shapes)
      EXPECT_EQ(shape.text.find("\u2026"), std::string::npos) << shape.text;
  }
}

TEST_F(QuietWindow, ToolsComeWithTheKeyboardOrATouchAndMoveNothing) {
  start_small_run();
  const std::map<QString, const char*> prompts{{u"raft-logs"_s, "Key"},
                                               {u"revisions"_s, "Filter"},
                                               {u"watchers"_s, "Filter"},
                                               {u"interval-tree"_s, "Look up"}};
  QPointingDevice* screen = QTest::createTouchDevice();
  screen->setParent(qApp);
  for (const auto& [name, prompt] : prompts) {
    SCOPED_TRACE(name.toStdString());
    rest();
    const std::vector<Item> items = view(name).picture().items;
    EXPECT_FALSE(draws(name, prompt) || card(name).is_in_use());
    for (int i = 0; i < 9 && !view(name).hasFocus(); ++i) user_.press(Qt::Key_F6);
    EXPECT_TRUE(draws(name, prompt) && card(name).is_in_use());
    for (const Item& item : items) {
      EXPECT_GT(std::ranges::count(view(name).picture().items, item.area, &Item::area), 0)
          << item.name;
    }
    rest();
    const QPoint corner = view(name).mapTo(&window(), QPoint(3, view(name).height() - 2));
    QTest::touchEvent(window().windowHandle(), screen).press(0, corner);
    QTest::touchEvent(window().windowHandle(), screen).release(0, corner);
    user_.settle();
    EXPECT_TRUE(draws(name, prompt) && card(name).is_in_use());
  }
}

TEST_F(QuietWindow, AFilterStaysWhileInUseAndShowsAKeysWholeHistory) {
  run({"until leader != none", "put old 1", "repeat 30 put k% v", "put old 2",
       "repeat 30 put k% w"});
  view(u"revisions"_s).change_view("filter old");
  rest();
  for (const char* words : {"\"1\"", "\"2\"", "old = \"2\""})
    EXPECT_TRUE(draws(u"revisions"_s, words)) << words;
  EXPECT_EQ(count_items(u"revisions"_s, Ref::Kind::Revision, "Key "), 1);
}

TEST_F(QuietWindow, SteppingMovesNoPanelAndFramesOne) {
  run({"until leader != none", "settle", "watch a c &", "lease grant 5 &", "put a 1 &"});
  const QRect watchers = card(u"watchers"_s).geometry();
  for (int i = 0; i < 30; ++i) {
    click(window().tools().step());
    EXPECT_EQ(card(u"watchers"_s).geometry(), watchers);
    const auto is_framed = [](const PanelStack* one) {
      return one->isVisible() && one->is_framed();
    };
    EXPECT_LE(std::ranges::count_if(shell().findChildren<PanelStack*>(), is_framed), 1);
  }
  run({"put a 2"});
  EXPECT_TRUE(card(u"revisions"_s).is_framed());
}

TEST_F(QuietWindow, TheViewsOfWatchersAreStripsUntilAWatchOrAClickOpensThem) {
  const auto is_strip = [&] {
    return card(u"watchers"_s).height() == card(u"watchers"_s).head_height() &&
           !view(u"interval-tree"_s).isVisible();
  };
  run({"cluster 3", "put a 1"});
  EXPECT_TRUE(is_strip());
  EXPECT_GT(card(u"raft-logs"_s).width(), 2 * card(u"watchers"_s).width());
  keep_picture();
  run({"watch a &"});
  EXPECT_FALSE(is_strip());
  run({"cluster 3", "lease grant 60"});
  run({"put a 1"});
  EXPECT_FALSE(is_strip()) << "a guest has needed the room";
  run({"cluster 3"});
  shell().dock_area()->close_panel(u"next-steps"_s);
  run({"put a 1"});
  EXPECT_TRUE(is_strip());
  click(card(u"watchers"_s).tab(u"watchers"_s));
  run({"put a 2"});
  EXPECT_TRUE(view(u"watchers"_s).isVisible() && view(u"interval-tree"_s).isVisible());
}

TEST_F(QuietWindow, APanelThatFillsWhileTheUserStepsWaitsForTheNextCommand) {
  window().show_view(WindowView::Requests);
  run({"until leader != none", "put a 1", "lease grant 50 &"});
  const QRect events = card(u"events"_s).geometry();
  for (int i = 0; i < 20; ++i) {
    click(window().tools().step());
    EXPECT_EQ(card(u"events"_s).geometry(), events);
  }
  EXPECT_FALSE(view(u"leases"_s).picture().is_empty() || view(u"leases"_s).isVisible());
  run({"put a 2"});
  EXPECT_TRUE(view(u"leases"_s).isVisible());
}

TEST_F(QuietWindow, TheRequestsLayoutShowsItsFootersOnlyWhileInUse) {
  window().show_view(WindowView::Requests);
  run({"until leader != none", "role add r", "user add alice:pw", "user add bob:pw",
       "lease grant 50", "put a 1"});
  const std::map<QString, const char*> footers{
      {u"events"_s, "Step "}, {u"leases"_s, "Run until"}, {u"auth"_s, "bob"}};
  for (const auto& [name, words] : footers) {
    rest();
    EXPECT_FALSE(draws(name, words)) << words;
    for (int i = 0; i < 8 && !view(name).hasFocus(); ++i) user_.press(Qt::Key_F6);
    EXPECT_TRUE(draws(name, words)) << words;
  }
}

TEST_F(QuietWindow, ASavedRunReopensWithItsAnswerAndItsComparison) {
  const QTemporaryDir folder;
  run({"until leader != none", "put a 1", "back 5", "put b 1"});
  click(shell().headline()->why());
  shell().compare_with(u"main"_s);
  ASSERT_TRUE(session().files().save_as(folder.filePath(u"a.orrery"_s).toStdString()));
  shell().leave_overlay();
  ASSERT_TRUE(window().open(folder.filePath(u"a.orrery"_s)));
  while (session().explainer().has_work()) user_.settle();
  user_.settle();
  EXPECT_TRUE(shell().why()->isVisible() && view(u"compare"_s).isVisible());
}

TEST_F(QuietWindow, AQuestionTypedAfterAClickOnWhyGoesToWhy) {
  run({"until leader != none", "put a 1"});
  click(shell().headline()->why());
  user_.press(Qt::Key_W);
  ASSERT_NE(shell().why()->field_editor(), nullptr);
  EXPECT_EQ(shell().why()->field_editor()->text(), u"w"_s);
}

TEST_F(QuietWindow, AMaximizedPanelDoesNotOutlastItsRunOrAClickOnItsLayout) {
  shell().dock_area()->toggle_maximized(u"watchers"_s);
  window().show_view(WindowView::Debugger);
  EXPECT_TRUE(shell().dock_area()->maximized().isEmpty());
  shell().dock_area()->toggle_maximized(u"watchers"_s);
  session().files().explore();
  EXPECT_TRUE(shell().dock_area()->maximized().isEmpty());
}

}  // namespace
}  // namespace orrery::gui
