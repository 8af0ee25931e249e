// Keeps the window responsive during long operations, shows their progress, and cancels them on Escape.
#include <atomic>
#include <chrono>
#include <thread>

#include "gui/qt/main_window.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "platform/files.h"
#include "session/file_session.h"

namespace orrery::gui {

namespace {

constexpr int kSoon = 300;  // milliseconds before progress is shown

}  // namespace

void MainWindow::look_up() {
  if (!busy_since_.isValid()) busy_since_.start();
  if (busy_since_.elapsed() > kSoon) {
    const QString work = session_->work_description();
    notices_->show_notice({.topic = Notice::Topic::Busy,
                           .message = work.isEmpty()
                                          ? phrase("Still running: the virtual time is %1.")
                                                .arg(q(time_text(session_->world().now())))
                                          : work,
                           .act = phrase("Stop (Escape)"),
                           .on_act = [this] { stop_work(); }});
  }
  QCoreApplication::processEvents();
}

void MainWindow::rest() {
  busy_since_.invalidate();
  notices_->dismiss(Notice::Topic::Busy);
}

// Runs `act` on another thread, for work such as a slow disk write that touches no world and cannot be split up.
// Returns true on success.
bool MainWindow::do_elsewhere(const QString& description,
                              const std::function<Result<void>()>& act) {
  if (session_->is_busy()) return false;
  Result<void> done;
  session_->work(description, [&](const ProgressCallback& progress_callback) {
    std::atomic<bool> is_over = false;
    const std::jthread worker([&] {
      done = act();
      is_over = true;
    });
    while (!is_over) {
      (void)progress_callback.lasts(0, 0);
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
  });
  if (!done) notices_->complain(done.error());
  return done.has_value();
}

bool MainWindow::write_out(const QString& file, const std::string& bytes) {
  const platform::FileWriteOptions how{.is_private =
                                           course::has_outside_data(session_->timeline())};
  return do_elsewhere(phrase("The file is written."),
                      [&] { return platform::write_file(file.toStdString(), bytes, how); });
}

}  // namespace orrery::gui
