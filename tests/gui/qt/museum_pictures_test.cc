// Tests the six panels at the violations of two museum scenarios (tests/gui/museum) and after the repair, in both
// themes and two sizes. ORRERY_PICTURES names a folder for the pictures.
#include <cstdlib>

#include <QDir>
#include <QScrollBar>
#include <QTableView>
#include <gtest/gtest.h>

#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/picture_panel.h"
#include "gui/qt/window/main_window.h"
#include "tests/gui/application.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

// What a panel must say, in words that are in sight.
struct ExpectedText {
  const char* panel;
  const char* text;
};

struct Stand {
  const char* name;
  const char* script;
  const char* question;  // stand where it is asked; empty = at the end
  std::uint32_t member;  // selected
  std::vector<ExpectedText> expected_texts;
};

void PrintTo(const Stand& stand, std::ostream* out) {
  *out << stand.name;
}

struct Look {
  QSize size;
  Theme::Mode mode;
  const char* name;
};

const std::array kLooks{Look{QSize(1280, 800), Theme::Mode::Light, "small-light"},
                        Look{QSize(1280, 800), Theme::Mode::Dark, "small-dark"},
                        Look{QSize(1920, 1200), Theme::Mode::Light, "large-light"},
                        Look{QSize(1920, 1200), Theme::Mode::Dark, "large-dark"}};

class MuseumPictures : public ::testing::TestWithParam<Stand> {
 protected:
  void SetUp() override { testing::application(); }

  static void settle_events() {
    for (int i = 0; i < 4; ++i) QCoreApplication::processEvents();
  }

  static void play(Session& session) {
    const Stand& stand = GetParam();
    ASSERT_TRUE(session.open_lab(QStringLiteral(ORRERY_SOURCE_DIR "/tests/gui/museum/") +
                                 QString::fromLatin1(stand.script)));
    const QString question = QString::fromLatin1(stand.question);
    while (true) {
      if (session.lab().waits_for_answer()) {
        const QString question_text = q(session.lab().question->question);
        if (!question.isEmpty() && question_text.startsWith(question)) break;
        session.lab_player().answer_lab(session.lab().question->right);
      }
      if (!session.lab_player().continue_lab()) break;
    }
    session.select({.kind = Ref::Kind::Member, .member = stand.member});
  }

  // The same for who scrolls to the right, too.
  static QString in_sight_at_both_ends(QWidget* panel) {
    QString out = in_sight(panel);
    auto* area = qobject_cast<QAbstractScrollArea*>(panel);
    if (area == nullptr || area->horizontalScrollBar()->maximum() == 0) return out;
    area->horizontalScrollBar()->setValue(area->horizontalScrollBar()->maximum());
    settle_events();
    out += in_sight(panel);
    area->horizontalScrollBar()->setValue(0);
    return out;
  }

  // The words of whatever lies wholly or partly in the panel's sight.
  static QString in_sight(QWidget* panel) {
    if (auto* table = qobject_cast<QTableView*>(panel)) {
      QString out;
      for (int row = 0; row < table->model()->rowCount(); ++row) {
        const QModelIndex index = table->model()->index(row, 1);
        if (!table->viewport()->rect().intersects(table->visualRect(index))) continue;
        out = out + table->model()->index(row, 0).data().toString() + u" "_s +
              index.data().toString() + u"\n"_s;
      }
      return out;
    }
    auto* pictures = qobject_cast<PicturePanel*>(panel);
    const QPointF from(pictures->horizontalScrollBar()->value(),
                       pictures->verticalScrollBar()->value());
    const QRectF seen(from, QSizeF(pictures->viewport()->size()));
    QString out;
    for (const Item& item : pictures->picture().items) {
      if (seen.contains(q(item.area))) out = out + q(item.name) + u"\n"_s;
    }
    return out;
  }

  static void keep(MainWindow& window, const Look& look, const char* panel) {
    const char* folder = std::getenv("ORRERY_PICTURES");
    if (folder == nullptr) return;
    const QString file =
        QString::fromLocal8Bit(folder) + u"/museum-"_s + QString::fromLatin1(GetParam().name) +
        u"-"_s + QString::fromLatin1(panel) + u"-"_s + QString::fromLatin1(look.name) + u".png"_s;
    EXPECT_TRUE(window.grab().save(file)) << file.toStdString();
  }
};

