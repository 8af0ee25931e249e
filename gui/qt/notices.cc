// Shows the notices next to the menu bar: errors, undo offers and waiting clients.
#include <algorithm>

#include <QMenuBar>

#include "gui/qt/controls/text_size.h"
#include "gui/qt/main_window.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

namespace {

bool external_client_waits(const sim::World& world) {
  return std::ranges::any_of(world.clients(), [](const auto& client) {
    return !client.second->external_clients().calls().empty();
  });
}

}  // namespace

// Uses the free space in the menu bar, or the top edge if there is no menu bar.
void MainWindow::place_notices() {
  const bool has_menus = view_ != WindowView::Lecture;
  QWidget* line = has_menus ? static_cast<QWidget*>(menuBar()) : centralWidget();
  const QList<QAction*> menus = menuBar()->actions();
  const int left =
      has_menus && !menus.isEmpty() ? menuBar()->actionGeometry(menus.back()).right() + 16 : 0;
  // Large text needs more than the menus do.
  const int least = notices_->minimumSizeHint().height();
  if (has_menus) line->setMinimumHeight(least);
  const int high = has_menus ? std::max(line->height(), least) : whole(theme_, 32);
  notices_->stand_in(line, QRect(left, 0, std::max(0, line->width() - left), high));
}

void MainWindow::follow_console() {
  rest();
  notices_->dismiss(Notice::Topic::Trouble);
  notices_->dismiss(Notice::Topic::Hint);
  if (watched_run_ != session_->runs()) notices_->dismiss(Notice::Topic::Watched);
  if (view_ == WindowView::Debugger || draft_->isVisible())
    return;  // the console or the command dialog shows it
  if (!session_->complaint().isEmpty()) {
    notices_->tell({.topic = Notice::Topic::Trouble, .words = session_->complaint()});
  } else if (session_->has_just_branched()) {
    notices_->tell({.topic = Notice::Topic::Hint,
                    .words = session_->console().back().text,
                    .act = phrase("Undo"),
                    .on_act = [this] { session_->undo(); }});
  }
}

void MainWindow::follow_callers() {
  const bool waits = !player_->is_playing() && !session_->api_endpoints().isEmpty() &&
                     external_client_waits(session_->world());
  if (!waits) return notices_->dismiss(Notice::Topic::Waiting);
  notices_->tell(
      {.topic = Notice::Topic::Waiting,
       .words =
           phrase("etcdctl is waiting for a response. Press Play, or step through the request."),
       .act = phrase("Play"),
       .on_act = [this] { player_->toggle(); }});
}

}  // namespace orrery::gui
