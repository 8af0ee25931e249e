// Extracts the text of a picture.
//   used by: tests/gui    uses: gui/qt/paint/picture.h
#pragma once

#include <QString>

#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/base/picture.h"

namespace orrery::gui {

inline bool names(const Picture& picture, const QString& text) {
  return q(picture.text_twin()).contains(text);
}

}  // namespace orrery::gui
