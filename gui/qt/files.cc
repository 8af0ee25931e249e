// Defines the File menu: opening, exporting and the list of recent files.
#include "platform/files.h"

#include <algorithm>
#include <initializer_list>
#include <ranges>

#include <QApplication>
#include <QClipboard>
#include <QDragEnterEvent>
#include <QFileInfo>
#include <QMenu>
#include <QMimeData>
#include <QPainter>

#include "anonymize/shareable_run.h"
#include "base/text.h"
#include "course/bug_catalog/story_files.h"
#include "exporter/formats.h"
#include "gui/qt/controls/save_dialog.h"
#include "gui/qt/main_window.h"
#include "gui/qt/open_dialog.h"
#include "gui/qt/paint/painter.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/paint/svg_device.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/qt/start_page/bug_gallery.h"
#include "gui/qt/start_page/opening_replay.h"
#include "gui/qt/start_page/start_figure.h"
#include "gui/qt/start_page/story_page.h"
#include "gui/session/explainer.h"
#include "gui/session/figure/story.h"
#include "platform/user_directories.h"
#include "script/console/runs/hidden_passwords.h"
#include "script/console/runs/run_file.h"
#include "session/shared_page.h"
#include "session/web_app_file.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr qsizetype kRecentFiles = 8;

// Holds a screenshot both as pixels and as SVG.
struct Print {
  QImage pixels;
  QByteArray drawing;
};

// Prints the part of the window that `part` covers, so that it has the window's background.
Print print_of(QWidget& window, const QWidget& part, int height) {
  const QRect area(part.mapTo(&window, QPoint()), QSize(part.width(), height));
  SvgDevice drawing(area.size());
  window.render(&drawing, {}, area);
  return {window.grab(area).toImage(), drawing.svg()};
}

Print print_of(const Picture& picture, const Theme& theme) {
  const QSize size = q(picture.size).toSize();
  SvgDevice drawing(size);
  QImage pixels(size, QImage::Format_RGB32);
  for (QPaintDevice* device : std::initializer_list<QPaintDevice*>{&drawing, &pixels}) {
    QPainter painter(device);
    const QRectF all(QPointF(), q(picture.size));
    painter.fillRect(all, theme.color(Color::Card));
    paint(painter, picture, theme, all);
  }
  return {pixels, drawing.svg()};
}

Error refusal_to_share(const Error& error) {
  return {error.code,
          text("This run cannot be anonymized: {}. To publish its data as it is, save it "
               "and use `orrery share --real-data`.",
               error.detail)};
}

// A run with nothing to hide is shared whole. Of another, only the current branch is, as in a page.
Result<std::string> text_to_share(Session& session) {
  const sim::Timeline& run = session.timeline();
  if (!course::has_outside_data(run) && !script::has_plaintext_passwords(run))
    return session.files().saved_text();
  const auto shared = anonymize::shareable(run, anonymize::SharedData::Simulated);
  if (!shared) return fail(refusal_to_share(shared.error()));
  return script::to_text(script::record(shared->timeline));
}

struct WebPage {
  std::string html;
  bool has_pseudonyms = false;
};

// The page has the whole branch, and opens at the cursor.
Result<WebPage> web_page_of(const Session& session, const std::string& web_app) {
  sim::Timeline run = session.timeline();
  if (const auto gone = run.jump(session.branch().length()); !gone) return fail(gone.error());
  const auto shared = anonymize::shareable(run, anonymize::SharedData::Simulated);
  if (!shared) return fail(refusal_to_share(shared.error()));
  const std::string title = shared->title_from(session.switcher().current_run().name);
  auto page = web_app.empty()
                  ? course::shared_page(title, shared->timeline)
                  : course::living_page(web_app, title, shared->timeline, session.position());
  if (!page) return fail(page.error());
  const auto clean = shared->check({.html = *page, .title = title, .web_app = web_app});
  if (!clean) return fail(refusal_to_share(clean.error()));
  return WebPage{.html = std::move(*page), .has_pseudonyms = shared->pseudonyms.has_value()};
}

}  // namespace

