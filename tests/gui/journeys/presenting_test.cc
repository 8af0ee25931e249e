// Stages a lesson with the mouse and the prompt, presents it, and exports it. ORRERY_SLIDES names a folder that
// keeps the screens and the exports.
#include <QDir>
#include <QFileDialog>
#include <QPlainTextEdit>
#include <QTemporaryDir>
#include <QXmlStreamReader>

#include "gui/session/presenter.h"
#include "gui/session/scenario_panels.h"
#include "platform/files.h"
#include "tests/gui/journeys/journey.h"

namespace orrery::gui {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

constexpr const char* kOddTitle = "<b>Two</b> \"holders\" & 'x': \u9501\u7684\u79df\u7ea6";
constexpr const char* kOddNote =
    "*Not* [a link](x) </text> `code`\n\u79df\u7ea6\u8fc7\u671f\u540e\uff0c\u952e\u4f1a\u88ab"
    "\u5220\u9664\u3002\u65b0\u7684\u9886\u5bfc\u8005\u4f1a\u91cd\u65b0\u8ba1\u65f6\u3002";

class PresentingJourney : public Journey {
 protected:
  void SetUp() override {
    Journey::SetUp();
    user_.press(Qt::Key_N, Qt::ControlModifier);
    window().show_view(WindowView::Debugger);
    wait();
  }

  QString file(const QString& name) const {
    const QString kept = qEnvironmentVariable("ORRERY_SLIDES");
    return QDir(kept.isEmpty() ? scratch_.path() : kept).filePath(name);
  }
  void keep_screen(const QString& name) { window().grab().save(file(name + u".png"_s)); }
  std::string slide() { return shell().slide()->picture().text_twin(); }

  void mark(const char* panel, const char* title, const char* note) {
    shell().raise_panel(q(panel));
    wait();
    user_.click_at(view(q(panel)).viewport()->mapTo(&window(), QPoint(3, 3)));
    user_.press(Qt::Key_M, Qt::ControlModifier);
    click(window().notices().act_button());
    auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
    ASSERT_NE(dialog, nullptr);
    dialog->findChild<QLineEdit*>()->setText(q(title));
    dialog->findChild<QPlainTextEdit*>()->setPlainText(q(note));
    dialog->accept();
    window().activateWindow();
    wait();
  }

  void step_until(const char* words) {
    for (int i = 0; i < 300 && !user_.sentence().contains(q(words)); ++i)
      click(window().tools().step());
    ASSERT_TRUE(user_.sentence().contains(q(words))) << words;
  }

  void stage_lesson() {
    for (const char* line : {"settle", "lease grant 5", "put /services/api/1 up --lease=L1"})
      type(line);
    mark("leases", "A service registers with a lease", "The key lives as long as the lease.");
    type("watch /services/ --prefix --endpoints=n2");
    mark("interval-tree", "A load balancer watches the services", "");
    type("run 3s");
    type("crash leader");
    mark("cluster", "The leader crashes",
         "Two seconds of the lease are left. Who counts them now?");
    type("until leader != none");
    type("settle");
    mark("leases", kOddTitle, kOddNote);
    type("run 5s");
    step_until("confirmed on 2 of 3");
    mark("raft-logs", "The revocation is an entry like any other", "A majority must have it.");
    type("settle");
    mark("revisions", "The key is deleted", "Its tombstone is what the watcher receives.");
  }

  void press_page(Qt::Key key) {
    user_.press(key);
    while (session().presenter().is_playing()) QTest::qWait(20);
    wait();
  }

  void press_in_row(std::string_view name) {
    PicturePanel& row = *shell().mark_row();
    const auto item = std::ranges::find(row.picture().items, name, &Item::name);
    ASSERT_NE(item, row.picture().items.end());
    user_.click_at(row.viewport()->mapTo(&window(), q(item->area.centre()).toPoint()));
    wait();
  }

  void export_as(const char* form, const QString& name) {
    press_in_row("Export");
    user_.choose(q(form));
    auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
    ASSERT_NE(dialog, nullptr);
    dialog->selectFile(file(name));
    dialog->findChild<QLineEdit*>()->setText(file(name));
    static_cast<QDialog*>(dialog)->accept();
    window().activateWindow();
    wait();
  }

  std::string contents(const QString& name) const {
    return platform::read_file(file(name).toStdString()).value_or("");
  }

