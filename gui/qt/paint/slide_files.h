// Paints exported slides into a PDF document or PNG images, in the light theme.
#pragma once

#include <string>
#include <vector>

#include "gui/qt/paint/theme.h"
#include "gui/session/figure/slide_export.h"

namespace orrery::gui {

// requires: the slides were laid out with the theme's metrics
std::string slides_as_pdf(const std::vector<ExportedSlide>& slides, const Theme& theme,
                          const QString& title);
std::vector<ExportedFile> slides_as_png(const std::vector<ExportedSlide>& slides,
                                        const Theme& theme);

}  // namespace orrery::gui
