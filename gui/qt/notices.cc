// Shows the notices next to the menu bar: errors, undo offers and waiting clients.
#include <algorithm>

#include <QMenuBar>

#include "gui/qt/controls/text_size.h"
#include "gui/qt/main_window.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/console_panel.h"

namespace orrery::gui {

namespace {

bool external_client_waits(const sim::World& world) {
  return std::ranges::any_of(world.clients(), [](const auto& client) {
    return !client.second->external_clients().calls().empty();
  });
}

}  // namespace

// The name of the run is at the right of the menu bar, and notices use the space between it and the menus. A
// lecture has no menu bar, so there they lie over the window's lower edge.
void MainWindow::place_notices() {
  QMenuBar* bar = menuBar();
  if (view_ == WindowView::Lecture) {
    const int high = notices_->minimumSizeHint().height();
    return notices_->stand_in(this, QRect(0, height() - high, width(), high));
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
  const int notice_width = whole(theme_, 480);
  if (runs_->sizeHint().width() > std::max(available_width / 3, available_width - notice_width)) {
    runs_->set_bare(true);
    runs_->set_label(Icon::Folder, runs_->text());
  }
  const int name = runs_->isHidden() ? 0 : std::min(available_width, runs_->sizeHint().width() + 8);
  runs_->setGeometry(bar->width() - name, 1, std::max(0, name - 8), high - 3);
  notices_->stand_in(bar, QRect(left, 0, available_width - name, high));
}

void MainWindow::follow_console() {
  rest();
  notices_->dismiss(Notice::Topic::Error);
  notices_->dismiss(Notice::Topic::Hint);
  const sim::WorldConfig& config = session_->world().config();
  if (config.function == nullptr) notices_->dismiss(Notice::Topic::Watched);
  // In the shell, the console shows the error, but only one line of it. A compiler's has several.
  const bool is_long = session_->error_message().contains(u'\n') &&
                       (!config.program.empty() || config.function != nullptr);
  if (!session_->error_message().isEmpty() &&
      (is_long || !shows_shell() || !shell().console()->shows_errors())) {
    notices_->show_notice({.topic = Notice::Topic::Error, .message = session_->error_message()});
  } else if (session_->has_just_branched()) {
    notices_->show_notice({.topic = Notice::Topic::Hint,
                           .message = session_->console().back().text,
                           .act = phrase("Undo"),
                           .on_act = [this] { session_->stepper().undo(); }});
  }
}

void MainWindow::follow_callers() {
  const bool waits = !player_->is_playing() && !session_->api_endpoints().isEmpty() &&
                     external_client_waits(session_->world());
  if (!waits) return notices_->dismiss(Notice::Topic::Waiting);
  notices_->show_notice(
      {.topic = Notice::Topic::Waiting,
       .message =
           phrase("etcdctl is waiting for a response. Press Play, or step through the request."),
       .act = phrase("Play"),
       .on_act = [this] { player_->toggle(); }});
}

}  // namespace orrery::gui
