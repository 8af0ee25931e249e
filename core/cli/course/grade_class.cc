// Implements `orrery grade --class`, which grades all submissions of a class and writes grade tables and feedback
// pages, and the grading of one student's whole submission for Gradescope or a CI server.
#include <algorithm>
#include <utility>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "cli/course/grade_modes.h"
#include "cli/course/parallel_grading.h"
#include "cli/course/submission_grader.h"
#include "cli/files/file_commands.h"
#include "cli/print.h"
#include "course/authoring/zip_writer.h"
#include "course/gradebook/feedback.h"
#include "course/gradebook/gradebook.h"
#include "course/gradebook/plagiarism.h"
#include "course/gradebook/test_reports.h"
#include "course/lab_progress.h"
#include "platform/files.h"
#include "platform/temp_directory.h"

namespace orrery::cli {

namespace {

std::string listed_under(const std::string& heading, const std::vector<std::string>& lines) {
  return lines.empty() ? "" : text("\n{}:\n{}\n", heading, joined(lines, "\n"));
}

// Lists the students who were left out or may not be matched, so that none is dropped silently.
std::string caveats_of(const std::string& file, const course::Gradebook& book) {
  if (file.empty()) return {};
  return listed_under("Not in " + file, book.left_out) +
         listed_under("Check before importing " + file, book.warnings);
}

// File names and compiler messages come from students, and a terminal would obey escape sequences in them.
std::string without_controls(std::string words) {
  const auto is_control = [](char c) { return (c >= 0 && c < ' ' && c != '\n') || c == '\x7f'; };
  std::ranges::replace_if(words, is_control, ' ');
  return words;
}

// Skips the files that have no name, which were not asked for.
Result<void> write_requested(const course::NamedFiles& files) {
  for (const auto& [file, bytes] : files) {
    auto written = file.empty() ? Result<void>() : platform::write_file(file, bytes);
    if (!written) return written;
  }
  return {};
}

// Collects the feedback pages, which the grading processes write.
class FeedbackPages {
 public:
  FeedbackPages(const GradeOptions& options, const std::vector<course::Owner>& owners)
      : options_(options), owners_(owners) {
    if (!options.feedback.empty()) core_ = empty_page();
  }

  void keep(std::size_t at, const GradedSubmission& graded) const {
    if (options_.feedback.empty()) return;
    const auto course = course::LabProgress::open(
        options_.what, options_.student.empty() ? graded.record.worlds() : options_.student);
    if (!course) return;
    course::WebAppSource living;
    if (options_.whole) living.whole = core_;
    if (has_common_core()) {
      for (const char letter : owners_[at].place) living.core += letter == '/' ? "../" : "";
      living.core += kCore;
    }
    const std::string page =
        course::feedback_page(*course, graded.row, graded.grade, graded.record, living);
    (void)platform::write_file(page_of(at), page, {.is_synced = false});
  }

