// Saves and restores the window's settings, and asks before an unsaved run is lost.
#include <algorithm>

#include <QCloseEvent>
#include <QMessageBox>
#include <QPushButton>
#include <QSettings>

#include "gui/qt/main_window.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

void MainWindow::remember_settings() {
  remembers_ = true;
  const QSettings settings(u"orrery"_s, u"orrery-gui"_s);
  const bool dark = settings.value(u"dark"_s, theme_.mode() == Theme::Mode::Dark).toBool();
  set_theme(Theme(dark ? Theme::Mode::Dark : Theme::Mode::Light,
                  settings.value(u"scale"_s, theme_.scale()).toInt()));
  set_granularity(static_cast<StepGranularity>(std::clamp(
      settings.value(u"detail"_s, 2).toInt(), 0, static_cast<int>(StepGranularity::Engineer))));
  restoreGeometry(settings.value(u"window"_s).toByteArray());
  saved_layout_ = settings.value(u"panels"_s).toByteArray();
  recent_ = settings.value(u"recent"_s).toStringList();
  played_ = settings.value(u"labs"_s).toMap();
  last_lab_ = settings.value(u"lab"_s).toString();
  last_part_ = settings.value(u"part"_s).toULongLong();
  session_->keep_records();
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
  if (asks_ && session_->has_unsaved()) {
    event->ignore();
    return when_saved([this] {
      asks_ = false;
      close();
    });
  }
  if (kept_ != nullptr) kept_->end();
  if (remembers_) {
    QSettings settings(u"orrery"_s, u"orrery-gui"_s);
    settings.setValue(u"window"_s, saveGeometry());
    if (debugger_ != nullptr) settings.setValue(u"panels"_s, debugger_->arrangement());
    settings.setValue(u"dark"_s, theme_.mode() == Theme::Mode::Dark);
    settings.setValue(u"scale"_s, theme_.scale());
    settings.setValue(u"detail"_s, static_cast<int>(debugger_detail_));
    settings.setValue(u"recent"_s, recent_);
    keep_labs();
  }
  QMainWindow::closeEvent(event);
}

// Offers to save the current run before `then` replaces it.
void MainWindow::when_saved(const std::function<void()>& then) {
  if (!asks_ || !session_->has_unsaved()) return then();
  auto* box = new QMessageBox(QMessageBox::NoIcon, phrase("Orrery"),
                              phrase("This run has not been saved."), QMessageBox::Cancel, this);
  box->setAttribute(Qt::WA_DeleteOnClose);
  auto* save = box->addButton(phrase("Save\u2026"), QMessageBox::AcceptRole);
  auto* go_on = box->addButton(phrase("Don't save"), QMessageBox::DestructiveRole);
  box->setDefaultButton(save);
  connect(save, &QAbstractButton::clicked, this, [this, then] { save_run(then); });
  connect(go_on, &QAbstractButton::clicked, this, [then] { then(); }, Qt::QueuedConnection);
  box->open();
}

void MainWindow::note_lab() {
  const OpenLab& lab = session_->lab();
  if (!lab.has_points || lab.told == 0) return;
  last_lab_ = lab.title;
  last_part_ = lab.is_over() ? lab.done.size() : lab.part();
  const auto done = static_cast<qulonglong>(std::ranges::count(lab.done, true));
  played_[lab.title] = std::max(played_.value(lab.title).toULongLong(), done);
  // Saved at once, so that progress survives a crash.
  if (remembers_) keep_labs();
}

void MainWindow::keep_labs() const {
  QSettings settings(u"orrery"_s, u"orrery-gui"_s);
  settings.setValue(u"labs"_s, played_);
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
