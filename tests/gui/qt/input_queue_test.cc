// Tests that input during long work waits in order, visibly, and can be canceled, and that the console can be resized.
#include <QScrollBar>

#include "tests/gui/qt/workspace_fixture.h"

namespace orrery::gui {
namespace {

class InputDuringWork : public Workspace {
 protected:
  ConsolePanel& console() { return *shell().console(); }

  // Returns whether the work was stopped.
  bool during_work(const std::function<void()>& input) {
    run({"until leader != none"});
    first_line_ = session().console().size();
    bool is_stopped = false;
    session().work(u"Something long."_s, [&](const ProgressCallback& progress_callback) {
      input();
      is_stopped = !progress_callback.lasts(0, 0);
    });
    return is_stopped;
  }

  // The lines of this kind since the work began, once nothing waits.
  std::string lines_of(LineKind kind) {
    while (session().input().is_holding()) user_.settle();
    QStringList out;
    for (std::size_t i = first_line_; i < session().console().size(); ++i) {
      if (session().console()[i].kind == kind) out << session().console()[i].text;
    }
    return out.join(u'|').toStdString();
  }

  std::size_t first_line_ = 0;
};

TEST_F(InputDuringWork, CommandsShortcutsAndToolbarClicksWaitVisiblyAndRunInOrder) {
  session().narrator().set_detail(StepGranularity::Engineer);
  during_work([&] {
    user_.enter(u"put A 1"_s);
    user_.enter(u"nonsense"_s);
    user_.press(Qt::Key_F10);
    user_.enter(u"put b 2"_s);
    click(window().tools().back());
    EXPECT_EQ(console().waiting().toStdString(),
              "Waiting (5): put A 1 \u00b7 nonsense \u00b7 F10 \u00b7 put b 2 \u00b7 Back");
    EXPECT_TRUE(console().cancel_button()->isVisible());
  });
  user_.enter(u"print 1"_s);
  EXPECT_EQ(lines_of(LineKind::Command), "put A 1|nonsense|step phase|put b 2|back|print 1");
  EXPECT_FALSE(console().cancel_button()->isVisible());
}

TEST_F(InputDuringWork, TextAfterAKeyThatMovesTheFocusGoesWhereThatKeyLeads) {
  during_work([&] {
    user_.press(Qt::Key_F, Qt::ControlModifier);
    QTest::keyClicks(QApplication::focusWidget(), u"leader"_s);
  });
  EXPECT_EQ(lines_of(LineKind::Command), "");
  EXPECT_EQ(window().tools().search()->line()->text(), u"leader"_s);
}

TEST_F(InputDuringWork, CancelDiscardsWhatWaitsAndEscapeAlsoStopsTheWork) {
  for (const bool escapes : {false, true}) {
    const bool is_stopped = during_work([&] {
      user_.enter(u"put a 1"_s);
      escapes ? user_.press(Qt::Key_Escape) : click(console().cancel_button());
    });
    EXPECT_EQ(is_stopped, escapes);
    EXPECT_EQ(lines_of(LineKind::Command), "");
    EXPECT_EQ(lines_of(LineKind::Note), "Canceled before it ran: put a 1");
  }
}

TEST_F(InputDuringWork, AClickOnAPictureCannotWaitAndANoticeSaysSo) {
  during_work([&] { click(shell().timeline()->landmarks()); });
  EXPECT_EQ(lines_of(LineKind::Command), "");
  EXPECT_TRUE(window().notices().text().startsWith(u"Your click had no effect"_s));
}

TEST_F(Workspace, TheConsoleGrowsForHelpAndWhenItsEdgeIsDragged) {
  ConsolePanel& console = *shell().console();
  click(console.toggle());
  const int usual = console.height();
  user_.run_menu_item(u"Console commands"_s);
  EXPECT_GT(console.height(), 2 * usual);
  EXPECT_LT(console.log()->verticalScrollBar()->value(), 5) << "help is read from its top";
  run({"step"});
  const QPoint edge = console.grip()->mapTo(&window(), console.grip()->rect().center());
  QTest::mousePress(window().windowHandle(), Qt::LeftButton, {}, edge);
  QTest::mouseMove(window().windowHandle(), edge - QPoint(0, 150));
  QTest::mouseRelease(window().windowHandle(), Qt::LeftButton, {}, edge - QPoint(0, 150));
  EXPECT_EQ(console.height(), usual + 150);
}

}  // namespace
}  // namespace orrery::gui
