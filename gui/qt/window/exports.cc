#include "gui/qt/window/exports.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <initializer_list>
#include <thread>

#include <QApplication>
#include <QClipboard>
#include <QFileInfo>
#include <QPainter>

#include "base/text.h"
#include "gui/qt/controls/save_dialog.h"
#include "gui/qt/paint/image_file.h"
#include "gui/qt/paint/painter.h"
#include "gui/qt/paint/svg_device.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/qt/window/main_window.h"
#include "gui/session/figure/slide_export.h"
#include "gui/session/scenario_panels.h"
#include "session/file_session.h"
#include "session/shared_export.h"
#include "session/shared_page.h"
#include "session/web_app_file.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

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

// What the window shows of the run, without the menus, the toolbar and the console. A history is captured whole,
// including what is scrolled away.
Print print_of(QMainWindow& window, PageStack& pages, const Theme& theme) {
  if (pages.view() == WindowView::History) return print_of(pages.history().whole(), theme);
  const QWidget* shown = pages.content();
  const bool has_console = pages.shows_shell() && pages.shell().console()->isVisible();
  return print_of(*window.centralWidget(), *shown,
                  has_console ? pages.shell().console()->y() : shown->height());
}

// Shows the prepared run in a window like `like`, which never appears on the screen.
Print print_of_copy(const course::SharedRun& run, const QWidget& like, WindowView view,
                    const Theme& theme) {
  Session copy;
  copy.files().open_shared(run);
  copy.advance_checks(SIZE_MAX);
  while (copy.scenario_panels().has_work()) copy.scenario_panels().advance();
  MainWindow window(&copy, theme);
  window.setAttribute(Qt::WA_DontShowOnScreen);
  window.resize(like.size());
  window.suit_screen(like.size());
  window.show_view(view);
  window.show();
  // Each round of layouts and repaints posts the next.
  for (int round = 0; round < 6; ++round)
    QCoreApplication::processEvents(QEventLoop::ExcludeUserInputEvents);
  return print_of(window, window.pages(), window.appearance().theme());
}

}  // namespace

void Exports::save_script() {
  const auto save = [this](const QString& file) {
    if (session_->is_busy()) return;
    const Result<void> done = chosen_output(file).and_then(
        [this](const auto& output) { return session_->files().write_script(output); });
    if (done || done.error().code == Errc::Budget) return;
    notices_->complain(done.error());
  };
  ask_where_to_save(window_, {phrase("Save as script"), u"my.crank"_s, phrase("Scripts (*.crank)")},
                    save);
}

void Exports::save_picture(course::SharedData data) {
  const WithRealData again = [this] { save_picture(course::SharedData::All); };
  if (pages_->view() == WindowView::Findings && data != course::SharedData::All)
    return offer_real_data(phrase("This page shows a real cluster's keys and values."), again);
  std::vector<course::SharedRun> shared;
  if (pages_->shows_shell()) {
    auto run = session_->files().share(data);
    if (!run) return refuse_export(run.error(), data, again);
    // Otherwise the copy would look the same, but for what the user has scrolled and arranged.
    if (run->has_replacements()) shared.push_back(*std::move(run));
  }
  const Theme& theme = appearance_->theme();
  const Print print = shared.empty()
                          ? print_of(*window_, *pages_, theme)
                          : print_of_copy(shared.front(), *window_, pages_->view(),
                                          Theme(theme.mode(), appearance_->text_percent()));
  if (!shared.empty()) apply_theme(theme);
  const platform::FileWriteOptions how{.is_private = data == course::SharedData::All};
  const auto save = [this, print, shared, how, again](const QString& file) {
    const bool is_saved = do_elsewhere(phrase("Writing the picture."), [&] {
      const auto bytes = file.endsWith(u".svg"_s, Qt::CaseInsensitive)
                             ? print.drawing.toStdString()
                             : image_file(print.pixels, file);
      return bytes ? write_chosen(file, *bytes, how) : fail(bytes.error());
    });
    if (is_saved && !shared.empty() && shared.front().has_pseudonyms())
      offer_real_data(q(course::kPseudonymNotice), again);
  };
  ask_where_to_save(
      window_, {phrase("Save picture"), u"orrery.png"_s, phrase("Pictures (*.png *.svg)")}, save);
}