void MainWindow::add_file_commands() {
  const MenuPart file{commands_, WindowCommand::Menu::File};
  file.add("Start page", {u"Ctrl+Home"_s}, [this] { show_view(WindowView::Start); });
  file.add("Explore a cluster", {}, [this] { explore(); });
  file.add("New empty cluster", {u"Ctrl+N"_s}, [this] { new_cluster(); });
  file.add("New cluster with options\u2026", {u"Ctrl+Shift+N"_s},
           [this] { show_form(u"cluster"_s); });
  file.add("Open a run, a script, a snapshot, a history\u2026", {u"Ctrl+O"_s},
           [this] { ask_what_to_open(); });
  file.add("Open a lab or members' data directories\u2026", {u"Ctrl+Shift+O"_s},
           [this] { ask_what_to_open(q(platform::share_folder()) + u"/labs"_s); });
  file.add_line();
  file.add("Next open run", {u"Ctrl+Tab"_s}, [this] { show_next_run(); });
  file.add("Close this run", {u"Ctrl+W"_s}, [this] { close_run(); });
  file.add_line();
  file.add("Save", {u"Ctrl+S"_s}, [this] { save_run(); });
  file.add("Save as\u2026", {u"Ctrl+Shift+S"_s}, [this] { save_run_as(); });
  file.add("Save as script\u2026", {}, [this] { save_script(); });
  file.add("Save picture\u2026", {}, [this] { save_picture(); });
  add_export_commands();
  file.add("Share as a web page\u2026", {}, [this] { save_web_page(); });
  file.add("Share: copy the run", {}, [this] { copy_run(); });
  file.add_line();
  const MenuPart api_menu{commands_, WindowCommand::Menu::File, phrase("External clients")};
  api_menu.add("Start the API server", {}, [this] { session_->execute(u"listen"_s); });
  api_menu.add("Serve clients from this step", {}, [this] { session_->execute(u"listen here"_s); });
  api_menu.add("Stop the API server", {}, [this] { session_->execute(u"listen close"_s); });
  file.add_line();
  file.add("Quit", {u"Ctrl+Q"_s}, [this] { close(); });
}

// Inserts the Recent submenu above the menu's first separator.
void MainWindow::fill_recent(QMenu* menu) {
  const QList<QAction*> actions = menu->actions();
  auto* recent = new QMenu(phrase("Recent"), menu);
  menu->insertMenu(*std::ranges::find_if(actions, &QAction::isSeparator), recent);
  connect(recent, &QMenu::aboutToShow, this, [this, recent] {
    recent->clear();
    for (const QString& file : recent_) {
      const QString title = museum_title(file);
      const QString label = QString(title.isEmpty() ? file : title)
                                .replace(u"&"_s, u"&&"_s)
                                .replace(u"\n"_s, u", "_s);
      recent->addAction(label, this, [this, file] { open(file.split(u'\n')); });
    }
    if (recent_.isEmpty())
      recent->addAction(phrase("Nothing has been opened yet"))->setEnabled(false);
  });
}

void MainWindow::explore() {
  player_->stop();
  session_->files().explore();
  show_view(WindowView::Debugger);
  if (motion_ == Motion::Moves) play_opening_replay(session_, player_, tools_->play());
  notices_->show_notice(
      {.message = phrase("Follow one put through the Raft logs, into a new revision, and out to "
                         "the watchers whose ranges contain its key."),
       .act = phrase("Start with an empty cluster"),
       .on_act = [this] { new_cluster(); }});
}

void MainWindow::new_cluster() {
  player_->stop();
  session_->files().begin_again();
  show_shell();
}

bool MainWindow::open(const QString& path) {
  return open(QStringList(path));
}

void MainWindow::note_opened(const QStringList& paths) {
  QStringList full;
  for (const QString& path : paths) full << QFileInfo(path).absoluteFilePath();
  recent_.removeAll(full.join(u'\n'));
  recent_.prepend(full.join(u'\n'));
  recent_ = recent_.mid(0, kRecentFiles);
}

bool MainWindow::open_history(const QString& file) {
  if (session_->is_busy()) return false;
  if (const auto read = history().open(file); !read) {
    notices_->complain(read.error(), phrase("This can't be opened. "));
    return false;
  }
  notices_->dismiss(Notice::Topic::Error);
  note_opened({file});
  show_view(WindowView::History);
  history().check_history();
  return true;
}

bool MainWindow::open(const QStringList& paths) {
  if (paths.size() == 1 && holds_history(paths.front())) return open_history(paths.front());
  const auto opened = session_->open(paths, Stepping::Reader);
  const QString named = paths.join(u'\n');
  if (!opened) {
    // A file that no longer exists is dropped from the recent files.
    const bool is_there =
        std::ranges::all_of(paths, [](const QString& path) { return QFileInfo::exists(path); });
    if (!is_there && recent_.removeAll(named) > 0) show_record();
    notices_->complain(opened.error(), phrase("This can't be opened. "));
    return false;
  }
  notices_->dismiss(Notice::Topic::Error);
  if (session_->lab().number == 0) note_opened(paths);
  show_record();
  // A lab starts in Overview, which has room for the panel that each part is about.
  if (session_->lab().number != 0) shell_view_ = WindowView::Overview;
  show_shell();
  report_findings();
  return true;
}

