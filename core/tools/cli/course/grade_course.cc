// Implements `orrery grade all --class`, which grades several labs of a class into one gradebook.
#include <algorithm>
#include <utility>
#include <vector>

#include "base/strings/markup.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "cli/course/class_outputs.h"
#include "cli/course/grade_modes.h"
#include "cli/course/parallel_grading.h"
#include "cli/course/submission_grader.h"
#include "cli/print.h"
#include "course/gradebook/class_report.h"
#include "course/gradebook/course_gradebook.h"
#include "course/gradebook/gradebook.h"
#include "course/tracks.h"

namespace orrery::cli {

namespace {

constexpr std::string_view kAllLabs = "all";

course::ExpectedWork work_of_any_lab() {
  course::ExpectedWork out{.function = "a lab's function", .has_program = true};
  for (const course::Lab& one : course::all_labs()) out.lab_names.push_back(one.name);
  for (const course::function_grader::Task& task : course::function_grader::all_tasks())
    out.beside_program.push_back(task.file());
  return out;
}

// The gradebook while it is filled, lab by lab.
class CourseGrader {
 public:
  CourseGrader(const GradeOptions& options, const course::Download& download) : options_(options) {
    const std::vector<course::Lab> known = course::all_labs();
    for (const course::StudentSubmission& one : download.students) {
      rows_.push_back(students_.emplace_back(one, known).row());
    }
  }

  // Errors: the lab cannot be opened, or code cannot be run safely here.
  Result<void> add(const course::Lab& lab) {
    std::vector<course::StudentSubmission> begun;
    std::vector<std::size_t> places;
    for (std::size_t i = 0; i < students_.size(); ++i) {
      course::StudentSubmission one = students_[i].for_lab(lab);
      if (one.is_empty()) continue;
      begun.push_back(std::move(one));
      places.push_back(i);
    }
    if (begun.empty() && options_.what == kAllLabs) return {};
    GradeOptions own = options_;
    own.what = lab.folder;
    const course::ExpectedWork expected = expected_work(lab);
    if (expected.function.empty() && !expected.has_program) own.count.clear();
    const auto course = course::LabProgress::open(own.what);
    if (!course) return fail(course.error());
    const auto grader = SubmissionGrader::make(own, lab, begun);
    if (!grader) return fail(grader.error());
    const auto graded =
        rows_apart(owners_of(begun), [&](std::size_t at) { return grader->grade(begun[at]).row; });
    const course::CohortRow not_begun{.name = {}, .parts = {{.max_points = grader->max_points()}}};
    for (std::size_t i = 0, next = 0; i < rows_.size(); ++i) {
      const bool has_begun = next < places.size() && places[next] == i;
      course::add_lab(lab, has_begun ? graded[next++] : not_begun, rows_[i]);
    }
    report(course->title(), lab, graded);
    return {};
  }

  const std::vector<course::CohortRow>& rows() const { return rows_; }
  const std::string& summary() const { return summary_; }
  const std::string& html() const { return html_; }

 private:
  void report(const std::string& title, const course::Lab& lab,
              const std::vector<course::CohortRow>& graded) {
    const auto alike = similar_work(lab, graded);
    summary_ += text("{} ({} of {} students)\n{}", title, graded.size(), rows_.size(),
                     course::describe_similarities(alike, graded));
    html_ += text("<h1>{}</h1>\n{}{}", html_text(title), course::class_report(graded),
                  course::html_of(alike, graded));
  }

  const GradeOptions& options_;
  std::vector<course::CourseSubmission> students_;
  std::vector<course::CohortRow> rows_;
  std::string summary_;
  std::string html_;
};

Result<void> check_course_options(const GradeOptions& options) {
  if (options.folder.empty() || !options.files.empty() || !options.program.empty()) {
    return fail(
        Errc::InvalidArgument,
        text(
            "{}: several labs are graded only for a class; use `orrery grade {} --class DIRECTORY`",
            options.what, options.what));
  }
  if (!options.feedback.empty() || !options.code_scores.empty()) {
    return fail(Errc::InvalidArgument,
                "--feedback writes the pages of one lab; name that lab instead of " + options.what);
  }
  return {};
}

}  // namespace

Result<std::vector<course::Lab>> labs_named_by(std::string_view what) {
  const std::vector<course::Lab> all = course::all_labs();
  if (what == kAllLabs) return course::in_teaching_order(all);
  const std::vector<course::Track> tracks = course::course_map(all);
  std::vector<course::Lab> out;
  const auto take = [&](const course::Lab& lab) {
    if (std::ranges::find(out, lab) == out.end()) out.push_back(lab);
  };
  for (const std::string_view word : split_fields(what, ",")) {
    const auto lab = course::find_lab(word, all);
    const auto track = std::ranges::find(tracks, word, &course::Track::name);
    if (!lab && track == tracks.end()) return fail(lab.error());
    if (lab) {
      take(*lab);
    } else {
      for (const course::TrackLab& one : track->labs) take(one.lab);
    }
  }
  if (out.empty()) {
    return fail(Errc::InvalidArgument,
                "expected a lab, a track, several of them separated by commas, or `all`");
  }
  return out;
}

int grade_course(const GradeOptions& options, const std::vector<course::Lab>& labs) {
  if (const auto usable = check_course_options(options); !usable) return stopped(usable.error());
  const auto download = class_download(options, labs, work_of_any_lab());
  if (!download) return stopped(download.error());
  CourseGrader grader(options, *download);
  for (const course::Lab& lab : labs) {
    if (const auto added = grader.add(lab); !added) return stopped(added.error());
  }
  const std::string title = "Orrery labs";
  const auto rows = course::with_roster_ids(grader.rows(), owners_of(download->students));
  return write_class_outputs(
      options, *download, rows,
      {.title = title,
       .csv = course::course_csv(rows),
       .more_html = grader.html(),
       .summary = "\nThe columns, from left to right:\n" + grader.summary()});
}

}  // namespace orrery::cli
