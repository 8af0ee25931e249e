// Exports the marks of a run that has been prepared for others.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "base/progress_callback.h"
#include "gui/scene/views/slide_view.h"
#include "session/shared_run.h"

namespace orrery::gui {

// The size of an exported slide, at a text size of 100 %.
inline constexpr scene::Size kSlideSize{896, 504};

struct ExportedSlide {
  scene::Slide texts;
  scene::Picture picture;
  std::string file_stem;  // "mark-01"
};

// The marks of all these branches in time order. Errors: there are none, or the user has canceled.
Result<std::vector<ExportedSlide>> export_slides(std::span<const course::SharedRun> branches,
                                                 const scene::Metrics& metrics,
                                                 const ProgressCallback& progress = {});

struct ExportedFile {
  std::string name;
  std::string text;
};

// One SVG image for each mark.
Result<std::vector<ExportedFile>> export_svg(std::span<const course::SharedRun> branches,
                                             const ProgressCallback& progress = {});
// report.md, with the marks' texts and the script, and the images that it shows.
Result<std::vector<ExportedFile>> export_report(const course::SharedRun& run,
                                                const ProgressCallback& progress = {});

// What the user must know about an export of these branches. Empty if it has all that they see.
std::string sharing_notice(std::span<const course::SharedRun> branches);

}  // namespace orrery::gui
