// Implements `orrery grade --class`, which grades all submissions of a class and writes grade tables and feedback
// pages, and the grading of one student's whole submission for Gradescope or a CI server.
#include <algorithm>
#include <utility>
#include <vector>

#include "base/text.h"
#include "cli/course/class_outputs.h"
#include "cli/course/grade_modes.h"
#include "cli/course/parallel_grading.h"
#include "cli/course/submission_grader.h"
#include "cli/json/json_output.h"
#include "cli/print.h"
#include "course/authoring/zip_writer.h"
#include "course/gradebook/class_report.h"
#include "course/gradebook/feedback.h"
#include "course/gradebook/gradebook.h"
#include "course/gradebook/test_reports.h"
#include "course/lab_progress.h"
#include "platform/files.h"
#include "platform/own_files.h"
#include "platform/temp_directory.h"
#include "session/web_app_file.h"

namespace orrery::cli {

namespace {

// Collects the feedback pages, which the grading processes write.
class FeedbackPages {
 public:
  FeedbackPages(const GradeOptions& options, const std::vector<course::Owner>& owners)
      : options_(options), owners_(owners) {
    if (!options.feedback.empty()) core_ = course::read_web_app();
  }

  void keep(std::size_t at, const GradedSubmission& graded) const {
    // A student who has submitted nothing has no place in the download.
    if (options_.feedback.empty() || owners_[at].place.empty()) return;
    // A platform would give the page to whoever has the number in its path.
    if (!owners_[at].doubt.empty() && options_.feedback.ends_with(".zip")) return;
    auto course = course::LabProgress::open(
        options_.what, options_.student.empty() ? graded.record.worlds() : options_.student);
    if (course && !graded.grade.parts.empty() && course->edition() != graded.grade.edition) {
      course = course->in_edition(graded.grade.edition);
    }
    if (!course) return;
    course::WebAppSource living;
    if (options_.whole) living.whole = core_;
    if (has_common_core()) {
      for (const char letter : owners_[at].place) living.core += letter == '/' ? "../" : "";
      living.core += kCore;
    }
    const std::string page =
        course::feedback_page(*course, graded.row, graded.grade, graded.record, living);
    // This runs in a worker process. A full disk still has room for the empty page that tells write() of the failure.
    if (!platform::write_own_file(page_of(at), page, {.is_synced = false}))
      (void)platform::write_own_file(page_of(at), "", {.is_synced = false});
  }

  // Writes the pages at the paths that each student's platform expects.
  Result<void> write() const {
    if (options_.feedback.empty()) return {};
    course::NamedFiles files;
    for (std::size_t i = 0; i < owners_.size(); ++i) {
      auto page = platform::read_file(page_of(i));
      if (page && page->empty()) {
        return fail(Errc::Io,
                    text("{}: cannot write the feedback pages: {} has no room for them; set "
                         "TMPDIR to another directory",
                         options_.feedback, pages_.folder()));
      }
      if (page) files.emplace_back(owners_[i].place + "feedback.html", std::move(*page));
    }
    if (has_common_core()) files.emplace_back(kCore, core_);
    return options_.outputs.feedback->write(files);
  }

 private:
  std::string page_of(std::size_t at) const { return text("{}/{}.html", pages_.folder(), at); }

  // Pages can share files only if they stay in one folder. A platform unpacks the archive and gives each student one
  // page.
  bool has_common_core() const {
    return !core_.empty() && !options_.whole && !options_.feedback.ends_with(".zip");
  }

  static constexpr const char* kCore = "orrery.html";

  const GradeOptions& options_;
  const std::vector<course::Owner>& owners_;
  std::string core_;  // the web app for feedback pages; empty = unavailable or not needed
  platform::TempDirectory pages_;
};

std::string report_of(const course::CohortRow& row) {
  std::string out;
  for (std::size_t i = 0; i < row.parts.size(); ++i) {
    const course::CohortPart& part = row.parts[i];
    out += text("{}: {} of {}\n", part.function.empty() ? text("Part {}", i + 1) : part.function,
                part.points, part.max_points);
    for (const std::string_view line : course::reasons_in(part.lost)) out += text("  - {}\n", line);
  }
  const std::string total = text("{} of {} points", row.points(), row.max_points());
  return text("{}{}{}\n", out, row.notes, row.error.empty() ? total : row.error);
}

OrderedJson json_of_submission(const course::Lab& lab, const course::CohortRow& row) {
  OrderedJson parts = OrderedJson::array();
  OrderedJson all_lost = OrderedJson::array();
  for (std::size_t i = 0; i < row.parts.size(); ++i) {
    const course::CohortPart& part = row.parts[i];
    OrderedJson lost = OrderedJson::array();
    for (const std::string_view why : course::reasons_in(part.lost)) lost.push_back({{"why", why}});
    all_lost.insert(all_lost.end(), lost.begin(), lost.end());
    parts.push_back({{"part", i + 1},
                     {"name", course::name_of_part({row}, i)},
                     {"points", part.points},
                     {"of", part.max_points},
                     {"lost", lost}});
  }
  return {{"lab", lab.name}, {"points", row.points()}, {"of", row.max_points()},
          {"parts", parts},  {"lost", all_lost},       {"trouble", row.error}};
}

}  // namespace

int grade_class(const GradeOptions& options, const course::Lab& lab) {
  const auto download = class_download(options, {lab}, expected_work(lab));
  if (!download) return stopped(download.error());
  const auto course = course::LabProgress::open(options.what);
  if (!course) return stopped(course.error());
  const auto grader = SubmissionGrader::make(options, lab, download->students);
  if (!grader) return stopped(grader.error());
  const std::vector<course::Owner> owners = owners_of(download->students);
  const FeedbackPages pages(options, owners);
  const std::vector<course::CohortRow> rows = rows_apart(owners, [&](std::size_t at) {
    const GradedSubmission graded = grader->grade(download->students[at]);
    pages.keep(at, graded);
    return graded.row;
  });
  if (const auto written = pages.write(); !written) return stopped(written.error());
  const auto alike = similar_work(lab, rows);
  const auto listed = course::with_roster_ids(rows, owners);
  return write_class_outputs(
      options, *download, listed,
      {.title = course->title(),
       .csv = course::csv_of(listed),
       .more_html = course::class_report(rows) + course::html_of(alike, rows),
       .summary = grader->total_text() + course::describe_similarities(alike, rows)});
}

int grade_whole_submission(const GradeOptions& options, const course::Lab& lab) {
  const bool is_own = options.files.empty() && options.program.empty();
  const auto download = course::read_submission(
      is_own ? std::vector{course::default_record_path()} : options.files, expected_work(lab));
  if (!download) return stopped(download.error());
  const auto course = course::LabProgress::open(options.what);
  if (!course) return stopped(course.error());
  const auto grader = SubmissionGrader::make(options, lab, download->students);
  if (!grader) return stopped(grader.error());
  course::CohortRow row{
      .name = "submission",
      .error =
          "The submission contains the lab records of several students. Submit only "
          "your own record."};
  if (download->students.size() == 1) row = grader->grade(download->students.front()).row;
  const auto written =
      write_requested({{options.outputs.gradescope, course::gradescope_results(row)},
                       {options.outputs.junit, course::junit_report(course->title(), {row})}});
  if (!written) return stopped(written.error());
  if (options.json) {
    print_json(json_of_submission(lab, row));
  } else {
    out(without_controls(text("{}\n{}{}", course->title(), grader->total_text(), report_of(row))));
  }
  return row.error.empty() && row.points() == row.max_points() ? kHolds : kDoesNotHold;
}

}  // namespace orrery::cli
