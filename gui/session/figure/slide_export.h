// Exports a run's marks. It plays a copy of the run, as a figure does, so the user's cursor stays where it is.
#pragma once

#include <string>
#include <vector>

#include "base/progress_callback.h"
#include "gui/scene/views/slide_view.h"
#include "session/file_session.h"
#include "session/shared_marks.h"

namespace orrery::gui {

// The size of an exported slide, at a text size of 100 %.
inline constexpr scene::Size kSlideSize{896, 504};

struct ExportedSlide {
  scene::Slide texts;
  scene::Picture picture;
  std::string file_stem;  // "mark-01"
};

// All marks in time order. Errors: the run has none, its passwords cannot be hidden, or the user has canceled.
Result<std::vector<ExportedSlide>> export_slides(const course::FileSession& run,
                                                 const scene::Metrics& metrics,
                                                 const ProgressCallback& progress = {});

struct ExportedFile {
  std::string name;
  std::string text;
};

// One SVG image for each mark.
Result<std::vector<ExportedFile>> export_svg(const course::FileSession& run,
                                             const ProgressCallback& progress = {});
// report.md, with the marks' texts and the script, and the images that it shows.
Result<std::vector<ExportedFile>> export_report(const course::FileSession& run,
                                                const std::string& title,
                                                const ProgressCallback& progress = {});

// A page or a script has only one branch. This is a copy of the run at the end of the one with the most marks.
course::FileSession on_marked_branch(course::FileSession run);

}  // namespace orrery::gui