void MainWindow::report_findings() {
  const bool has_function = session_->world().config().function != nullptr;
  if (session_->findings().isEmpty() && !has_function) return;
  // A program's author wants to see the code that went wrong, unless they saved the run at another step.
  if (has_function || !session_->world().config().program.empty()) {
    show_view(WindowView::Source);
    if (session_->timeline().at_tip()) session_->execute(q(session_->explainer().open_failure()));
    return;
  }
  if (auto page = make_findings_page({session_, &theme_, this, [this] { show_shell(); }})) {
    delete findings_.widget;
    findings_ = *std::move(page);
    pages_->addWidget(findings_.widget);
    show_view(WindowView::Findings);
    return notices_->show_notice({.message = findings_.notice,
                                  .act = findings_.button,
                                  .on_act = [this] { show_view(WindowView::Findings); }});
  }
  const bool is_one = session_->world().member_count() == 1;
  notices_->show_notice({.message = session_->findings(),
                         .act = is_one ? phrase("Show the member") : phrase("Compare the members"),
                         .on_act = [this] {
                           show_shell();
                           shell().feature_panel(u"metrics"_s);
                         }});
}

void MainWindow::open_lab(const QString& folder, std::size_t part) {
  if (!open(folder)) return;
  LabPlayer& lab = session_->lab_player();
  if (lab.has_unfinished_attempt(part) && lab.look_back(part, 0)) return;
  if (part > 0) lab.begin_part(part);
}

void MainWindow::ask_what_to_open(const QString& folder) {
  auto* dialog = new OpenDialog(this);
  dialog->setAttribute(Qt::WA_DeleteOnClose);
  if (!folder.isEmpty()) dialog->setDirectory(folder);
  // Queued, because a long open processes events and would delete the dialog while it is still signaling.
  connect(
      dialog, &OpenDialog::chosen, this, [this](const QStringList& paths) { open(paths); },
      Qt::QueuedConnection);
  dialog->open();
}

// -- exporting

void MainWindow::save_script() {
  const auto save = [this](const QString& file) {
    if (session_->is_busy()) return;
    const Result<void> done = session_->files().write_script(file.toStdString());
    if (done || done.error().code == Errc::Budget) return;
    notices_->complain(done.error());
  };
  ask_where_to_save(this, {phrase("Save as script"), u"my.crank"_s, phrase("Scripts (*.crank)")},
                    save);
}

// Captures what the window shows of the run, without the menus, the toolbar and the console. A history is captured
// whole, including what is scrolled away.
void MainWindow::save_picture() {
  const QWidget* shown = page_in_view() == workspace_ ? views_ : page_in_view();
  const bool has_console = shows_shell() && shell().console()->isVisible();
  const int high = has_console ? shell().console()->y() : shown->height();
  const Print print = view_ == WindowView::History ? print_of(history().whole(), theme_)
                                                   : print_of(*centralWidget(), *shown, high);
  const auto save = [this, print](const QString& file) {
    if (file.endsWith(u".svg"_s, Qt::CaseInsensitive)) {
      write_out(file, print.drawing.toStdString());
      return;
    }
    do_elsewhere(phrase("Writing the picture."), [&]() -> Result<void> {
      if (print.pixels.save(file)) return {};
      return fail(Errc::Io, text("The picture could not be written to {}", file.toStdString()));
    });
  };
  ask_where_to_save(
      this, {phrase("Save picture"), u"orrery.png"_s, phrase("Pictures (*.png *.svg)")}, save);
}

void MainWindow::save_web_page() {
  const auto save = [this](const QString& file) {
    if (session_->is_busy()) return;
    const std::string web_app = course::read_web_app();
    const Result<WebPage> page = web_page_of(*session_, web_app);
    if (!page) return notices_->complain(page.error());
    if (!write_out(file, page->html)) return;
    const QString kind =
        web_app.empty() ? phrase(" It shows the run as text, because the web app is not built.")
                        : QString();
    const QString hidden =
        page->has_pseudonyms ? phrase(
                                   "It has pseudonyms for the real keys, values and names. `orrery "
                                   "share --real-data` keeps them.")
                             : QString();
    notices_->show_notice({.message = phrase("%1 opens in any browser.%2 %3")
                                          .arg(QFileInfo(file).fileName(), kind, hidden)
                                          .trimmed()});
  };
  ask_where_to_save(this, {phrase("Share as a web page"), u"run.html"_s, phrase("Pages (*.html)")},
                    save);
}

