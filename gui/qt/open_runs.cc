// Treats runs as documents: the window's title, the list of open runs, saving, and the question before a run is closed.
#include <algorithm>
#include <utility>

#include <QMenu>
#include <QMenuBar>
#include <QMessageBox>
#include <QPushButton>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/save_dialog.h"
#include "gui/qt/main_window.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/start_page/story_page.h"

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

void MainWindow::refresh_title() {
  const OpenRun run = session_->switcher().current_run();
  const std::size_t count = session_->switcher().open_runs().size();
  const bool has_own_run =
      view_ == WindowView::Start || view_ == WindowView::BugStory || view_ == WindowView::Book;
  const bool has_run = !has_own_run || count > 1 || run.is_edited;
  // On a page with runs of its own, the name of an open run would pass for the page's.
  QString name = view_ == WindowView::BugStory ? story().title() : QString();
  if (!has_own_run) name = q(run.name) + (run.is_edited ? u"*"_s : QString());
  // Qt reads "[*]" in a title as a placeholder, unless it is doubled.
  name.replace(u"[*]"_s, u"[*][*]"_s);
  setWindowTitle(name.isEmpty() ? u"Orrery"_s : QString(name + u" \u2014 Orrery"_s));
  const int name_width = run.is_lab ? width() * 2 / 5 : kRunNameWidth;
  QString label =
      run_label(run, fontMetrics().elidedText(q(run.name), Qt::ElideMiddle, name_width));
  if (count > 1) label += phrase(" (%1 runs open)").arg(count);
  if (view_ == WindowView::BugStory || view_ == WindowView::Book)
    label = phrase("Open runs (%1)").arg(count);
  if (label != runs_->text()) runs_->set_label(Icon::None, label);
  runs_->setVisible(has_run);
  place_notices();
}

// A run that opens beside an edited one says so, because the edited one is no longer on screen.
void MainWindow::follow_runs() {
  const std::vector<OpenRun> runs = session_->switcher().open_runs();
  const RunId left = std::exchange(shown_run_, session_->switcher().current_run().id);
  const bool is_new = std::exchange(run_count_, runs.size()) < runs.size();
  const auto before = std::ranges::find(runs, left, &OpenRun::id);
  if (left != shown_run_) notices_->dismiss(Notice::Topic::Beside);
  // After a page such as the book, "Go back" would seem to lead to that page.
  if (shows_shell() && is_new && left != shown_run_ && before != runs.end() && before->is_edited) {
    notices_->show_notice({.topic = Notice::Topic::Beside,
                           .message = phrase("%1 is still open.").arg(q(before->name)),
                           .act = phrase("Go back to it"),
                           .on_act = [this, left] { show_run(left); }});
  }
  refresh_title();
}

void MainWindow::show_run(RunId id) {
  player_->stop();
  // Showing a layout closes the map, which the other run may have open.
  if (!shows_shell()) show_shell();
  if (session_->switcher().switch_run(id)) main_part()->setFocus();
}

void MainWindow::show_next_run() {
  const std::vector<OpenRun> runs = session_->switcher().open_runs();
  const auto current = std::ranges::find(runs, true, &OpenRun::is_current);
  show_run(current + 1 == runs.end() ? runs.front().id : (current + 1)->id);
}

void MainWindow::show_open_runs() {
  auto* menu = new_popup(this);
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
  menu->addAction(phrase("Save\tCtrl+S"), this, [this] { save_run(); });
  menu->addAction(phrase("Close this run\tCtrl+W"), this, [this] { close_run(); });
  drop_down(*menu, *runs_);
}

void MainWindow::save_run(const std::function<void()>& then) {
  if (session_->switcher().current_run().file.empty()) return save_run_as(then);
  const Result<void> saved = session_->files().save();
  if (!saved) return notices_->complain(saved.error());
  if (then) then();
}

void MainWindow::save_run_as(const std::function<void()>& then) {
  const QString file = q(session_->switcher().current_run().file);
  ask_where_to_save(this,
                    {phrase("Save %1").arg(q(session_->switcher().current_run().name)),
                     file.isEmpty() ? u"my.orrery"_s : file, phrase("Runs (*.orrery)")},
                    [this, then](const QString& chosen) {
                      const Result<void> saved = session_->files().save_as(chosen.toStdString());
                      if (!saved) return notices_->complain(saved.error());
                      if (then) then();
                    });
}

// Calls `then` once the current run is saved or the user has agreed to lose its changes.
void MainWindow::when_saved(const std::function<void()>& then) {
  const OpenRun run = session_->switcher().current_run();
  if (!run.is_edited) return then();
  ask_about_unsaved(
      this,
      {phrase("%1 has changes that are not saved.").arg(q(run.name)),
       run.file.empty() ? phrase("Save\u2026") : phrase("Save"), phrase("Don't save")},
      [this, then] { save_run(then); }, then);
}

void MainWindow::close_run() {
  player_->stop();
  when_saved([this, id = session_->switcher().current_run().id] {
    const bool is_last = session_->switcher().open_runs().size() == 1;
    if (session_->switcher().close_run(id, Unsaved::Discard) && is_last)
      show_view(WindowView::Start);
  });
}

bool MainWindow::may_quit() {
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
      this, {question, phrase("Save all\u2026"), phrase("Discard all")},
      [this] { save_all_and_quit(); }, [this] { quit_now(); });
  return false;
}

// Nothing is closed until every run is saved, so canceling a file dialog keeps them all.
void MainWindow::save_all_and_quit() {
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

void MainWindow::quit_now() {
  asks_ = false;
  close();
}

}  // namespace orrery::gui
