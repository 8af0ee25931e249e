#include "gui/qt/window/main_window.h"

#include <QCloseEvent>
#include <QDragEnterEvent>
#include <QMenuBar>
#include <QMimeData>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/window/saved_settings.h"
#include "gui/qt/window/window_commands.h"

namespace orrery::gui {

QSize first_window_size(QSize screen_size) {
  constexpr QSize kFrame(16, 56);
  return QSize(1440, 900).boundedTo(screen_size - kFrame);
}

MainWindow::MainWindow(Session* session, const Theme& theme)
    : appearance_(this, theme),
      context_{.window = this,
               .session = session,
               .appearance = &appearance_,
               .player = new Player(session, this),
               .notices = new NoticeBar(&appearance_.theme(), this),
               .pages = new PageStack(session, &appearance_, this)},
      tour_(new UiTour(&appearance_.theme(), this)) {
  setAcceptDrops(true);
  auto* whole_window = new QWidget(this);
  // Pages scroll or shrink, so that none makes the window larger than the screen.
  whole_window->setMinimumSize(480, 320);
  new_column(whole_window)->addWidget(&pages(), 1);
  setCentralWidget(whole_window);
  make_menus();
  connect(&pages(), &PageStack::view_changed, this,
          [this] { menuBar()->setHidden(view() == WindowView::Lecture); });
  show_view(WindowView::Start);
}

// A command that acts on the cluster first turns to a page that shows it.
void MainWindow::make_menus() {
  const auto show_cluster = [this] { pages().return_to_shell(); };
  add_file_commands(*this, {menus_, menus_.add_menu("&File")});
  add_edit_commands(*this, {menus_, menus_.add_menu("&Edit"), show_cluster});
  add_run_commands(*this, {menus_, menus_.add_menu("&Run"), show_cluster});
  add_view_commands(*this, {menus_, menus_.add_menu("&View")});
  add_help_commands(*this, {menus_, menus_.add_menu("&Help")});
}

void MainWindow::suit_screen(QSize screen_size) const {
  ShellSettings settings = pages().shell_settings();
  settings.has_one_large_view = first_window_size(screen_size).width() < kWidthForFourViews ||
                                screen_size.height() < kHeightForFourViews;
  pages().set_shell_settings(settings);
}

void MainWindow::remember_settings() {
  load_settings(*this);
  started_with_large_view_ = pages().has_one_large_view();
  session().lab_player().keep_records();
  session().trace_in_slices();
}

void MainWindow::closeEvent(QCloseEvent* event) {
  player().stop();
  if (session().is_busy()) {
    // Stop the running command first, then close.
    session().stop();
    QMetaObject::invokeMethod(this, [this] { close(); }, Qt::QueuedConnection);
    return event->ignore();
  }
  if (!runs_.prepare_to_quit()) return event->ignore();
  if (started_with_large_view_) save_settings(*this, *started_with_large_view_);
  QMainWindow::closeEvent(event);
}

void MainWindow::resizeEvent(QResizeEvent* event) {
  QMainWindow::resizeEvent(event);
  runs_.place_in_menu_bar();
}

void MainWindow::dragEnterEvent(QDragEnterEvent* event) {
  if (event->mimeData()->hasUrls()) event->acceptProposedAction();
}

void MainWindow::dropEvent(QDropEvent* event) {
  const QList<QUrl> urls = event->mimeData()->urls();
  if (urls.isEmpty()) return;
  event->acceptProposedAction();
  QStringList paths;
  for (const QUrl& url : urls) paths << (url.isLocalFile() ? url.toLocalFile() : url.toString());
  open(paths);
}

}  // namespace orrery::gui
