// Renders the window, or one panel, at a step of a scenario, without a display. This implements --render and
// --pictures.
#pragma once

#include <optional>

#include <QImage>
#include <QSize>
#include <QString>

#include "base/result.h"
#include "gui/qt/window/main_window.h"
#include "session/shared_run.h"

namespace orrery::gui {

struct RenderOrder {
  QString out;                    // a *.png, or a *.svg
  QString scenario;               // a lab, script, run, history, or data directories (one per line)
  std::optional<std::size_t> at;  // a step; unset = the end of the scenario
  std::optional<std::size_t> stop;  // play this many parts of the lab; unset = all
  QString panel;                    // empty = the window
  QSize size{1280, 800};
  Theme::Mode mode = Theme::Mode::Light;
  int scale = 100;
  // Unset = Overview, or the start page where nothing is opened.
  std::optional<WindowView> view = {};
  QString select;  // "n2": what is selected; empty = nothing
  // Opens Why? and shows this link, counted from 1; 0 = none. A script is then shown at its harm.
  std::optional<std::size_t> why = {};
  // Set if the picture is for others, and so must show the run as it is prepared for them.
  std::optional<course::SharedData> shared = {};
};

// Plays the open lab as far as `order` says, answering its questions.
void play_scenario(Session& session, const RenderOrder& order);

Result<QImage> render(const RenderOrder& order);
// The same as SVG.
Result<QByteArray> render_drawing(const RenderOrder& order);

// Saves a screenshot of each text, question and task as "01.png", "02.png", ..., and returns their number.
Result<std::size_t> render_parts(const RenderOrder& order, const platform::OutputFolder& folder);

}  // namespace orrery::gui
