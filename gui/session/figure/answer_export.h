// Exports the picture of an answer of Why?, for a report.
#pragma once

#include <optional>
#include <string>

#include "base/progress_callback.h"
#include "gui/session/figure/slide_export.h"

namespace orrery::gui {

struct ExportedAnswer {
  std::string section;  // Markdown, which shows the image and lists its facts
  ExportedFile image;
};

// Asks the run's question of the copy. Nothing if it has none, or the answer has too few facts to draw.
std::optional<ExportedAnswer> export_answer(const course::SharedRun& run,
                                            const ProgressCallback& progress = {});

}  // namespace orrery::gui