  QTemporaryDir scratch_;
};

TEST_F(PresentingJourney, ALessonOfSixMarksIsPresentedLeftAndResumed) {
  ASSERT_NO_FATAL_FAILURE(stage_lesson());
  keep_screen(u"staged"_s);
  session().execute(u"jump m2"_s);
  wait();
  EXPECT_TRUE(view(u"interval-tree"_s).isVisible());
  session().execute(u"jump m1"_s);
  user_.press(Qt::Key_6, Qt::ControlModifier);
  wait();
  EXPECT_FALSE(window().tools().isVisible());
  for (int no = 1; no <= 6; ++no) {
    const auto* one = session().interpreter().marks().find("m" + std::to_string(no));
    EXPECT_EQ(session().position(), one->position);
    EXPECT_THAT(slide(), HasSubstr(one->title));
    keep_screen(u"slide-"_s + q(no));
    if (no == 3) {
      const std::string before = slide();
      press_in_row("Try something");
      EXPECT_TRUE(window().tools().isVisible());
      type("lease keep-alive L1 --once");
      EXPECT_NE(session().branch().name, "main");
      keep_screen(u"trying"_s);
      press_page(Qt::Key_PageUp);
      EXPECT_EQ(slide(), before);
    }
    press_page(Qt::Key_PageDown);
  }
  window().resize(1024, 768);
  press_page(Qt::Key_PageUp);
  keep_screen(u"projector"_s);
  EXPECT_EQ(window().size(), QSize(1024, 768));
  EXPECT_TRUE(testing::is_in_sight(*shell().mark_row()->viewport()));
  press_in_row("Try something");
  EXPECT_EQ(window().size(), QSize(1024, 768));
  keep_screen(u"projector-trying"_s);
  window().resize(kLaptop);
  wait();
}

TEST_F(PresentingJourney, EachExportKeepsTitlesAndNotesAsText) {
  ASSERT_NO_FATAL_FAILURE(stage_lesson());
  user_.press(Qt::Key_6, Qt::ControlModifier);
  wait();
  export_as("PDF", u"slides.pdf"_s);
  EXPECT_EQ(q(contents(u"slides.pdf"_s)).count(u"/Type /Page\n"_s), 6);
  export_as("PNG", u"png"_s);
  EXPECT_EQ(QImage(file(u"png/mark-06.png"_s)).size(), QSize(1792, 1008));
  export_as("SVG", u"svg"_s);
  QXmlStreamReader svg(q(contents(u"svg/mark-04.svg"_s)));
  QString words;
  while (!svg.atEnd())
    words += svg.readNext() == QXmlStreamReader::Characters ? svg.text().toString() : QString();
  EXPECT_FALSE(svg.hasError());
  EXPECT_THAT(words.toStdString(), HasSubstr(kOddTitle));
  export_as("Markdown", u"report"_s);
  EXPECT_THAT(contents(u"report/report.md"_s), HasSubstr(R"(## 4. \<b\>Two\</b\>)"));
  export_as("web page", u"lesson.html"_s);
  const auto marks = session().interpreter().marks().all();
  ASSERT_TRUE(window().open(file(u"lesson.html"_s)));
  EXPECT_EQ(session().interpreter().marks().all(), marks);
  window().exports().write_marks(u"png"_s, file(u"svg"_s));
  EXPECT_THAT(window().notices().text().toStdString(), HasSubstr("exists already"));
}

// A lecture on watch, whose author goes back once by mistake, and later inserts a line near its beginning.
class WatchLectureJourney : public PresentingJourney {
 protected:
  void type_all(std::initializer_list<const char*> lines) {
    for (const char* line : lines) {
      type(line);
      EXPECT_FALSE(shell().console()->shows_transcript()) << line;
    }
  }
  void step(int times) {
    for (int i = 0; i < times; ++i) click(window().tools().step());
    wait();
  }
  void step_out() {
    user_.press(Qt::Key_F11, Qt::ShiftModifier);
    wait();
  }
  void mark_here(const char* panel, const char* title, const char* note) {
    captions_.push_back(user_.sentence().toStdString());
    mark(panel, title, note);
  }

  void stage_catching_up() {
    type_all({"settle", "put /cfg/mode blue", "put /cfg/mode green", "watch /cfg/mode --rev=1 &"});
    step_until("creates an unsynced watcher");
    mark_here("watchers", "A watch from the past begins unsynced", "It has history to read first.");
    step(1);
    mark_here("revisions", "The history is in the store", "The catch-up will read these records.");
    step_until("delivers");
    mark_here("watchers", "The client gets the old events", "They come in revision order.");
    type_all({"settle", "watch /svc/ --prefix", "watch /svc/api/ --prefix", "watch /node/a /node/m",
              "watch /cfg/ --prefix", "watch /task/ /task/z", "watch /svc/db/ --prefix",
              "put /svc/api/a up"});
    mark_here("interval-tree", "A write looks up its watchers",
              "The ranges are in an interval tree.");
  }

  void stage_losses() {
    type_all({"as c2: watch /log/ --prefix --slow --small-buffers", "repeat 10 put /log/x line"});
    mark_here("watchers", "A slow reader becomes a victim", "Writes do not wait for it.");
    type_all({"resume w8"});
    for (int i = 0; i < 9 && !user_.sentence().contains(u"victims to unsynced"_s); ++i) step_out();
    mark_here("watchers", "The victim has missed writes", "It must catch up like a new watcher.");
    step_out();
    click(window().tools().back());
    click(window().tools().back());
    type_all({"settle", "put /job/10.0.0.7/t0 install", "as c3: get /job/10.0.0.7/ --prefix",
              "put /job/10.0.0.7/t1 backup", "as c3: watch /job/10.0.0.7/ --prefix",
              "put /job/10.0.0.7/t2 upgrade", "settle"});
    mark_here("watchers", "A write between a get and a watch is lost", "c3 never hears of t1.");
    type_all({"compact 17", "as c3: watch /job/10.0.0.7/ --prefix --rev=16", "settle"});
    mark_here("revisions", "A compacted revision cannot be watched", "The client must read again.");
  }

