// Workspace drives the real window as a user does, by mouse clicks and form fields, and counts the actions.
#pragma once

#include <QCheckBox>
#include <QComboBox>
#include <QListWidget>
#include <QMenuBar>

#include "gui/qt/pages/form_dialog.h"
#include "gui/qt/panels/console_panel.h"
#include "tests/gui/hands.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

// Starts at "Explore a cluster", then the empty cluster.
// An action is one click on a button or item, one menu choice, or one form field set.
class Workspace : public ::testing::Test {
 protected:
  void SetUp() override {
    user_.click(window().start().invitations()[1]);
    user_.click(window().notices().act_button());
  }
  void TearDown() override { apply_theme(Theme()); }

  MainWindow& window() { return user_.window(); }
  Session& session() { return user_.session(); }
  WindowShell& shell() { return window().shell(); }
  // Opens the panel first if it is absent.
  PanelStack& card(const QString& name) {
    if (shell().dock_area()->card_of(name) == nullptr) {
      shell().raise_panel(name);
      user_.settle();
    }
    return *shell().dock_area()->card_of(name);
  }
  PicturePanel& view(const QString& name) {
    return *qobject_cast<PicturePanel*>(shell().panel(name));
  }
  QString text_of(const QString& name) { return q(view(name).picture().text_twin()); }
  const server::VolatileState& member(std::uint32_t no) {
    return user_.world().member(no).running();
  }

  void run(std::initializer_list<const char*> commands) {
    for (const char* command : commands) {
      ASSERT_TRUE(session().execute(q(command)))
          << command << ": " << session().error_message().toStdString();
    }
    user_.settle();
  }

  void click(const QWidget* widget) {
    ++actions_;
    user_.click(widget);
  }

  void choose(const QString& menu, const QString& entry) {
    ++actions_;
    const QMenuBar* bar = window().menuBar();
    for (QAction* action : bar->actions()) {
      if (action->text().remove(u'&') != menu) continue;
      user_.click_at(bar->mapTo(&window(), bar->actionGeometry(action).center()));
    }
    user_.choose(entry);
  }

  void request(const QString& entry) {
    click(window().tools().request());
    user_.choose(entry);
  }

  void choose_from_link(const QString& panel, const QString& entry) {
    click(card(panel).link());
    user_.choose(entry);
  }

  QPoint in_window(const QString& panel, const Rect& area) {
    return view(panel).viewport()->mapTo(&window(), q(area.centre()).toPoint());
  }

  // Clicks the item of a view that runs a command beginning with these words.
  void click_command(const QString& panel, std::string_view command) {
    ++actions_;
    for (const Item& item : view(panel).picture().items) {
      if (item.is_button && item.command.starts_with(command))
        return user_.click_at(in_window(panel, item.area));
    }
    FAIL() << panel.toStdString() << " has no button for " << command;
  }

  void open_context_menu(QWidget* widget, QPoint place) {
    ++actions_;
    QContextMenuEvent event(QContextMenuEvent::Mouse, place, widget->mapToGlobal(place));
    QCoreApplication::sendEvent(widget, &event);
    user_.settle();
  }

  void open_context_menu(const QString& panel, Ref::Kind kind, std::string_view key = {}) {
    for (const Item& item : view(panel).picture().items) {
      if (item.ref.kind != kind || (!key.empty() && item.ref.text != key)) continue;
      return open_context_menu(view(panel).viewport(), q(item.area.centre()).toPoint());
    }
    FAIL() << panel.toStdString() << " does not show the item";
  }

  FormDialog* form() {
    for (QDialog* dialog : window().findChildren<QDialog*>()) {
      auto* found = dynamic_cast<FormDialog*>(dialog);
      if (found != nullptr && found->isVisible()) return found;
    }
    return nullptr;
  }

  // Types into a text field, or clicks the option that contains `value`.
  void set(const QString& name, const QString& value) {
    ++actions_;
    ASSERT_NE(form(), nullptr);
    QWidget* editor = form()->findChild<QWidget*>(name);
    ASSERT_TRUE(editor != nullptr && editor->isVisible()) << name.toStdString();
    if (auto* line = qobject_cast<QLineEdit*>(editor)) {
      line->selectAll();
      QTest::keyClicks(line, value);
    } else if (auto* combo = qobject_cast<QComboBox*>(editor)) {
      QTest::mouseClick(combo, Qt::LeftButton);
      // A combo box ignores a release that follows its opening within the double-click interval.
      QTest::qWait(QApplication::doubleClickInterval() + 50);
      click_row(*combo->view(), value);
    } else if (auto* list = qobject_cast<QListWidget*>(editor)) {
      click_row(*list, value);
    } else {
      QWidget* box = value.isEmpty() ? editor : editor->findChild<QCheckBox*>(value);
      QTest::mouseClick(box, Qt::LeftButton, {}, QPoint(8, box->height() / 2));
    }
    user_.settle();
  }

  static void click_row(QAbstractItemView& list, const QString& text, int column = 0) {
    const QModelIndexList rows = list.model()->match(list.model()->index(0, column),
                                                     Qt::DisplayRole, text, 1, Qt::MatchContains);
    ASSERT_FALSE(rows.isEmpty()) << text.toStdString();
    list.scrollTo(rows.front());
    const QRect row = list.visualRect(rows.front());
    const QPoint place(row.left() + 40, row.center().y());
    QTest::mouseMove(list.viewport(), place);
    QTest::mouseClick(list.viewport(), Qt::LeftButton, {}, place);
  }

  // Also checks that the form ran the command that it showed.
  void submit() {
    ++actions_;
    ASSERT_NE(form(), nullptr);
    const QString shown = form()->preview().section(u'\n', -1);
    QTest::mouseClick(form()->submit_button(), Qt::LeftButton);
    user_.settle();
    ASSERT_EQ(form(), nullptr) << shown.toStdString() << ": " << form()->error().toStdString();
    EXPECT_EQ(shown.mid(2).toStdString(), session().typed().back().toStdString());
    keep_picture();
  }

  void keep_picture() {
    const QString folder = qEnvironmentVariable("ORRERY_PICTURES");
    if (folder.isEmpty()) return;
    const char* test = ::testing::UnitTest::GetInstance()->current_test_info()->name();
    window().grab().save(u"%1/%2-action-%3.png"_s.arg(folder, q(test), q(actions_)));
  }

  void open_form(const QString& id) {
    if (const Button* button = window().tools().form_button(id)) return click(button);
    click(window().tools().request());
    user_.choose(with_capital(id));
  }

  const CheckStatus& invariant(std::string_view name) {
    return *std::ranges::find(session().checks(), name, &CheckStatus::invariant);
  }

  testing::WindowDriver user_{QSize(1440, 900)};
  int actions_ = 0;
};

}  // namespace orrery::gui