  // Writes the pages at the paths that each student's platform expects.
  Result<void> write() const {
    if (options_.feedback.empty()) return {};
    course::NamedFiles files;
    for (std::size_t i = 0; i < owners_.size(); ++i) {
      auto page = platform::read_file(page_of(i));
      if (page) files.emplace_back(owners_[i].place + "feedback.html", std::move(*page));
    }
    if (has_common_core()) files.emplace_back(kCore, core_);
    return course::write_files(options_.feedback, files);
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

Result<course::Download> class_download(const GradeOptions& options, const course::Lab& lab) {
  const course::ExpectedWork expected = expected_work(lab);
  auto download = course::read_download(options.folder, expected);
  if (!download) return download;
  if (!download->encoding.empty()) {
    err(
        text("orrery: some file names are not UTF-8 and were read as {}. If they look wrong, set "
             "ORRERY_ARCHIVE_ENCODING, for example to GBK, BIG5, CP932 or CP866.\n",
             download->encoding));
  }
  if (!download->students.empty()) return download;
  return fail(
      Errc::WrongUse,
      text("{}: no submissions were found; expected students' lab records{}", options.folder,
           expected.function.empty() ? "" : " or files named " + expected.function));
}

std::string report_of(const course::CohortRow& row) {
  std::string out;
  for (std::size_t i = 0; i < row.parts.size(); ++i) {
    const course::CohortPart& part = row.parts[i];
    out += text("{}: {} of {}\n", part.function.empty() ? text("Part {}", i + 1) : part.function,
                part.points, part.most);
    for (const std::string_view line : lines_in(part.lost)) out += text("  - {}\n", line);
  }
  const std::string total = text("{} of {} points", row.points(), row.most());
  return text("{}{}{}\n", out, row.notes, row.trouble.empty() ? total : row.trouble);
}

}  // namespace

int grade_class(const GradeOptions& options, const course::Lab& lab) {
  const auto download = class_download(options, lab);
  if (!download) return stopped(download.error());
  const auto course = course::LabProgress::open(options.what);
  if (!course) return stopped(course.error());
  const auto grader = SubmissionGrader::make(options, lab, download->students);
  if (!grader) return stopped(grader.error());
  std::vector<course::Owner> owners;
  for (const course::StudentSubmission& one : download->students) owners.push_back(one.owner);
  const FeedbackPages pages(options, owners);
  const std::vector<course::CohortRow> rows = rows_apart(owners, [&](std::size_t at) {
    const GradedSubmission graded = grader->grade(download->students[at]);
    pages.keep(at, graded);
    return graded.row;
  });
  const std::string& title = course->title();
  const auto alike = course::alike_in(rows, platform::read_file(lab.scenario()).value_or("") +
                                                platform::read_file(lab.text()).value_or(""));
  const course::Gradebook moodle = course::moodle_gradebook(rows, owners);
  const course::Gradebook canvas = course::canvas_gradebook(title, rows, owners);
  auto written =
      write_requested({{options.csv, course::csv_of(rows)},
                       {options.html, course::html_of(title, rows, course::html_of(alike, rows))},
                       {options.moodle, moodle.csv},
                       {options.canvas, canvas.csv},
                       {options.junit, course::junit_report(title, rows)}});
  if (written) written = pages.write();
  if (!written) return stopped(written.error());
  const std::string_view source = course::platform_name(download->platform);
  out(without_controls(
      text("{}\n{}{}{}{}{}{}{}", title, course::table_of(rows),
           source.empty() ? "" : text("Students were identified by {}'s file names.\n", source),
           grader->total_in_words(), listed_under("Files of no student", download->unassigned),
           course::words_of(alike, rows), caveats_of(options.moodle, moodle),
           caveats_of(options.canvas, canvas))));
  return kHolds;
}

int grade_whole_submission(const GradeOptions& options, const course::Lab& lab) {
  const bool is_own = options.files.empty() && options.program.empty();
  const auto download = course::read_submission(
      is_own ? std::vector{course::usual_record()} : options.files, expected_work(lab));
  if (!download) return stopped(download.error());
  const auto course = course::LabProgress::open(options.what);
  if (!course) return stopped(course.error());
  const auto grader = SubmissionGrader::make(options, lab, download->students);
  if (!grader) return stopped(grader.error());
  course::CohortRow row{
      .name = "submission",
      .trouble =
          "The submission contains the lab records of several students. Submit only "
          "your own record."};
  if (download->students.size() == 1) row = grader->grade(download->students.front()).row;
  const auto written =
      write_requested({{options.gradescope, course::gradescope_results(row)},
                       {options.junit, course::junit_report(course->title(), {row})}});
  if (!written) return stopped(written.error());
  out(without_controls(text("{}\n{}", course->title(), report_of(row))));
  return row.trouble.empty() && row.points() == row.most() ? kHolds : kDoesNotHold;
}

}  // namespace orrery::cli