void MainWindow::export_to(const QString& file, const exporter::Format& format) {
  if (session_->is_busy()) return;
  if (const auto possible = exporter::check_exportable(format, session_->timeline()); !possible)
    return notices_->complain(possible.error());
  std::optional<std::string> bytes;
  session_->work(phrase("Exporting the run."), [&](const ProgressCallback& progress_callback) {
    const sim::Timeline& run = session_->timeline();
    bytes = format.write(script::with_hidden_passwords(run).value_or(run), progress_callback);
  });
  if (bytes) write_out(file, *bytes);
}

void MainWindow::add_export_commands() {
  const MenuPart exports{commands_, WindowCommand::Menu::File, phrase("Export")};
  for (const exporter::Format& format : exporter::formats()) {
    const auto act = [this, &format] {
      const auto save = [this, &format](const QString& file) { export_to(file, format); };
      const QString ending = q(format.ending);
      ask_where_to_save(this,
                        {phrase("Export"), q(format.name) + u'.' + ending,
                         u"%1 (*.%2)"_s.arg(q(format.name), ending)},
                        save);
    };
    exports.add(std::string(format.description).c_str(), {}, act);
  }
}

void MainWindow::copy_run() {
  if (session_->is_busy()) return;
  const Result<std::string> saved = text_to_share(*session_);
  if (!saved) return notices_->complain(saved.error());
  const std::string& text = *saved;
  QApplication::clipboard()->setText(q(text));
  notices_->show_notice(
      {.message =
           phrase("The run is on the clipboard, %1 lines. Anyone who saves it as a file that "
                  "ends in .orrery can open it.")
               .arg(std::ranges::count(text, '\n'))});
}

// -- drag and drop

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

// -- crash recovery

void MainWindow::keep_run(const QString& folder) {
  kept_ = new Autosave(session_, folder, this);
  const QStringList left = kept_->left_behind();
  if (left.isEmpty()) return;
  notices_->show_notice(
      {.message = phrase("Orrery exited unexpectedly. Its unsaved work was kept."),
       .act = phrase("Open it"),
       .on_act = [this, left] { recover_runs(left); }});
}

// A recovered run is autosaved under this process's name before the old file is deleted.
void MainWindow::recover_runs(const QStringList& files) {
  for (const QString& file : files | std::views::reverse) {
    if (const auto opened = session_->files().recover(file.toStdString()); !opened) {
      notices_->complain(opened.error(), phrase("This can't be opened. "));
      continue;
    }
    if (kept_->write_now()) Autosave::discard(file);
    show_shell();
  }
}

// -- the start page

void MainWindow::open_bug(const bug_catalog::CatalogEntry& entry) {
  const std::string path = bug_catalog::story_path(entry);
  if (path.empty()) {
    if (open(q(entry.script))) session_->files().play_to_harm();
    return;
  }
  Result<Figure> opened = open_story(path);
  if (!opened) return notices_->complain(opened.error(), phrase("This can't be opened. "));
  story().show_story(entry, *std::move(opened));
  show_view(WindowView::BugStory);
}

void MainWindow::continue_story() {
  const auto opened = debug_story(*session_, story().story(), story().title().toStdString());
  if (!opened) return notices_->complain(opened.error(), phrase("This can't be opened. "));
  show_shell();
}

void MainWindow::watch_function(const QString& run) {
  const QString lab = q(session_->lab().source);
  if (!open(run)) return;
  notices_->show_notice({.topic = Notice::Topic::Watched,
                         .message = phrase("Every member runs your function."),
                         .act = phrase("Back to your points"),
                         .on_act = [this, lab] {
                           if (session_->open(lab, Stepping::Reader)) show_view(WindowView::Result);
                         }});
}

void MainWindow::take_way(StartPage::Way way) {
  using Way = StartPage::Way;
  if (way == Way::NewCluster) return new_cluster();
  if (way == Way::Book) return open_book(u"01-put.md"_s);
  if (way != Way::Etcdctl) {
    gallery().query()->setText(way == Way::Questions ? u"questions"_s : QString());
    return show_view(WindowView::Symptoms);
  }
  show_view(WindowView::Overview);
  if (!session_->execute(u"listen"_s)) return;
  notices_->show_notice({.message = phrase("etcdctl --endpoints=%1 talks to this cluster now.")
                                        .arg(session_->api_endpoints().join(u","_s))});
}

void MainWindow::continue_start_figure() {
  session_->files().open_example(only_current_branch(start().figure().timeline()),
                                 "Start page cluster");
  show_view(WindowView::Overview);
}

}  // namespace orrery::gui