  // Turns the wheel until the line is in sight.
  void insert_below(const std::string& words, const char* line) {
    shell().raise_panel(u"scenario"_s);
    for (int i = 0; i < 60 && !items("scenario").contains(words); ++i) {
      QWheelEvent wheel({20, 20}, {}, {}, QPoint(0, 120), Qt::NoButton, {}, Qt::NoScrollPhase,
                        false);
      QCoreApplication::sendEvent(view(u"scenario"_s).viewport(), &wheel);
      wait();
    }
    press_in("scenario", words);
    press_in("scenario", "Insert a line below");
    user_.type(q(line));
    wait();
  }

  std::vector<std::string> captions_;
};

TEST_F(WatchLectureJourney, AnEditReachesAllEightSlidesAndEachKeepsItsCaption) {
  ASSERT_NO_FATAL_FAILURE(stage_catching_up());
  ASSERT_NO_FATAL_FAILURE(stage_losses());
  ASSERT_NE(session().branch().name, "main");
  const auto staged = session().interpreter().marks().all();
  ASSERT_NO_FATAL_FAILURE(insert_below("put /cfg/mode green", "del /cfg/mode"));
  keep_screen(u"lecture-edited"_s);
  user_.press(Qt::Key_6, Qt::ControlModifier);
  wait();
  // The edit changes the numbers in a caption.
  const auto beginning = [](const std::string& caption) {
    return caption.substr(0, caption.find_first_of("0123456789", 12));
  };
  for (std::size_t i = 0; i < staged.size(); ++i) {
    const script::TimelineMark& now = *session().interpreter().marks().find(staged[i].name);
    SCOPED_TRACE(script::mark_command(now));
    EXPECT_GT(now.position, staged[i].position);
    EXPECT_EQ(now.lost, "");
    EXPECT_THAT(slide(), ::testing::AllOf(HasSubstr(now.title), HasSubstr(now.note),
                                          Not(HasSubstr("was added")),
                                          HasSubstr(beginning(captions_.at(i)))));
    keep_screen(u"lecture-slide-"_s + q(i + 1));
    press_in_row("Next slide (Page Down)");
    while (session().presenter().is_playing()) press_in_row("Next slide (Page Down)");
  }
  export_as("PNG", u"lecture"_s);
  EXPECT_EQ(QDir(file(u"lecture"_s)).entryList(QDir::Files).size(), 8);
  export_as("PDF", u"lecture.pdf"_s);
  EXPECT_EQ(q(contents(u"lecture.pdf"_s)).count(u"/Type /Page\n"_s), 8);
  export_as("Markdown", u"lecture-report"_s);
  EXPECT_THAT(contents(u"lecture-report/report.md"_s), HasSubstr("del /cfg/mode"));
}

TEST_F(WatchLectureJourney, WhatIsTriedStandsBesideTheSlidesWatcherAndTakesNoRoomFromIt) {
  ASSERT_NO_FATAL_FAILURE(stage_catching_up());
  ASSERT_NO_FATAL_FAILURE(stage_losses());
  user_.press(Qt::Key_6, Qt::ControlModifier);
  session().presenter().apply("marks go m7");
  wait();
  press_in_row("Try something");
  type_all({"as c3: watch /job/10.0.0.7/ --prefix --rev=16", "settle"});
  keep_screen(u"lecture-tried-7"_s);
  EXPECT_THAT(items("watchers"), ::testing::AllOf(HasSubstr("(w9)"), HasSubstr("(w10)")));
  session().presenter().apply("marks go m5");
  wait();
  press_in_row("Try something");
  const QSize size = view(u"watchers"_s).size();
  for (const char* line : {"crash n1", "resume w8", "run 3s"}) {
    type(line);
    EXPECT_FALSE(shell().console()->shows_transcript()) << line;
    EXPECT_EQ(view(u"watchers"_s).size(), size) << line;
  }
  keep_screen(u"lecture-tried-5"_s);
}

TEST_F(PresentingJourney, TheMuseumsTwoBestKnownBugsArePresentedAsTheyAre) {
  for (const char* name : {"A1-lost-delete", "A2-three-years"}) {
    ASSERT_TRUE(window().open(u"" ORRERY_SOURCE_DIR "/labs/museum/%1.crank"_s.arg(q(name))));
    window().show_view(WindowView::Lecture);
    wait();
    const auto marks = session().interpreter().marks().all();
    ASSERT_GE(marks.size(), 5U);
    for (const script::TimelineMark& one : marks) {
      EXPECT_THAT(slide(), HasSubstr(one.title));
      keep_screen(u"%1-%2"_s.arg(q(name), q(one.name)));
      press_page(Qt::Key_PageDown);
    }
    user_.press(Qt::Key_Escape);
  }
}

}  // namespace
}  // namespace orrery::gui