TEST_P(MuseumPictures, ThePanelsShowTheExpectedEvidenceOfEachHistoricalBug) {
  Session session;
  ASSERT_NO_FATAL_FAILURE(play(session));
  for (const Look& look : kLooks) {
    const Theme theme(look.mode);
    apply_theme(theme);
    MainWindow window(&session, theme);
    window.resize(look.size);
    window.show_view(WindowView::Debugger);
    window.show();
    settle_events();

    for (const ExpectedText& expected : GetParam().expected_texts) {
      const QString name = QString::fromLatin1(expected.panel);
      window.shell().reset_layout();
      window.shell().raise_panel(name);
      window.shell().dock_area()->toggle_maximized(
          q(find_panel(expected.panel, [&](std::string_view one) {
            return window.shell().panel_names().contains(q(one));
          })));
      settle_events();
      const QString text = in_sight_at_both_ends(window.shell().panel(name));
      EXPECT_TRUE(text.contains(QString::fromUtf8(expected.text)))
          << look.name << ", " << expected.panel << " lacks \"" << expected.text << "\":\n"
          << text.toStdString();
      keep(window, look, expected.panel);
    }
  }
  apply_theme(Theme());
}

const Stand kA1{
    .name = "A1",
    .script = "lost-delete.crank",
    .question = "No error, no event, for ever.",
    .member = 1,
    .expected_texts = {
        {"checks", "\u2717 A watch misses nothing: n1: the compaction at 7 removed"},
        {"evidence", "write delete k1, via n1, n1 \u2717 no trace"},
        {"revisions",
         "k1 at revision 7, deleted; acknowledged to a client, but this member has no"},
        {"pages",
         "a restart would find: revisions {3,4,5,6}, compaction scheduled at 7 and finished at 7"},
        {"watchers", "(late), watches "},
        {"watchers", ": awaits new events"},
        {"auth", "No user and no role yet"}}};

const Stand kA1Mended{
    .name = "A1-mended",
    .script = "lost-delete.crank",
    .question = "",
    .member = 1,
    .expected_texts = {{"checks", "\u2713 Election Safety"},
                       {"evidence", "write delete k1, via n1, n1 \u2713"},
                       {"revisions", "k1 at revision 7, deleted"},
                       {"pages",
                        "a restart would find: revisions {3,4,5,6,7 (tombstone)}, compaction "
                        "scheduled at 7 and finished at 7"},
                       {"watchers", "(late), watches "},
                       {"watchers", ": received rev 7; awaits new events"},
                       {"auth", "No user and no role yet"}}};

const Stand kA2{
    .name = "A2",
    .script = "three-years.crank",
    .question = "Both reads were linearizable",
    .member = 3,
    .expected_texts = {
        {"checks", "\u2717 Equal auth revision: n3 has auth revision 7"},
        {"evidence", "Violated invariants, earliest first"},
        {"revisions", "/t/1 at revision 4, put x; acknowledged to a client, but this"},
        {"pages", "a restart would find: revisions {2,3}, consistent index 12, auth revision 6"},
        {"watchers", "synced"},
        {"auth", "n3: auth revision 7, diverged"}}};

const Stand kA2Mended{
    .name = "A2-mended",
    .script = "three-years.crank",
    .question = "",
    .member = 4,
    .expected_texts = {{"checks", "! Equal auth revision: holds again, but was violated"},
                       {"evidence", "Violated invariants, earliest first"},
                       {"revisions", "/t/1 at revision 4, put"},
                       {"pages", "a restart would find: revisions {2,3,4,5,6}"},
                       {"watchers", "synced"},
                       {"auth", "Yes: allowed by role root"}}};

INSTANTIATE_TEST_SUITE_P(Stands, MuseumPictures, ::testing::Values(kA1, kA1Mended, kA2, kA2Mended));

}  // namespace
}  // namespace orrery::gui
