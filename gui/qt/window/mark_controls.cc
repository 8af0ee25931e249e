#include "gui/qt/window/mark_controls.h"

#include <utility>

#include <QDialog>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/panels/choice_menu.h"
#include "gui/session/mark_keeper.h"
#include "gui/session/presenter.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

MarkControls::MarkControls(const WindowContext& context, Exports* exports)
    : WindowPart(context), exports_(exports) {
  session_->marks().set_view_source([this] { return shown_view(); });
  tick_.setSingleShot(true);
  connect(&tick_, &QTimer::timeout, this, [this] { apply(u"marks tick"_s); });
  connect(session_, &Session::panel_focus_requested, this, [this](const QString& action) {
    if (is_mark_action(action.toStdString())) apply(action);
  });
  connect(pages_, &PageStack::shell_created, this, &MarkControls::watch_panels);
  connect(pages_, &PageStack::view_changed, this, &MarkControls::follow_layout);
  for (const auto signal :
       {&Session::explanation_changed, &Session::runs_changed, &Session::lab_changed})
    connect(session_, signal, this, &MarkControls::follow_session);
  connect(session_, &Session::cursor_moved, this, [this] {
    if (!session_->is_stepping()) touched_.clear();
  });
}

// The session may outlive the window.
MarkControls::~MarkControls() {
  session_->marks().set_view_source({});
}

void MarkControls::watch_panels() {
  for (const auto& [name, face] : pages_->shell().dock_area()->faces()) {
    if (const auto* panel = qobject_cast<PicturePanel*>(face.widget)) {
      on_events(panel->viewport(), {QEvent::MouseButtonPress, QEvent::Wheel},
                [this, name] { touched_ = name; });
    }
  }
}

ShownView MarkControls::shown_view() const {
  WindowShell& shell = pages_->shell();
  std::vector<std::string> shown;
  for (const auto& [name, face] : shell.dock_area()->faces()) {
    if (face.widget->isVisibleTo(&shell)) shown.push_back(name.toStdString());
  }
  const std::string name = session_->marks().view_to_mark(shown, touched_.toStdString());
  const auto* panel = qobject_cast<PicturePanel*>(shell.panel(q(name)));
  return {name, panel->member(), session_->selected(), panel->view_state()};
}

void MarkControls::follow_layout() {
  const bool is_in_lecture = pages_->view() == WindowView::Lecture;
  if (std::exchange(is_in_lecture_, is_in_lecture) != is_in_lecture) {
    session_->presenter().apply(is_in_lecture ? "marks start" : "marks stop");
    if (session_->presenter().shows_slide()) notices_->dismiss(Notice::Topic::Hint);
  }
  follow_session();
}

void MarkControls::follow_session() {
  const Presenter& presenter = session_->presenter();
  pages_->tools().setHidden(presenter.shows_slide());
  if (presenter.is_playing() && !tick_.isActive()) tick_.start(kMarkTickMillis);
  const bool is_new =
      std::exchange(showings_, session_->marks().showings()) != session_->marks().showings();
  if (!pages_->shows_shell()) return;
  pages_->shell().follow_presenter();
  const bool is_trying = presenter.is_presenting() && !presenter.shows_slide();
  if (std::exchange(is_trying_, is_trying) != is_trying && is_trying) {
    pages_->shell().feature_panel(q(presenter.slide_view().name));
    bring_back(presenter.slide_view());
  } else if (is_new && !presenter.shows_slide()) {
    bring_back(session_->marks().shown_view());
  }
}

void MarkControls::bring_back(const ShownView& view) {
  auto* panel = qobject_cast<PicturePanel*>(pages_->shell().panel(q(view.name)));
  if (panel == nullptr) return;
  touched_ = q(view.name);
  const std::vector<std::string> actions = actions_leading_to(view.state);
  pages_->shell().raise_panel(touched_);
  // Drawing lets the panel notice its new member first, which would undo a scroll position.
  panel->picture();
  panel->change_view("reset");
  for (const std::string& action : actions) panel->change_view(action);
}

void MarkControls::apply(const QString& action) {
  const QString verb = action.section(u' ', 1, 1);
  const QString argument = action.section(u' ', 2);
  if (verb != u"tick"_s) player_->stop();
  if (verb == u"add"_s) return add_mark();
  if (verb == u"edit"_s) return edit_mark(argument);
  if (verb == u"menu"_s) return offer_exports();
  if (verb == u"export"_s) return exports_->save_marks(argument);
  if (verb == u"present"_s) return pages_->show_view(WindowView::Lecture);
  if (verb == u"leave"_s) return pages_->go_back();
  session_->presenter().apply(action.toStdString());
  follow_session();
}

void MarkControls::add_mark() {
  const QString name = q(session_->marks().mark_here());
  if (name.isEmpty()) return;
  notices_->show_notice({.message = phrase("This step is marked."),
                         .act = phrase("Add a title and a note"),
                         .on_act = [this, name] { edit_mark(name); }});
}

void MarkControls::edit_mark(const QString& name) {
  const script::TimelineMark* mark = session_->interpreter().marks().find(name.toStdString());
  if (mark == nullptr) return;
  auto* dialog = new QDialog(window_);
  dialog->setObjectName(u"mark-dialog"_s);
  dialog->setAttribute(Qt::WA_DeleteOnClose);
  dialog->setWindowTitle(phrase("Mark %1").arg(name));
  dialog->setMinimumWidth(whole(appearance_->theme(), 480));
  auto* form = new QFormLayout(dialog);
  auto* title = new QLineEdit(q(mark->label()), dialog);
  auto* note = new QPlainTextEdit(q(mark->note), dialog);
  note->setTabChangesFocus(true);
  form->addRow(phrase("&Title"), title);
  form->addRow(phrase("&Note"), note);
  if (!mark->warning().empty()) {
    auto* warning = new QLabel(q(mark->warning()) + phrase(" OK removes this notice."), dialog);
    warning->setTextFormat(Qt::PlainText);
    warning->setWordWrap(true);
    form->addRow(warning);
  }
  auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, dialog);
  form->addRow(buttons);
  connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
  connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
  connect(dialog, &QDialog::accepted, this, [this, name, title, note] {
    session_->marks().rewrite(name.toStdString(), title->text().toStdString(),
                              note->toPlainText().toStdString());
  });
  title->selectAll();
  dialog->open();
}

void MarkControls::offer_exports() {
  QMenu* menu = new_popup(window_);
  add_choices(*menu, MarkKeeper::export_choices(), appearance_->theme(),
              [this](const scene::Choice& choice) { apply(q(choice.look)); });
  const QWidget* row = pages_->shell().mark_row();
  const QSize size = menu->sizeHint();
  menu->popup(row->mapToGlobal(QPoint(row->width() - size.width(), -size.height())));
}

}  // namespace orrery::gui
