#include "cli/course/lab_list.h"

#include <algorithm>

#include "base/strings/plural.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/course/programming_task.h"
#include "cli/print.h"
#include "course/lab_completion.h"
#include "course/lab_progress.h"
#include "course/lab_record.h"
#include "course/tracks.h"

namespace orrery::cli {

namespace {

// A listing must not touch the record, so a damaged one only shows no progress.
std::size_t parts_done_in(const course::Lab& lab, const course::LabProgress& progress) {
  const auto record = course::LabRecord::open(course::default_record_path(), lab.record_name());
  if (!record) return 0;
  return static_cast<std::size_t>(
      std::ranges::count(course::parts_done_on_map(progress, *record), true));
}

Result<std::string> listed_lab(const course::TrackLab& one) {
  const auto course = course::LabProgress::open(one.lab.folder);
  if (!course) return fail(course.error());
  const std::size_t parts = course->parts().size();
  const std::size_t done = parts_done_in(one.lab, *course);
  const std::string all = count_text(parts, "part");
  const std::string needs = course::prerequisites_of(one);
  return text("{:>3}. {} ({}{}){}\n     orrery lab {} (or {})\n", one.lab.number, one.title,
              done == 0 ? all : text("{} of {} done", done, all),
              programming_task_note(one.lab).empty() ? "" : ", and code to write",
              needs.empty() ? "" : ", after " + needs, course::lab_argument(one.lab), one.lab.name);
}

}  // namespace

int list_labs() {
  const std::vector<course::Track> tracks = course::course_map(course::all_labs());
  if (tracks.empty()) {
    return stopped(
        {Errc::NotFound, "cannot find the directory labs; give the path of a lab's directory"});
  }
  for (const course::Track& track : tracks) {
    out(text("{}{}\n", &track == &tracks.front() ? "" : "\n", track.title));
    for (const course::TrackLab& one : track.labs) {
      const auto line = listed_lab(one);
      if (!line) return stopped(line.error());
      out(*line);
    }
  }
  return kHolds;
}

}  // namespace orrery::cli
