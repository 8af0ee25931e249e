// Every entry of every menu, once, by clicks from the bar down to it: each does something, or says why it can't.
#include <QClipboard>
#include <QMenuBar>
#include <QTemporaryDir>
#include <QtTest>
#include <gtest/gtest.h>

#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

using testing::ProgramApi;

// The words of the entries that lead to it, from the bar on.
using EntryPath = QStringList;

void gather_entries(const QList<QAction*>& entries, const EntryPath& before,
                    std::vector<EntryPath>& out) {
  for (const QAction* entry : entries) {
    if (entry->isSeparator() || !entry->isEnabled()) continue;
    const EntryPath path = before + EntryPath{entry->text()};
    if (entry->menu() == nullptr) {
      out.push_back(path);
      continue;
    }
    Q_EMIT entry->menu()->aboutToShow();
    gather_entries(entry->menu()->actions(), path, out);
  }
}

class MenuEntries : public ::testing::Test {
 protected:
  void SetUp() override {
    testing::application();
    QApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
    QApplication::setQuitOnLastWindowClosed(false);
    hands_ = std::make_unique<ProgramApi>();
    ASSERT_TRUE(QDir::setCurrent(folder_.path()));
  }

  void TearDown() override {
    hands_->session().execute(u"door close"_s);
    QDir::setCurrent(before_);  // labs are looked for from there
    apply_theme(Theme());
  }

  // What stood open goes; the entry finds a view and a theme that it can change.
  void begin_again(WindowView view, Theme::Mode mode) {
    while (QWidget* popup = QApplication::activePopupWidget()) popup->close();
    for (QDialog* dialog : hands_->window().findChildren<QDialog*>()) dialog->close();
    MainWindow& window = hands_->window();
    if (window.tour().isVisible()) window.tour().end();
    window.player().stop();
    window.player().set_pace(1);
    hands_->session().begin_again();
    hands_->session().execute(u"until leader != none within 5s"_s);
    hands_->session().execute(u"put hello world1 &"_s);
    window.show();
    window.activateWindow();
    if (window.theme().mode() != mode) window.set_theme(Theme(mode));
    window.show_view(view);
    ProgramApi::settle();
  }

  // Whatever an entry could change.
  QString look() {
    MainWindow& window = hands_->window();
    Session& session = hands_->session();
    QStringList out{window.isVisible() ? u"open"_s : u"closed"_s,
                    q(static_cast<int>(window.view())),
                    q(static_cast<int>(window.theme().mode())),
                    q(window.theme().scale()),
                    q(window.player().pace()),
                    q(static_cast<int>(window.player().is_playing())),
                    q(session.console().size()),
                    q(session.position()),
                    q(static_cast<int>(session.has_pinned_base())),
                    q(static_cast<int>(session.detail())),
                    window.notices().words(),
                    window.tour().isVisible() ? u"tour"_s : QString(),
                    QApplication::clipboard()->text().left(40)};
    const QWidget* focus = QApplication::focusWidget();
    out << (focus == nullptr ? QString() : focus->accessibleName() + focus->objectName());
    for (const QDialog* dialog : window.findChildren<QDialog*>()) {
      if (dialog->isVisible()) out << dialog->windowTitle() << u"dialog"_s;
    }
    if (window.view() == WindowView::Debugger) {
      for (const QString& name : window.debugger().panel_names()) {
        if (!window.debugger().panel(name)->visibleRegion().isEmpty()) out << name;
      }
    }
    return out.join(u'|');
  }

  // False = it can't be reached by clicks.
  bool click_through(const EntryPath& path) {
    const QMenuBar* bar = hands_->window().menuBar();
    const auto named = [](const QList<QAction*>& entries, const QString& words) -> QAction* {
      const auto at = std::ranges::find(entries, words, &QAction::text);
      return at == entries.end() ? nullptr : *at;
    };
    QAction* entry = named(bar->actions(), path.front());
    hands_->click_at(bar->mapTo(&hands_->window(), bar->actionGeometry(entry).center()));
    for (const QString& words : path.mid(1)) {
      QMenu* menu = entry->menu();
      if (!QTest::qWaitFor([menu] { return QApplication::activePopupWidget() == menu; }, 2'000)) {
        return false;
      }
      entry = named(menu->actions(), words);
      if (entry == nullptr) return false;
      const QPoint place = menu->actionGeometry(entry).center();
      if (!menu->rect().contains(place)) return false;
      QTest::mouseClick(menu, Qt::LeftButton, Qt::NoModifier, place);
    }
    ProgramApi::settle();
    return true;
  }

  // To where the crank is the reader's, and one step on.
  static void go_to_task(Session& session) {
    for (int i = 0; i < 20 && !session.lab().task; ++i) {
      if (session.lab().waits_for_answer()) session.answer_lab(session.lab().question->right);
      session.continue_lab();
    }
    session.execute(u"step"_s);
    ProgramApi::settle();
  }

  // In one of two surroundings, since "Dark" does nothing in the dark.
  bool does_something(const EntryPath& path) {
    struct Surroundings {
      WindowView view;
      Theme::Mode mode;
    };
    for (const auto& [view, mode] : {Surroundings{WindowView::Debugger, Theme::Mode::Light},
                                     Surroundings{WindowView::Storage, Theme::Mode::Dark}}) {
      begin_again(view, mode);
      const bool is_of_a_part = path.back().contains(u"part"_s);
      if (is_of_a_part || path.back().contains(u"the lab"_s)) {
        EXPECT_TRUE(hands_->window().open(testing::lab_path("01-first-watch")));
        ProgramApi::settle();
      }
      if (is_of_a_part) go_to_task(hands_->session());
      const QString before = look();
      if (!click_through(path)) return false;
      if (look() != before) return true;
    }
    return false;
  }

  QString before_ = QDir::currentPath();
  QTemporaryDir folder_;
  std::unique_ptr<ProgramApi> hands_;
};

TEST_F(MenuEntries, EachDoesWhatItSaysWhenItIsClicked) {
  begin_again(WindowView::Story, Theme::Mode::Light);
  std::vector<EntryPath> all;
  gather_entries(hands_->window().menuBar()->actions(), {}, all);
  EXPECT_GT(all.size(), 100U);
  // Motion is seen when something moves.
  const QStringList unseen{u"Nothing moves: changes are ringed"_s, u"Messages travel"_s};
  for (const EntryPath& path : all) {
    if (unseen.contains(path.back())) continue;
    EXPECT_TRUE(does_something(path)) << path.join(u" > "_s).toStdString();
  }
}

}  // namespace
}  // namespace orrery::gui
