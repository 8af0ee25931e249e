// FontMeasurer measures text with the Qt fonts that pictures are painted with. Each font's metrics are created on
// first use.
#pragma once

#include <array>
#include <optional>

#include <QFont>
#include <QString>

#include "gui/qt/paint/theme.h"
#include "gui/scene/base/text_measurer.h"

namespace orrery::gui {

class FontMeasurer : public scene::TextMeasurer {
 public:
  explicit FontMeasurer(int percent) : theme_(Theme::Mode::Light, percent) {}

  double width(std::string_view text, Face face) const override;
  double width(const QString& text, Face face) const;
  double height(Face face) const override;
  const QFont& font(Face face) const;

 private:
  Theme theme_;
  mutable std::array<std::optional<QFont>, scene::kFaces> fonts_;  // of every style and size
};

// The measurer for this text size. It lives until the program exits.
const FontMeasurer& font_measurer(int percent);

}  // namespace orrery::gui
