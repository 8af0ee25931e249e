// Saves and restores the window's settings and the student's progress.
#include <algorithm>

#include <QCloseEvent>
#include <QDir>
#include <QSettings>

#include "course/lab_completion.h"
#include "gui/qt/main_window.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

// Progress comes from the student's record, which `orrery lab` writes too.
QVariantMap parts_done_by_lab() {
  QVariantMap out;
  for (const course::Lab& lab : course::all_labs()) {
    const auto record = course::LabRecord::open(course::default_record_path(), lab.record_name());
    if (!record || record->is_empty()) continue;
    const auto progress = course::LabProgress::open(lab.folder);
    if (!progress) continue;
    out[QDir(q(lab.folder)).dirName()] = static_cast<qulonglong>(
        std::ranges::count(course::parts_done_on_map(*progress, *record), true));
  }
  return out;
}

}  // namespace

void MainWindow::remember_settings() {
  remembers_ = true;
  const QSettings settings(u"orrery"_s, u"orrery-gui"_s);
  const bool dark = settings.value(u"dark"_s, theme_.mode() == Theme::Mode::Dark).toBool();
  set_theme(Theme(dark ? Theme::Mode::Dark : Theme::Mode::Light,
                  settings.value(u"scale"_s, text_percent_).toInt()));
  // Earlier releases offered two more sizes, which are nearest to the default.
  const int saved = settings.value(u"detail"_s, -1).toInt();
  granularities_[WindowView::Debugger] = StepGranularity::Change;
  for (const StepGranularity size : {StepGranularity::Storage, StepGranularity::Engineer}) {
    if (saved == static_cast<int>(size)) granularities_[WindowView::Debugger] = size;
  }
  restoreGeometry(settings.value(u"window"_s).toByteArray());
  // Earlier releases saved only the Debugger's layout.
  const QVariantMap old_layouts{{u"debugger"_s, settings.value(u"panels"_s)}};
  saved_layouts_ = settings.value(u"layouts"_s, old_layouts).toMap();
  starts_with_large_view_ = settings.value(u"large_view"_s, starts_with_large_view_).toBool();
  if (shell_ != nullptr) {
    shell_->set_one_large_view(starts_with_large_view_);
    shell_->restore_layouts(saved_layouts_);
  }
  recent_ = settings.value(u"recent"_s).toStringList();
  played_ = parts_done_by_lab();
  last_lab_ = settings.value(u"lab"_s).toString();
  last_part_ = settings.value(u"part"_s).toULongLong();
  session_->lab_player().keep_records();
  session_->trace_in_slices();
  show_record();
}

void MainWindow::closeEvent(QCloseEvent* event) {
  player_->stop();
  if (session_->is_busy()) {
    // Stop the running command first, then close.
    session_->stop();
    QMetaObject::invokeMethod(this, [this] { close(); }, Qt::QueuedConnection);
    return event->ignore();
  }
  if (asks_ && !may_quit()) return event->ignore();
  if (kept_ != nullptr) kept_->end();
  if (remembers_) {
    QSettings settings(u"orrery"_s, u"orrery-gui"_s);
    settings.setValue(u"window"_s, saveGeometry());
    if (shell_ != nullptr) settings.setValue(u"layouts"_s, shell_->saved_layouts());
    // Until the user chooses, each screen gets what suits it.
    if (shell_ != nullptr && shell_->has_one_large_view() != starts_with_large_view_)
      settings.setValue(u"large_view"_s, shell_->has_one_large_view());
    settings.setValue(u"dark"_s, theme_.mode() == Theme::Mode::Dark);
    settings.setValue(u"scale"_s, text_percent_);
    settings.setValue(u"detail"_s, static_cast<int>(granularities_.at(WindowView::Debugger)));
    settings.setValue(u"recent"_s, recent_);
    keep_labs();
  }
  QMainWindow::closeEvent(event);
}

void MainWindow::note_lab() {
  const OpenLab& lab = session_->lab();
  if (!lab.has_points || lab.text_counter == 0) return;
  last_lab_ = lab.title;
  last_part_ = lab.is_over() ? lab.done.size() : lab.part();
  const auto done = static_cast<qulonglong>(std::ranges::count(lab.done, true));
  played_[lab.title] = std::max(played_.value(lab.title).toULongLong(), done);
  // Saved at once, so that progress survives a crash.
  if (remembers_) keep_labs();
}

void MainWindow::keep_labs() const {
  QSettings settings(u"orrery"_s, u"orrery-gui"_s);
  settings.setValue(u"lab"_s, last_lab_);
  settings.setValue(u"part"_s, static_cast<qulonglong>(last_part_));
}

void MainWindow::show_record() {
  if (start_ == nullptr) return;
  Bookmarks record{.lab = last_lab_, .part = last_part_, .done = {}, .files = recent_};
  for (auto at = played_.begin(); at != played_.end(); ++at) {
    record.done.emplace_back(at.key(), at.value().toULongLong());
  }
  start_->show_record(record);
}

}  // namespace orrery::gui