// The page has the whole branch, and opens at the cursor or at the first mark.
void Exports::save_page(bool is_of_marks, course::SharedData data) {
  const auto save = [this, is_of_marks, data](const QString& file) {
    if (session_->is_busy()) return;
    const WithRealData again = [this, is_of_marks] {
      save_page(is_of_marks, course::SharedData::All);
    };
    course::FileSession whole = session_->session();
    (void)whole.interpreter().go_to(session_->branch().length());
    const auto run = course::SharedRun::of(
        whole, {.data = data, .texts = {.title = session_->switcher().current_run().name}});
    if (!run) return refuse_export(run.error(), data, again);
    const std::string web_app = course::read_web_app();
    const std::size_t at =
        is_of_marks ? course::first_marked_step(run->marks()) : session_->position();
    const auto page =
        web_app.empty() ? course::shared_page(*run) : course::living_page(web_app, *run, at);
    if (!page) return notices_->complain(page.error());
    if (!write_out(file, *page, run->write_options())) return;
    const QString kind =
        web_app.empty() ? phrase(" It shows the run as text, because the web app is not built.")
                        : QString();
    announce_export(phrase("%1 opens in any browser.%2").arg(QFileInfo(file).fileName(), kind),
                    {&*run, 1}, again);
  };
  ask_where_to_save(window_,
                    {phrase("Share as a web page"), u"run.html"_s, phrase("Pages (*.html)")}, save);
}

void Exports::save_in(const exporter::Format& format) {
  const QString ending = q(format.ending);
  ask_where_to_save(window_,
                    {phrase("Export"), q(format.name) + u'.' + ending,
                     u"%1 (*.%2)"_s.arg(q(format.name), ending)},
                    [this, &format](const QString& file) { export_to(file, format); });
}

void Exports::export_to(const QString& file, const exporter::Format& format) {
  if (session_->is_busy()) return;
  // A table is for working with the user's own data, so it keeps that.
  const auto run = session_->files().share(course::SharedData::All);
  if (!run) return refuse_export(run.error(), course::SharedData::All, {});
  Result<std::string> bytes;
  session_->work(phrase("Exporting the run."), [&](const ProgressCallback& progress_callback) {
    bytes = course::exported(*run, format, progress_callback);
  });
  if (!bytes) return refuse_export(bytes.error(), course::SharedData::All, {});
  write_out(file, *bytes, run->write_options());
}

void Exports::copy_run(course::SharedData data) {
  if (session_->is_busy()) return;
  const WithRealData again = [this] { copy_run(course::SharedData::All); };
  const auto run = session_->files().share(data);
  if (!run) return refuse_export(run.error(), data, again);
  const Result<std::string> text = run->saved_text();
  if (!text) return notices_->complain(text.error());
  QApplication::clipboard()->setText(q(*text));
  announce_export(
      phrase("The run is on the clipboard, %1 lines. Anyone who saves it as a file that "
             "ends in .orrery can open it.")
          .arg(std::ranges::count(*text, '\n')),
      {&*run, 1}, again);
}

void Exports::announce_export(const QString& done, std::span<const course::SharedRun> branches,
                              const WithRealData& again) {
  const QString message = QString(done + u' ' + q(sharing_notice(branches))).trimmed();
  if (std::ranges::any_of(branches, &course::SharedRun::has_pseudonyms))
    return offer_real_data(message, again);
  notices_->show_notice({.message = message});
}

void Exports::offer_real_data(const QString& message, const WithRealData& again) {
  notices_->show_notice({.message = message, .act = phrase("Use the real data"), .on_act = again});
}

void Exports::refuse_export(const Error& error, course::SharedData data,
                            const WithRealData& again) {
  if (error.code == Errc::Budget) return;
  if (data == course::SharedData::All || !course::has_outside_data(session_->timeline()))
    return notices_->complain(error);
  offer_real_data(q(error.detail), again);
}

// Runs `act` on another thread, for work such as a slow disk write that touches no world and cannot be split up.
// Returns true on success.
bool Exports::do_elsewhere(const QString& description, const std::function<Result<void>()>& act) {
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

bool Exports::write_out(const QString& file, const std::string& bytes,
                        const platform::FileWriteOptions& how) {
  return do_elsewhere(phrase("The file is written."),
                      [&] { return write_chosen(file, bytes, how); });
}

}  // namespace orrery::gui
