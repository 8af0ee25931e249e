#include "gui/qt/panels/debugger_panels.h"

#include <utility>

#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/views/debugger_lists.h"

namespace orrery::gui {
namespace {

// Adding a breakpoint or a pin changes no world, so only the console signals it.
PicturePanel* make_interpreter_panel(Session* session, const Theme* theme, QWidget* parent,
                                     Picture (*draw)(const script::Interpreter&, const Scene&)) {
  auto* panel = new PicturePanel(
      session, theme,
      [draw](const Session& shown, const Scene& scene) { return draw(shown.interpreter(), scene); },
      parent);
  QObject::connect(session, &Session::console_changed, panel, &PicturePanel::stale);
  return panel;
}

}  // namespace

PicturePanel* make_breakpoints_panel(Session* session, const Theme* theme, QWidget* parent) {
  return make_interpreter_panel(session, theme, parent, draw_breakpoints);
}

PicturePanel* make_pinned_values_panel(Session* session, const Theme* theme, QWidget* parent) {
  return make_interpreter_panel(session, theme, parent, draw_pinned_values);
}

PicturePanel* make_server_log_panel(Session* session, const Theme* theme, QWidget* parent) {
  const auto draw = [](const Session& shown, const Scene& scene) {
    script::ServerLog& log = shown.interpreter().monitor().server_log();
    const bool is_program = !shown.world().config().program.empty();
    return draw_server_log(
        log.lines(shown.timeline(), is_program ? shown.pinned_member() : scene.member), scene);
  };
  auto* panel = new PicturePanel(session, theme, draw, parent);
  panel->follow_bottom();
  return panel;
}

}  // namespace orrery::gui
