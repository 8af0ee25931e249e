// Tests that no text is truncated or overlaps on any screen, in both themes, two display sizes and two font sizes.
// ORRERY_PICTURES names a folder for the pictures.
#include <algorithm>
#include <functional>

#include <QDir>
#include <QTemporaryDir>
#include <gtest/gtest.h>

#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/start_page/bug_gallery.h"
#include "gui/qt/window/main_window.h"
#include "gui/scene/queries/search_by_name.h"
#include "platform/files.h"
#include "tests/gui/application.h"
#include "tests/gui/texts.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

struct Screen {
  const char* name;
  std::function<void(Session&)> prepare;
  std::function<void(MainWindow&)> show;
};

void PrintTo(const Screen& screen, std::ostream* out) {
  *out << screen.name;
}

void type(Session& session, std::initializer_list<const char*> lines) {
  for (const char* line : lines) {
    ASSERT_TRUE(session.execute(QString::fromLatin1(line))) << line;
  }
}

void find(Session& session, const QString& text) {
  const auto found = find_things(session.world(), 1, text.toStdString(), 1);
  ASSERT_FALSE(found.empty()) << text.toStdString();
  session.select(found.front().ref);
}

// Up to the lab's first task, its question answered.
void open_lab(Session& session, const char* name, std::size_t part) {
  ASSERT_TRUE(session.open_lab(testing::lab_path(name), Stepping::Reader));
  if (part > 0) session.lab_player().begin_part(part);
  for (int i = 0; i < 9 && !session.lab().task; ++i) {
    if (session.lab().waits_for_answer())
      session.lab_player().answer_lab(session.lab().question->right);
    session.lab_player().continue_lab();
  }
}

void elect(Session& session) {
  type(session, {"cluster 3", "until leader != none within 5s", "put hello world1", "settle"});
}

QString& members_folder() {
  static QString folder;
  return folder;
}

// Process 1 hears of a value that was gone.
constexpr std::string_view kClients =
    "INFO  jepsen.util - 0 :invoke :write 1\nINFO  jepsen.util - 0 :ok :write 1\n"
    "INFO  jepsen.util - 2 :invoke :cas [1 5]\nINFO  jepsen.util - 0 :invoke :write 2\n"
    "INFO  jepsen.util - 0 :ok :write 2\nINFO  jepsen.util - 2 :info :cas :timed-out\n"
    "INFO  jepsen.util - 1 :invoke :read nil\nINFO  jepsen.util - 1 :ok :read 1\n";

QString history_file() {
  static const QTemporaryDir folder;
  return folder.filePath(u"clients.log"_s);
}

void show_overview(MainWindow& window) {
  window.show_view(WindowView::Overview);
}

