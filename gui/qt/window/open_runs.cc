#include "gui/qt/window/open_runs.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include <QMenu>
#include <QMenuBar>
#include <QMessageBox>
#include <QPushButton>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/save_dialog.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/start_page/story_page.h"
#include "gui/scene/views/slide_view.h"
#include "gui/session/presenter.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kRunNameWidth = 200;  // units: pixels; a lab's name may be longer

QString run_label(const OpenRun& run, const QString& name) {
  if (run.is_edited) return phrase("%1, edited").arg(name);
  return run.file.empty() ? name : phrase("%1, saved").arg(name);
}

struct UnsavedQuestion {
  QString text;
  QString save;  // the labels of the buttons
  QString discard;
};

void ask_about_unsaved(QWidget* window, const UnsavedQuestion& question,
                       const std::function<void()>& save, const std::function<void()>& discard) {
  auto* box = new QMessageBox(QMessageBox::NoIcon, phrase("Orrery"), question.text,
                              QMessageBox::Cancel, window);
  box->setTextFormat(Qt::PlainText);
  box->setAttribute(Qt::WA_DeleteOnClose);
  QPushButton* save_button = box->addButton(question.save, QMessageBox::AcceptRole);
  box->setDefaultButton(save_button);
  QObject::connect(save_button, &QAbstractButton::clicked, window, save, Qt::QueuedConnection);
  QObject::connect(box->addButton(question.discard, QMessageBox::DestructiveRole),
                   &QAbstractButton::clicked, window, discard, Qt::QueuedConnection);
  box->open();
}

}  // namespace

OpenRuns::OpenRuns(const WindowContext& context)
    : WindowPart(context),
      runs_(new Button(&appearance_->theme(), Button::Kind::Link, Icon::None, {},
                       window_->menuBar())),
      shown_run_(session_->switcher().current_run().id) {
  runs_->set_compact(true);
  runs_->set_opens(true);
  runs_->set_color(Color::Muted);
  runs_->setToolTip(phrase("The open runs"));
  connect(runs_, &QAbstractButton::clicked, this, &OpenRuns::show_open_runs);
  connect(session_, &Session::runs_changed, this, &OpenRuns::follow_runs);
  connect(pages_, &PageStack::view_changed, this, &OpenRuns::refresh_title);
  // Queued, so that the menu bar has its new size.
  connect(appearance_, &Appearance::theme_changed, this, &OpenRuns::place_in_menu_bar,
          Qt::QueuedConnection);
}

void OpenRuns::refresh_title() {
  const OpenRun run = session_->switcher().current_run();
  const std::size_t count = session_->switcher().open_runs().size();
  const bool has_own_run = pages_->view() == WindowView::Start ||
                           pages_->view() == WindowView::BugStory ||
                           pages_->view() == WindowView::Book;
  const bool has_run = !has_own_run || count > 1 || run.is_edited;
  // On a page with runs of its own, the name of an open run would pass for the page's.
  QString name = pages_->view() == WindowView::BugStory ? pages_->story().title() : QString();
  if (!has_own_run) name = q(run.name) + (run.is_edited ? u"*"_s : QString());
  // Qt reads "[*]" in a title as a placeholder, unless it is doubled.
  name.replace(u"[*]"_s, u"[*][*]"_s);
  window_->setWindowTitle(name.isEmpty() ? u"Orrery"_s : QString(name + u" \u2014 Orrery"_s));
  const int name_width = run.is_lab ? window_->width() * 2 / 5 : kRunNameWidth;
  QString label =
      run_label(run, window_->fontMetrics().elidedText(q(run.name), Qt::ElideMiddle, name_width));
  if (count > 1) label += phrase(" (%1 runs open)").arg(count);
  if (pages_->view() == WindowView::BugStory || pages_->view() == WindowView::Book)
    label = phrase("Open runs (%1)").arg(count);
  if (label != runs_->text()) runs_->set_label(Icon::None, label);
  runs_->setVisible(has_run);
  place_in_menu_bar();
}

