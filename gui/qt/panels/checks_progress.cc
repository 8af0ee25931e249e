#include "gui/qt/panels/checks_progress.h"

#include <QDeadlineTimer>

#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

// The repaint after an action comes first. The pause is shorter than Play's, which would otherwise starve the checks.
constexpr int kCheckPauseMillis = 20;
constexpr int kCheckSliceMillis = 4;
constexpr int kCheckReportMillis = 200;
constexpr std::size_t kStepsPerClockReading = 64;

}  // namespace

ChecksProgress::ChecksProgress(Session* session, const Theme* theme, QWidget* parent)
    : Label(theme, Face::Dense, Color::Warn, parent), session_(session) {
  setObjectName(QStringLiteral("checks-progress"));
  setContentsMargins(8, 0, 8, 0);
  setAutoFillBackground(true);
  setBackgroundRole(QPalette::Base);
  slice_.setSingleShot(true);
  connect(&slice_, &QTimer::timeout, this, &ChecksProgress::check_slice);
  for (const auto signal : {&Session::cursor_moved, &Session::history_changed, &Session::rested})
    connect(session_, signal, this, &ChecksProgress::restart, Qt::QueuedConnection);
  hide();
  restart();
}

void ChecksProgress::restart() {
  if (session_->is_busy()) return;
  show_progress();
  if (session_->has_pending_checks()) slice_.start(kCheckPauseMillis);
}

void ChecksProgress::check_slice() {
  const QDeadlineTimer end(kCheckSliceMillis, Qt::PreciseTimer);
  while (session_->has_pending_checks() && !end.hasExpired())
    session_->advance_checks(kStepsPerClockReading);
  if (!session_->has_pending_checks()) return;
  if (since_shown_.hasExpired(kCheckReportMillis)) show_progress();
  slice_.start(0);
}

void ChecksProgress::show_progress() {
  setText(q(session_->pending_checks_text()));
  // It lies over the timeline's right end, so that it takes no panel's room.
  adjustSize();
  move(parentWidget()->width() - width() - 8, 2);
  setVisible(!text().isEmpty());
  since_shown_.start();
}

}  // namespace orrery::gui