const std::vector<Screen>& screens() {
  static const std::vector<Screen> all{
      {"01-start", [](Session&) {},
       [](MainWindow& window) { window.show_view(WindowView::Start); }},
      {"15-symptoms", [](Session&) {},
       [](MainWindow& window) {
         window.show_view(WindowView::Symptoms);
         window.pages().gallery().query()->setText(u"lost write on v3.5.4"_s);
       }},
      {"02-overview",
       [](Session& session) {
         open_lab(session, "01-first-watch", 1);
         type(session, {"put hello world2 --via=n1 &", "step story 2"});
       },
       show_overview},
      {"03-cut",
       [](Session& session) {
         elect(session);
         type(session, {"partition n3", "put a 1 --via=n3 &",
                        "until n1.role == leader or n2.role == leader within 5s"});
         session.select({.kind = Ref::Kind::Member, .member = 3});
       },
       show_overview},
      {"04-message",
       [](Session& session) {
         elect(session);
         type(session, {"put hello world2 &", "until messages(n3->n1, MsgApp) == 1 within 1s"});
         find(session, u"MsgApp"_s);
       },
       show_overview},
      {"05-watch",
       [](Session& session) {
         elect(session);
         type(session,
              {"watch hello --via=n1 --name slow --window 200 &", "watch a --prefix --via=n1 &",
               "settle", "pause slow", "repeat 40 put hello v% &", "run 1s"});
         session.select({.kind = Ref::Kind::Member, .member = 1});
       },
       [](MainWindow& window) {
         window.show_view(WindowView::Overview);
         window.shell().feature_panel(u"watchers"_s);
       }},
      {"06-storage",
       [](Session& session) {
         elect(session);
         type(session, {"put hello world2 &", "step 12"});
       },
       [](MainWindow& window) { window.show_view(WindowView::Storage); }},
      {"06-requests-why", elect,
       [](MainWindow& window) {
         window.show_view(WindowView::Requests);
         window.shell().toggle_why();
       }},
      {"07-engine", [](Session& session) { open_lab(session, "01-first-watch", 1); },
       [](MainWindow& window) { window.show_view(WindowView::Debugger); }},
      {"08-defect",
       [](Session& session) {
         type(session,
              {"cluster 1 --bug mvcc_restore_ignores_lone_tombstone --compaction-batch-limit 5",
               "settle", "repeat 5 put k% v%", "del k1", "settle", "hold n1 compact", "compact 7",
               "repeat 7 fire n1 compact", "crash n1", "restart n1", "release", "settle"});
       },
       show_overview},
      {"08-fork",
       [](Session& session) {
         elect(session);
         type(session, {"crash n1", "run 2s"});
         session.scrub(session.position() - 60);
         type(session, {"crash n2", "run 2s"});
       },
       [](MainWindow& window) {
         window.show_view(WindowView::Overview);
         window.shell().compare_with(u"main"_s);
       }},
      {"09-time",
       [](Session& session) {
         elect(session);
         type(session, {"put hello world2", "crash n3", "run 3s", "put hello world3"});
       },
       [](MainWindow& window) {
         window.show_view(WindowView::Overview);
         window.shell().feature_panel(u"messages"_s);
       }},
      {"10-lecture",
       [](Session& session) {
         elect(session);
         type(session, {"put hello world2 &", "step story 2"});
       },
       [](MainWindow& window) { window.show_view(WindowView::Lecture); }},
      // n3 was cut off when the last two keys were written.
      {"12-members",
       [](Session& session) {
         static const QTemporaryDir folder;
         const QString to = folder.path();
         elect(session);
         type(session, {"run 300ms"});
         ASSERT_TRUE(session.execute(u"eject n3 %1/n3"_s.arg(to)));
         type(session,
              {"partition n3 | n1 n2", "until n1.role == leader or n2.role == leader within 9s",
               "put b 2 --via=n1", "put c 3 --via=n1", "run 300ms"});
         ASSERT_TRUE(session.execute(u"eject n1 %1/n1"_s.arg(to)));
         ASSERT_TRUE(session.execute(u"eject n2 %1/n2"_s.arg(to)));
         session.select({});
         members_folder() = to;
       },
       [](MainWindow& window) {
         ASSERT_TRUE(window.open(members_folder()));
         window.shell().feature_panel(u"members"_s);
       }},
      {"15-history",
       [](Session&) { ASSERT_TRUE(platform::write_file(history_file().toStdString(), kClients)); },
       [](MainWindow& window) { ASSERT_TRUE(window.open(history_file())); }},
      {"13-result",
       [](Session& session) {
         open_lab(session, "01-first-watch", 0);
         type(session, {"put hello world2", "settle"});
       },
       [](MainWindow& window) { window.show_view(WindowView::Result); }},
  };
  return all;
}

class Screens : public ::testing::TestWithParam<Screen> {};

void keep(MainWindow& window, const Theme& theme) {
  const QString folder = qEnvironmentVariable("ORRERY_PICTURES");
  if (folder.isEmpty()) return;
  const QString name = u"%1-%2-%3-%4.png"_s.arg(
      QString::fromLatin1(Screens::GetParam().name), q(window.width()),
      theme.mode() == Theme::Mode::Dark ? u"dark"_s : u"light"_s, q(theme.scale()));
  EXPECT_TRUE(window.grab().save(QDir(folder).filePath(name)));
}

TEST_P(Screens, EveryScreenIsLegibleAtEachWindowSizeTextScaleAndTheme) {
  testing::application();
  Session session;
  GetParam().prepare(session);
  for (const QSize size : {QSize(1280, 800), QSize(1920, 1080)}) {
    for (const int percent : {100, 150, 200}) {
      for (const Theme::Mode mode : {Theme::Mode::Light, Theme::Mode::Dark}) {
        const Theme theme(mode, percent);
        apply_theme(theme);
        MainWindow window(&session, theme);
        window.resize(size);
        GetParam().show(window);
        window.show();
        for (int i = 0; i < 12; ++i) QCoreApplication::processEvents();
        EXPECT_EQ(testing::find_text_problems(window).join(u"\n"_s).toStdString(), "")
            << size.width() << ", " << percent << " %";
        keep(window, theme);
      }
    }
  }
  apply_theme(Theme());
}

INSTANTIATE_TEST_SUITE_P(OfTheWindow, Screens, ::testing::ValuesIn(screens()),
                         [](const auto& screen) {
                           std::string name = screen.param.name;
                           std::ranges::replace(name, '-', '_');
                           return name;
                         });

}  // namespace
}  // namespace orrery::gui
