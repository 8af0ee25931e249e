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

#include "anonymize/shareable_run.h"
#include "base/text.h"
#include "gui/qt/controls/save_dialog.h"
#include "gui/qt/paint/painter.h"
#include "gui/qt/paint/svg_device.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/session/figure/slide_export.h"
#include "platform/files.h"
#include "script/runs/hidden_passwords.h"
#include "script/runs/run_file.h"
#include "session/file_session.h"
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

// The page has one whole branch, and opens at the cursor or at the first mark.
Result<WebPage> web_page_of(const Session& session, const std::string& web_app, bool is_of_marks) {
  sim::Timeline run = is_of_marks ? on_marked_branch(session.session()).interpreter().timeline()
                                  : session.timeline();
  course::SharedMarks marks = course::marks_on_branch(run, session.interpreter().marks());
  const std::size_t at = is_of_marks ? course::first_marked_step(marks) : session.position();
  if (const auto gone = run.jump(branch_of(run).length()); !gone) return fail(gone.error());
  const auto shared = anonymize::shareable(run, anonymize::SharedData::Simulated);
  if (!shared) return fail(refusal_to_share(shared.error()));
  const std::string title = shared->title_from(session.switcher().current_run().name);
  if (shared->pseudonyms) marks = course::without_words(marks);
  auto page = web_app.empty()
                  ? course::shared_page(title, shared->timeline, {}, marks)
                  : course::living_page(web_app, title, shared->timeline, at, {}, marks);
  if (!page) return fail(page.error());
  const auto clean = shared->check({.html = *page, .title = title, .web_app = web_app});
  if (!clean) return fail(refusal_to_share(clean.error()));
  return WebPage{.html = std::move(*page), .has_pseudonyms = shared->pseudonyms.has_value()};
}

}  // namespace

void Exports::save_script() {
  const auto save = [this](const QString& file) {
    if (session_->is_busy()) return;
    const Result<void> done = session_->files().write_script(file.toStdString());
    if (done || done.error().code == Errc::Budget) return;
    notices_->complain(done.error());
  };
  ask_where_to_save(window_, {phrase("Save as script"), u"my.crank"_s, phrase("Scripts (*.crank)")},
                    save);
}

// Captures what the window shows of the run, without the menus, the toolbar and the console. A history is captured
// whole, including what is scrolled away.
void Exports::save_picture() {
  const QWidget* shown = pages_->content();
  const bool has_console = pages_->shows_shell() && pages_->shell().console()->isVisible();
  const int high = has_console ? pages_->shell().console()->y() : shown->height();
  const Print print = pages_->view() == WindowView::History
                          ? print_of(pages_->history().whole(), appearance_->theme())
                          : print_of(*window_->centralWidget(), *shown, high);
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
      window_, {phrase("Save picture"), u"orrery.png"_s, phrase("Pictures (*.png *.svg)")}, save);
}

void Exports::save_page(bool is_of_marks) {
  const auto save = [this, is_of_marks](const QString& file) {
    if (session_->is_busy()) return;
    const std::string web_app = course::read_web_app();
    const Result<WebPage> page = web_page_of(*session_, web_app, is_of_marks);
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
  if (const auto possible = exporter::check_exportable(format, session_->timeline()); !possible)
    return notices_->complain(possible.error());
  std::optional<std::string> bytes;
  session_->work(phrase("Exporting the run."), [&](const ProgressCallback& progress_callback) {
    const sim::Timeline& run = session_->timeline();
    bytes = format.write(script::with_hidden_passwords(run).value_or(run), progress_callback);
  });
  if (bytes) write_out(file, *bytes);
}

void Exports::copy_run() {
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

bool Exports::write_out(const QString& file, const std::string& bytes) {
  const platform::FileWriteOptions how{.is_private =
                                           course::has_outside_data(session_->timeline())};
  return do_elsewhere(phrase("The file is written."),
                      [&] { return platform::write_file(file.toStdString(), bytes, how); });
}

}  // namespace orrery::gui
