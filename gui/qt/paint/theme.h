// Theme maps the named colors and text styles of pictures to Qt colors and fonts, for light or dark mode and a given
// text size.
//   from: Qt's Fusion style
#pragma once

#include <QColor>
#include <QFont>
#include <QPalette>

#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/base/text_measurer.h"

namespace orrery::gui {

class Theme {
 public:
  using Mode = scene::Mode;

  explicit Theme(Mode mode = Mode::Light, int scale_percent = 100);

  Mode mode() const { return mode_; }

  int scale() const { return scale_; }

  QColor color(Color color) const;
  QFont font(Face face) const;
  Metrics metrics() const;
  QPalette palette() const;

 private:
  Mode mode_;
  int scale_;  // percent of the text size, 80 to 200
};

// The desktop's light or dark mode. It is light if Qt cannot tell.
Theme::Mode system_mode();

// Applies the Fusion style, the palette and the font to the whole application.
void apply_theme(const Theme& theme);

}  // namespace orrery::gui
