// Renders the window, or one panel, at a step of a scenario, without a display. This implements --render and --pictures.
#pragma once

#include <optional>

#include <QImage>
#include <QSize>
#include <QString>

#include "base/result.h"
#include "gui/qt/main_window.h"

namespace orrery::gui {

struct RenderOrder {
  QString out;  // a *.png, or a *.svg
  QString
      scenario;  // whatever can be opened: a lab, a script, a run, data directories (a line each), a history
  std::optional<std::size_t> at;  // a step; unset = the end of the scenario
  std::optional<std::size_t>
      stop;       // play only so many of the lab's parts, to the last one's end; unset = all
  QString panel;  // empty = the window
  QSize size{1280, 800};
  Theme::Mode mode = Theme::Mode::Light;
  int scale = 100;
  // Unset = Story, or the start page where nothing is opened.
  std::optional<WindowView> view = {};
  std::optional<Layout> layout = {};  // of the Debugger; setting it selects that view
  QString select;                     // "n2": what is selected; empty = nothing
};

// A lab that is open, as far as the order wants it; its questions are answered.
void play_scenario(Session& session, const RenderOrder& order);

Result<QImage> render(const RenderOrder& order);
// The same as a drawing: SVG.
Result<QByteArray> render_drawing(const RenderOrder& order);

// A picture of the window after each part of the order's scenario: "01.png", "02.png", ... in an existing folder.
// Gives how many there are.
Result<std::size_t> render_parts(const RenderOrder& order, const QString& folder);

}  // namespace orrery::gui