// The name of the run is at the right of the menu bar, and notices use the space between it and the menus. A
// lecture has no menu bar, so there they lie over the window's lower edge.
void OpenRuns::place_in_menu_bar() {
  QMenuBar* bar = window_->menuBar();
  if (pages_->view() == WindowView::Lecture) {
    const int high = notices_->minimumSizeHint().height();
    const int marks =
        session_->presenter().is_presenting() ? whole(appearance_->theme(), kMarkRowHeight) : 0;
    return notices_->stand_in(window_,
                              QRect(0, window_->height() - high - marks, window_->width(), high));
  }
  const QList<QAction*> menus = bar->actions();
  const int left = menus.isEmpty() ? 0 : bar->actionGeometry(menus.back()).right() + 16;
  // Large text needs more than the menus do.
  const int least = std::max(notices_->minimumSizeHint().height(), runs_->sizeHint().height() + 3);
  bar->setMinimumHeight(least);
  const int high = std::max(bar->height(), least);
  const int available_width = std::max(0, bar->width() - left);
  // In a narrow window the name gives its room to the notices, and an icon opens the list of runs.
  runs_->set_bare(false);
  runs_->set_label(Icon::None, runs_->text());
  const int notice_width = whole(appearance_->theme(), 480);
  if (runs_->sizeHint().width() > std::max(available_width / 3, available_width - notice_width)) {
    runs_->set_bare(true);
    runs_->set_label(Icon::Folder, runs_->text());
  }
  const int name = runs_->isHidden() ? 0 : std::min(available_width, runs_->sizeHint().width() + 8);
  runs_->setGeometry(bar->width() - name, 1, std::max(0, name - 8), high - 3);
  notices_->stand_in(bar, QRect(left, 0, available_width - name, high));
}

// A run that opens beside an edited one says so, because the edited one is no longer on screen.
void OpenRuns::follow_runs() {
  const std::vector<OpenRun> runs = session_->switcher().open_runs();
  const RunId left = std::exchange(shown_run_, session_->switcher().current_run().id);
  const bool is_new = std::exchange(run_count_, runs.size()) < runs.size();
  const auto before = std::ranges::find(runs, left, &OpenRun::id);
  if (left != shown_run_) notices_->dismiss(Notice::Topic::Beside);
  // After a page such as the book, "Go back" would seem to lead to that page.
  if (pages_->shows_shell() && is_new && left != shown_run_ && before != runs.end() &&
      before->is_edited) {
    notices_->show_notice({.topic = Notice::Topic::Beside,
                           .message = phrase("%1 is still open.").arg(q(before->name)),
                           .act = phrase("Go back to it"),
                           .on_act = [this, left] { show_run(left); }});
  }
  refresh_title();
}

void OpenRuns::show_run(RunId id) {
  player_->stop();
  // Showing a layout closes the map, which the other run may have open.
  pages_->return_to_shell();
  if (session_->switcher().switch_run(id)) pages_->main_part()->setFocus();
}

void OpenRuns::show_next_run() {
  const std::vector<OpenRun> runs = session_->switcher().open_runs();
  const auto current = std::ranges::find(runs, true, &OpenRun::is_current);
  show_run(current + 1 == runs.end() ? runs.front().id : (current + 1)->id);
}

void OpenRuns::show_open_runs() {
  auto* menu = new_popup(window_);
  for (const OpenRun& run : session_->switcher().open_runs()) {
    QString label = run_label(run, q(run.name));
    // A lab's last command may be the fault that the student is to find.
    if (!run.is_lab) label += u'\t' + q(session_->switcher().describe_run(run.id));
    QAction* action =
        menu->addAction(without_mnemonics(label), this, [this, id = run.id] { show_run(id); });
    action->setCheckable(true);
    action->setChecked(run.is_current);
  }
  menu->addSeparator();
  menu->addActions(list_actions_);
  drop_down(*menu, *runs_);
}

void OpenRuns::save_run(const std::function<void()>& then) {
  if (session_->switcher().current_run().file.empty()) return save_run_as(then);
  const Result<void> saved = session_->files().save();
  if (!saved) return notices_->complain(saved.error());
  if (then) then();
}

