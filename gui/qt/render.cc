#include "gui/qt/render.h"

#include <algorithm>
#include <functional>
#include <utility>

#include <QApplication>
#include <QStringList>

#include "base/text.h"
#include "gui/qt/paint/image_file.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/paint/svg_device.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/qt/shell/timeline_bar.h"
#include "gui/session/explainer.h"
#include "gui/session/scenario_panels.h"

namespace orrery::gui {
namespace {

bool go_on(Session& session) {
  if (session.lab().waits_for_answer())
    session.lab_player().answer_lab(session.lab().question->right);
  return session.lab_player().continue_lab();
}

// Plays to the end of a part, counted from 0. Its length is known only after playing past it once.
void play_part(Session& session, std::size_t part) {
  const auto is_there = [&] { return session.lab().part() == part && !session.lab().is_over(); };
  session.lab_player().begin_part(part);
  std::size_t turns = 0;
  while (go_on(session) && is_there()) ++turns;
  if (session.lab().part() == part) return;
  session.lab_player().begin_part(part);
  for (; turns > 0; --turns) go_on(session);
}

}  // namespace

void play_scenario(Session& session, const RenderOrder& order) {
  const auto parts = static_cast<std::size_t>(session.lab().parts.size());
  if (order.stop == 0 && order.scenario.endsWith(u".crank")) session.scrub(0);
  if (!session.lab().is_open() || order.stop == 0) return;
  if (order.stop) return play_part(session, std::min(*order.stop, parts) - 1);
  while (go_on(session)) {
  }
}

namespace {

void select(Session& session, const QString& selector) {
  if (!selector.startsWith(QLatin1Char('n'))) return;
  session.select({.kind = Ref::Kind::Member, .member = selector.mid(1).toUInt()});
}

void settle_events() {
  for (int i = 0; i < 6; ++i) QCoreApplication::processEvents();
}

// Diverged members and reports open on their own pages, and a program's failure in Source.
WindowView view_to_render(const RenderOrder& order, const MainWindow& window) {
  if (order.view) return *order.view;
  const bool has_own_page =
      window.view() == WindowView::Findings || window.view() == WindowView::Source;
  if (has_own_page && !order.at) return window.view();
  return order.scenario.isEmpty() && !order.at ? WindowView::Start : WindowView::Overview;
}

void answer_why(Session& session, std::size_t link) {
  Explainer& explainer = session.explainer();
  if (!explainer.is_open()) explainer.open();
  while (explainer.has_work()) explainer.advance();
  session.execute(q(explainer.apply(text("why link {}", link))));
  settle_events();
}

void show(MainWindow& window, const RenderOrder& order) {
  const WindowView view = view_to_render(order, window);
  window.resize(order.size);
  window.suit_screen(order.size);
  window.show_view(view);
  window.show();
  settle_events();
  // The lab has now opened its own layout, which an explicit option overrides.
  if (order.view && window.view() != view) window.show_view(view);
  settle_events();
}

// Replays the last command, so that the views highlight what it touched rather than everything that the script did.
void highlight_last_command(Session& session) {
  const std::size_t end = session.position();
  std::size_t start = 0;
  for (const sim::CommandMark& command : session.branch().commands) {
    if (command.at < end) start = command.at;
  }
  session.scrub(start);
  session.replay_to(end);
}

// A panel, or one of the shell's fixed parts.
QWidget* part_named(WindowShell& shell, const QString& name) {
  if (name == u"timeline" || name == u"landmarks") return shell.timeline()->landmarks();
  if (name != u"console") return shell.panel(name);
  shell.console()->show_transcript(true);
  return shell.console();
}

void finish_background_work(Session& session) {
  // The timeline's summary is built in deferred slices, or with the checks if the run is very long.
  const auto summarized = [&session] { return session.branch_summary().ranks().size(); };
  for (std::size_t last = 0; std::exchange(last, summarized()) < summarized();)
    QCoreApplication::processEvents();
  session.advance_checks(SIZE_MAX);
  while (session.scenario_panels().has_work()) session.scenario_panels().advance();
}

Result<void> show_session(Session& session, const RenderOrder& order,
                          const std::function<void(QWidget&)>& take) {
  const bool is_history = holds_history(order.scenario);
  if (order.view == WindowView::Debugger) highlight_last_command(session);
  select(session, order.select);
  finish_background_work(session);
  const Theme theme(order.mode, order.scale);
  apply_theme(theme);
  MainWindow window(&session, theme);
  if (is_history) {
    window.resize(order.size);
    window.show();
    if (!window.open(order.scenario)) {
      return fail(Errc::InvalidArgument, window.notices().text().toStdString());
    }
    settle_events();
    take(window);
    return {};
  }
  if (order.panel.isEmpty()) {
    window.opener().report_findings();
    show(window, order);
    // A student's failure opens Why? by itself.
    if (order.why || session.explainer().has_work()) answer_why(session, order.why.value_or(0));
    take(window);
    return {};
  }
  WindowShell& shell = window.shell();
  QWidget* panel = part_named(shell, order.panel);
  if (panel == nullptr) {
    return fail(Errc::NotFound, "there is no panel " + order.panel.toStdString() + "; there are " +
                                    shell.panel_names().join(QStringLiteral(", ")).toStdString() +
                                    ", timeline, console");
  }
  window.show_view(WindowView::Debugger);
  window.show();
  settle_events();
  if (order.why || order.panel == q(kWhyPanel)) answer_why(session, order.why.value_or(0));
  shell.raise_panel(order.panel);
  finish_background_work(session);
  // A visible dock area would take the panel back when an empty one shrinks.
  shell.dock_area()->hide();
  panel->setParent(nullptr);
  // A panel with a fixed height in the window gets the whole image here.
  panel->setMinimumHeight(0);
  panel->setMaximumHeight(QWIDGETSIZE_MAX);
  panel->resize(order.size);
  panel->show();
  settle_events();
  take(*panel);
  panel->setParent(&shell);
  return {};
}

bool opens_on_findings(Session& session, const RenderOrder& order) {
  if (order.view || order.at || !order.panel.isEmpty() ||
      !session.session().opened_details().has_value())
    return false;
  MainWindow window(&session, Theme(order.mode, order.scale));
  window.opener().report_findings();
  return window.view() == WindowView::Findings;
}

// Opens and shows what the order asks for, then lets `take` capture it.
Result<void> show_to(const RenderOrder& order, const std::function<void(QWidget&)>& take) {
  Session session;
  if (!order.scenario.isEmpty() && !holds_history(order.scenario)) {
    const auto opened = session.open(order.scenario.split(QLatin1Char('\n')));
    if (!opened) return fail(opened.error());
    play_scenario(session, order);
    if (order.why && !order.stop) session.files().play_to_harm();
  }
  if (order.at) session.scrub(*order.at);
  // A lab has played only its own public script, and its picture needs the guide.
  if (!order.shared || session.lab().has_points) return show_session(session, order, take);
  // That page is about the files and not about a run, so it has no copy.
  if (opens_on_findings(session, order)) {
    if (order.shared == course::SharedData::All) return show_session(session, order, take);
    return fail(
        Errc::InvalidArgument,
        "this picture would show a real cluster's keys and values; add --real-data to allow "
        "that, or --view overview for a picture with pseudonyms");
  }
  const auto run = session.files().share(*order.shared);
  if (!run) return fail(run.error().code, run.error().detail + " --real-data keeps its data.");
  if (!run->has_replacements()) return show_session(session, order, take);
  Session copy;
  copy.files().open_shared(*run);
  return show_session(copy, order, take);
}

}  // namespace

Result<QImage> render(const RenderOrder& order) {
  QImage image;
  const auto shown = show_to(order, [&](QWidget& widget) { image = widget.grab().toImage(); });
  if (!shown) return fail(shown.error());
  return image;
}

Result<QByteArray> render_drawing(const RenderOrder& order) {
  QByteArray out;
  const auto shown = show_to(order, [&](QWidget& widget) {
    SvgDevice drawing(widget.size());
    widget.render(&drawing);
    out = drawing.svg();
  });
  if (!shown) return fail(shown.error());
  return out;
}

Result<std::size_t> render_parts(const RenderOrder& order, const platform::OutputFolder& folder) {
  Session session;
  if (const auto opened = session.open_lab(order.scenario); !opened) return fail(opened.error());
  const Theme theme(order.mode, order.scale);
  apply_theme(theme);
  MainWindow window(&session, theme);
  show(window, order);
  platform::NamedFiles pictures;
  while (session.lab_player().continue_lab()) {
    session.advance_checks(SIZE_MAX);
    settle_events();
    const std::string name = text("{:02}.png", pictures.size() + 1);
    const auto bytes = image_file(window.grab().toImage(), q(name));
    if (!bytes) return fail(bytes.error());
    pictures.emplace_back(name, *bytes);
    if (session.lab().waits_for_answer())
      session.lab_player().answer_lab(session.lab().question->right);
  }
  return folder.write(pictures).transform([&] { return pictures.size(); });
}

}  // namespace orrery::gui
