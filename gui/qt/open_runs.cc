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

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kRunNameWidth = 200;  // units: pixels; a lab's name may be longer

QString run_label(const OpenRun& run, const QString& name) {
  if (run.is_edited) return phrase("%1, edited").arg(name);
  return run.file.empty() ? name : phrase("%1, saved").arg(name);
}

}  // namespace

void MainWindow::refresh_title() {
  const OpenRun run = session_->current_run();
  const std::size_t count = session_->open_runs().size();
  const QString mark = run.is_edited ? u"*"_s : QString();
  const bool has_run = view_ != WindowView::Start || count > 1 || run.is_edited;
  // Qt reads "[*]" in a title as a placeholder, unless it is doubled.
  const QString name = q(run.name).replace(u"[*]"_s, u"[*][*]"_s);
  setWindowTitle(has_run ? QString(name + mark + u" \u2014 Orrery"_s) : u"Orrery"_s);
  const int name_width = run.is_lab ? width() * 2 / 5 : kRunNameWidth;
  QString label =
      run_label(run, fontMetrics().elidedText(q(run.name), Qt::ElideMiddle, name_width));
  if (count > 1) label += phrase(" (%1 runs open)").arg(count);
  if (label != runs_->text()) runs_->set_label(Icon::None, label);
  runs_->setVisible(has_run);
  place_notices();
}

// A run that opens beside an edited one says so, because the edited one is no longer on screen.
void MainWindow::follow_runs() {
  const std::vector<OpenRun> runs = session_->open_runs();
  const RunId left = std::exchange(shown_run_, session_->current_run().id);
  const bool is_new = std::exchange(run_count_, runs.size()) < runs.size();
  const auto before = std::ranges::find(runs, left, &OpenRun::id);
  if (left != shown_run_) notices_->dismiss(Notice::Topic::Beside);
  if (is_new && left != shown_run_ && before != runs.end() && before->is_edited) {
    notices_->show_notice({.topic = Notice::Topic::Beside,
                           .message = phrase("%1 is still open.").arg(q(before->name)),
                           .act = phrase("Go back to it"),
                           .on_act = [this, left] { show_run(left); }});
  }
  refresh_title();
}

void MainWindow::show_run(RunId id) {
  player_->stop();
  if (session_->switch_run(id)) show_shell();
}

void MainWindow::show_next_run() {
  const std::vector<OpenRun> runs = session_->open_runs();
  const auto current = std::ranges::find(runs, true, &OpenRun::is_current);
  show_run(current + 1 == runs.end() ? runs.front().id : (current + 1)->id);
}

void MainWindow::show_open_runs() {
  auto* menu = new_popup(this);
  for (const OpenRun& run : session_->open_runs()) {
    QAction* action = menu->addAction(without_mnemonics(run_label(run, q(run.name))), this,
                                      [this, id = run.id] { show_run(id); });
    action->setCheckable(true);
    action->setChecked(run.is_current);
  }
  menu->addSeparator();
  menu->addAction(phrase("Save\tCtrl+S"), this, [this] { save_run(); });
  menu->addAction(phrase("Close this run\tCtrl+W"), this, [this] { close_run(); });
  drop_down(*menu, *runs_);
}

void MainWindow::save_run(const std::function<void()>& then) {
  if (session_->current_run().file.empty()) return save_run_as(then);
  const Result<void> saved = session_->save();
  if (!saved) return notices_->complain(saved.error());
  if (then) then();
}

void MainWindow::save_run_as(const std::function<void()>& then) {
  const QString file = q(session_->current_run().file);
  ask_where_to_save(
      this, {phrase("Save run"), file.isEmpty() ? u"my.orrery"_s : file, phrase("Runs (*.orrery)")},
      [this, then](const QString& chosen) {
        const Result<void> saved = session_->save_as(chosen.toStdString());
        if (!saved) return notices_->complain(saved.error());
        if (then) then();
      });
}

// Calls `then` once the current run is saved or the user has agreed to lose its changes.
void MainWindow::when_saved(const std::function<void()>& then) {
  const OpenRun run = session_->current_run();
  if (!run.is_edited) return then();
  auto* box = new QMessageBox(QMessageBox::NoIcon, phrase("Orrery"),
                              phrase("%1 has changes that are not saved.").arg(q(run.name)),
                              QMessageBox::Cancel, this);
  box->setTextFormat(Qt::PlainText);
  box->setAttribute(Qt::WA_DeleteOnClose);
  auto* save = box->addButton(run.file.empty() ? phrase("Save\u2026") : phrase("Save"),
                              QMessageBox::AcceptRole);
  auto* discard = box->addButton(phrase("Don't save"), QMessageBox::DestructiveRole);
  box->setDefaultButton(save);
  connect(
      save, &QAbstractButton::clicked, this, [this, then] { save_run(then); },
      Qt::QueuedConnection);
  connect(discard, &QAbstractButton::clicked, this, then, Qt::QueuedConnection);
  box->open();
}

void MainWindow::close_run() {
  player_->stop();
  when_saved([this, id = session_->current_run().id] {
    const bool is_last = session_->open_runs().size() == 1;
    if (session_->close_run(id, Unsaved::Discard) && is_last) show_view(WindowView::Start);
  });
}

// Nothing is closed until every run is settled, so canceling the last question keeps them all.
bool MainWindow::may_quit(std::vector<RunId> settled) {
  for (const OpenRun& run : session_->open_runs()) {
    if (!run.is_edited || std::ranges::find(settled, run.id) != settled.end()) continue;
    show_run(run.id);
    settled.push_back(run.id);
    when_saved([this, settled] {
      if (!may_quit(settled)) return;
      asks_ = false;
      close();
    });
    return false;
  }
  return true;
}

}  // namespace orrery::gui
