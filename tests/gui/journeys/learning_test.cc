// Walks a newcomer's way through the book and the first lab, and asserts that what they are after is in sight.
#include <string>
#include <utility>

#include <QCheckBox>
#include <QDesktopServices>
#include <QSettings>
#include <QTemporaryDir>
#include <QTextBrowser>

#include "course/lab_record.h"
#include "gui/qt/start_page/book_page.h"
#include "platform/files.h"
#include "tests/gui/journeys/journey.h"

namespace orrery::gui {
namespace {

using ::testing::HasSubstr;

// The code under the figure's visible strokes, without spaces.
std::string struck_code_in_sight(const FigureBoard& board) {
  std::string out;
  for (const FigurePaneView* pane : board.findChildren<FigurePaneView*>()) {
    if (pane->accessibleName() != u"Code"_s || !testing::is_in_sight(*pane)) continue;
    for (const Shape& stroke : pane->picture().shapes) {
      if (stroke.kind != Shape::Kind::Line) continue;
      for (const Shape& one : pane->picture().shapes) {
        if (one.at.contains(stroke.at.bottom_right())) out += one.text;
      }
    }
  }
  return out;
}

TEST_F(Journey, ASwitchStrikesALineOutAndTheDebuggerReturnsToTheSameParagraph) {
  press("Read the book");
  const BookPage& book = window().pages().book();
  scroll_to(*book.figures().at(2), book);
  click(book.figures().at(2)->steps().back());
  EXPECT_THAT(labels(), HasSubstr(book.figures().at(2)->figure().caption()));
  press("Contents");
  press_link(u"02-elections.md"_s, book);

  const FigureBoard& board = *book.figures().at(1);
  scroll_to(board, book);
  click(board.steps().back());
  EXPECT_THAT(labels(), HasSubstr("refuses the second"));
  EXPECT_EQ(struck_code_in_sight(board), "");
  press("One vote per term");
  EXPECT_THAT(labels(), HasSubstr("two leaders"));
  EXPECT_THAT(struck_code_in_sight(board), HasSubstr("vote"));

  const std::string page = labels();
  const int place = book.verticalScrollBar()->value();
  press("Open in the debugger", &board);
  EXPECT_EQ(session().position(), board.figure().debugged_step());
  EXPECT_THAT(items("source"), ::testing::ContainsRegex("can_vote =[^\n]*; shown"));
  press("Book");
  EXPECT_EQ(labels(), page);
  EXPECT_EQ(book.verticalScrollBar()->value(), place);
}

TEST_F(Journey, ASwitchThatIsFlippedBeforeAnyStepShowsWhatItChanges) {
  press("Read the book");
  press("Contents");
  press_link(u"02-elections.md"_s, window().pages().book());
  scroll_to(*window().pages().book().figures().at(1), window().pages().book());
  press("One vote per term");
  EXPECT_THAT(labels(), HasSubstr("two leaders"));
}

// A URL handler needs a slot that takes a QUrl, and QTextBrowser has one.
class UrlRecorder : public QTextBrowser {
 public:
  UrlRecorder() { QDesktopServices::setUrlHandler(u"https"_s, this, "setSource"); }
  ~UrlRecorder() override { QDesktopServices::unsetUrlHandler(u"https"_s); }

  std::string opened;

 protected:
  void doSetSource(const QUrl& url, QTextDocument::ResourceType /*type*/) override {
    opened += url.toString().toStdString();
  }
};

TEST_F(Journey, ALinkToEtcdsSourceGoesToTheBrowserWithItsLine) {
  UrlRecorder browser;
  press("Read the book");
  press_link(u"https://github.com/etcd-io/etcd/"_s, window().pages().book());
  EXPECT_THAT(browser.opened, ::testing::MatchesRegex("https://github[^:]*\\.go#L[0-9]+"));
}

class LabJourney : public Journey {
 protected:
  void SetUp() override {
    qputenv("XDG_DATA_HOME", home_.path().toUtf8());
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, home_.path());
    start_program();
  }
  void TearDown() override {
    Journey::TearDown();
    quit_program();
  }

  void start_program() {
    window().remember_settings();
    window().runs().ask_before_losing();
    Journey::SetUp();
  }
  void quit_program() { const testing::WindowDriver ended = std::move(user_); }

