// Connects the window with the book's reader.
#include <QDesktopServices>
#include <QDir>
#include <QFileInfo>
#include <QStackedWidget>
#include <QUrl>

#include "gui/qt/main_window.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/shell/shell.h"
#include "gui/qt/start_page/book_page.h"
#include "gui/scene/source/code_view.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

BookPage& MainWindow::book() {
  if (book_ != nullptr) return *book_;
  book_ = new BookPage(&theme_, this);
  pages_->addWidget(book_);
  connect(book_, &BookPage::left, this, [this] { show_view(before_book_); });
  connect(book_, &BookPage::file_requested, this, &MainWindow::follow_book_link);
  connect(book_, &BookPage::debugger_requested, this, [this](const Figure& figure) {
    const QString name = QFileInfo(q(figure.definition().start.place.file)).baseName();
    session_->files().open_example(figure.run().timeline(), "Figure: " + name.toStdString());
    run_of_book_ = session_->switcher().current_run().id;
    session_->jump(figure.debugged_step());
    show_view(figure.listings().empty() ? WindowView::Debugger : WindowView::Source);
    if (!figure.listings().empty())
      shell().show_source(q(scene::place_text(figure.listings().back().place)));
  });
  return *book_;
}

void MainWindow::open_book(const QString& place) {
  if (const auto shown = book().show_place(place); !shown)
    return notices_->complain(shown.error(), phrase("The book can't be opened. "));
  if (view_ != WindowView::Book) before_book_ = view_;
  show_view(WindowView::Book);
}

// Bugs, labs and the member's code open in the window, and the manual's other pages in the desktop's viewer.
void MainWindow::follow_book_link(const QString& path) {
  const QFileInfo file(path);
  if (path.startsWith(u"labs/"_s)) return open_lab(file.dir().dirName().mid(3), 0);
  for (const bug_catalog::CatalogEntry& entry : bug_catalog::museum_entries()) {
    if (path == u"docs/bugs/%1.md"_s.arg(q(entry.name))) return open_bug(entry);
  }
  if (debugger::source_file(path.toStdString()) != nullptr) {
    show_view(WindowView::Source);
    return shell().show_source(path);
  }
  QDesktopServices::openUrl(
      QUrl::fromLocalFile(QDir(q(book_folder())).filePath(u"../../"_s + path)));
}

}  // namespace orrery::gui