void OpenRuns::save_run_as(const std::function<void()>& then) {
  const QString file = q(session_->switcher().current_run().file);
  ask_where_to_save(window_,
                    {phrase("Save %1").arg(q(session_->switcher().current_run().name)),
                     file.isEmpty() ? u"my.orrery"_s : file, phrase("Runs (*.orrery)")},
                    [this, then](const QString& chosen) {
                      const Result<void> saved = session_->files().save_as(chosen.toStdString());
                      if (!saved) return notices_->complain(saved.error());
                      if (then) then();
                    });
}

// Calls `then` once the current run is saved or the user has agreed to lose its changes.
void OpenRuns::when_saved(const std::function<void()>& then) {
  const OpenRun run = session_->switcher().current_run();
  if (!run.is_edited) return then();
  ask_about_unsaved(
      window_,
      {phrase("%1 has changes that are not saved.").arg(q(run.name)),
       run.file.empty() ? phrase("Save\u2026") : phrase("Save"), phrase("Don't save")},
      [this, then] { save_run(then); }, then);
}

void OpenRuns::close_run() {
  player_->stop();
  when_saved([this, id = session_->switcher().current_run().id] {
    const bool is_last = session_->switcher().open_runs().size() == 1;
    if (session_->switcher().close_run(id, Unsaved::Discard) && is_last)
      pages_->show_view(WindowView::Start);
  });
}

bool OpenRuns::prepare_to_quit() {
  if (asks_ && !may_quit()) return false;
  if (kept_ != nullptr) kept_->end();
  return true;
}

bool OpenRuns::may_quit() {
  std::vector<OpenRun> edited = session_->switcher().open_runs();
  std::erase_if(edited, [](const OpenRun& run) { return !run.is_edited; });
  if (edited.empty()) return true;
  if (edited.size() == 1) {
    show_run(edited.front().id);
    when_saved([this] { quit_now(); });
    return false;
  }
  QString question = phrase("%1 runs have changes that are not saved:\n").arg(edited.size());
  for (const OpenRun& run : edited)
    question += u"\n%1 \u2014 %2"_s.arg(q(run.name), q(session_->switcher().describe_run(run.id)));
  ask_about_unsaved(
      window_, {question, phrase("Save all\u2026"), phrase("Discard all")},
      [this] { save_all_and_quit(); }, [this] { quit_now(); });
  return false;
}

// Nothing is closed until every run is saved, so canceling a file dialog keeps them all.
void OpenRuns::save_all_and_quit() {
  const std::vector<OpenRun> runs = session_->switcher().open_runs();
  const auto next = std::ranges::find(runs, true, &OpenRun::is_edited);
  if (next == runs.end()) return quit_now();
  show_run(next->id);
  save_run([this, id = next->id] {
    // A run that was saved as a script or in part is still edited, and asking again would never end.
    if (session_->switcher().current_run().id != id || !session_->has_unsaved())
      save_all_and_quit();
  });
}

void OpenRuns::quit_now() {
  asks_ = false;
  window_->close();
}

void OpenRuns::autosave_in(const QString& folder) {
  kept_ = new Autosave(session_, folder, this);
  const QStringList left = kept_->left_behind();
  if (left.isEmpty()) return;
  notices_->show_notice(
      {.message = phrase("Orrery exited unexpectedly. Its unsaved work was kept."),
       .act = phrase("Open it"),
       .on_act = [this, left] { recover_runs(left); }});
}

// A recovered run is autosaved under this process's name before the old file is deleted.
void OpenRuns::recover_runs(const QStringList& files) {
  for (const QString& file : files | std::views::reverse) {
    if (const auto opened = session_->files().recover(file.toStdString()); !opened) {
      notices_->complain(opened.error(), phrase("This can't be opened. "));
      continue;
    }
    if (kept_->write_now()) Autosave::discard(file);
    pages_->show_shell();
  }
}

}  // namespace orrery::gui