  Guide& guide() { return window().guide(); }
  const QScrollArea& guide_page() {
    return *guide().findChild<QScrollArea*>(QString(), Qt::FindDirectChildrenOnly);
  }
  void go_on() { press("Continue", &guide()); }

  void predict(const char* choice) {
    go_on();
    EXPECT_THAT(labels(), HasSubstr(guide().question()->text().toStdString()));
    press(choice, guide().question());
    EXPECT_TRUE(testing::is_in_sight(*guide().goal()->text()));
  }

  void expect_done() {
    EXPECT_THAT(labels(), HasSubstr("Task complete."));
    EXPECT_TRUE(testing::is_in_sight(*guide().task()));
    EXPECT_TRUE(testing::is_in_sight(guide().verdict()));
  }

  QTemporaryDir home_;
};

TEST_F(LabJourney, TheFirstPartLinksToItsChapter) {
  user_.press(Qt::Key_9);
  press_link(u"11-watches.md"_s, guide_page());
  EXPECT_THAT(labels(), HasSubstr("Watches"));
  EXPECT_EQ(window().view(), WindowView::Book);
}

TEST_F(LabJourney, TheFirstPartOpensInItsLayout) {
  user_.press(Qt::Key_6);
  wait();
  EXPECT_EQ(window().view(), WindowView::Storage);
}

TEST_F(LabJourney, AQuestionThatWasAnsweredBeforeReplaysNoSetup) {
  press("Start the first lab");
  predict("revision 2");
  const std::size_t start = session().position();
  ASSERT_TRUE(window().close());
  quit_program();
  user_ = testing::WindowDriver(kLaptop);
  start_program();
  press("Continue: Writes and watches");
  go_on();
  EXPECT_EQ(session().position(), start);
  EXPECT_FALSE(guide().verdict().isVisible());
}

TEST_F(LabJourney, AnUnfinishedAttemptIsOnDiskWhileTheProgramStillRuns) {
  window().runs().autosave_in(home_.filePath(u"open"_s));
  press("Start the first lab");
  predict("revision 2");
  type("put unfinished attempt");
  const auto is_saved = [] {
    return platform::read_file(course::default_record_path()).value_or("").find("unfinished") !=
           std::string::npos;
  };
  EXPECT_TRUE(QTest::qWaitFor(is_saved, 60'000));
}

TEST_F(LabJourney, ClicksOnContinueNeverSkipATask) {
  press("Start the first lab");
  predict("revision 2");
  for (int i = 0; i < 3; ++i) press("Task not complete yet");
  scroll_to(*guide().task()->skip(), guide_page());
  press("Skip this task");
  press("Skip it: costs 1 point");
  EXPECT_THAT(labels(), HasSubstr("Part 2"));
}

TEST_F(LabJourney, Lab1SurvivesAWrongAnswerAWrongAttemptAndClosingTheProgram) {
  press("Start the first lab");
  EXPECT_THAT(labels(), HasSubstr("An empty store is at revision 1"));
  predict("revision 1");
  type("put hello world");
  expect_done();
  go_on();
  EXPECT_THAT(labels(), ::testing::Not(HasSubstr("put hello world \u2192")));

  predict("two: a majority");
  type("run 1s");
  press("Restart this part");
  type("cut n1<->n3");
  const auto digest = user_.world().digest();
  ASSERT_TRUE(window().close());
  quit_program();
  user_ = testing::WindowDriver(kLaptop);
  start_program();
  press("Continue: Writes and watches, part 2");
  EXPECT_EQ(user_.world().digest(), digest);
  type("run 50ms");
  expect_done();
  go_on();

  predict("nothing, until");
  type("watch hello --rev=6");
  type("run 1s");
  expect_done();
  go_on();

  predict("nothing at all");
  type("crash n3");
  type("run 5s");
  expect_done();
  press("Finish the lab");
  EXPECT_THAT(labels(), HasSubstr("12 of 13"));
  for (const PartResult* part : window().pages().result().parts())
    EXPECT_TRUE(testing::is_in_sight(*part));

  choose(u"File"_s, u"New cluster with options"_s);
  submit();
  EXPECT_FALSE(session().lab().is_open() || guide().isVisible());
  EXPECT_THAT(words("cluster"), HasSubstr("n3"));
}

}  // namespace
}  // namespace orrery::gui
