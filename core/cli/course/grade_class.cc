// Implements `orrery grade --class`, which grades all submissions of a class and writes grade tables and feedback
// pages.
#include <algorithm>
#include <filesystem>
#include <utility>
#include <vector>

#include "base/text.h"
#include "cli/course/grade_modes.h"
#include "cli/course/parallel_grading.h"
#include "cli/course/raft_submission.h"
#include "cli/files/file_commands.h"
#include "cli/print.h"
#include "course/authoring/zip_writer.h"
#include "course/function_grader/submission.h"
#include "course/gradebook/class_table.h"
#include "course/gradebook/feedback.h"
#include "course/gradebook/gradebook.h"
#include "course/gradebook/plagiarism.h"
#include "course/gradebook/submissions.h"
#include "course/lab_progress.h"
#include "platform/files.h"
#include "platform/sandbox/filesystem_jail.h"
#include "platform/temp_directory.h"

namespace orrery::cli {

namespace {

// Lists the students who were left out, so that none is dropped silently.
std::string left_out_of(const std::string& file, const lab::Gradebook& book) {
  if (file.empty() || book.left_out.empty()) return {};
  std::string out = text("\nNot in {}:\n", file);
  for (const std::string& one : book.left_out) out += one + "\n";
  return out;
}

// Writes the requested grade files (spreadsheet, HTML, learning platforms) and prints the table. `pages` are the
// students' feedback pages.
// requires: an owner for each row
int tell_points(const GradeOptions& options, const std::string& title,
                const std::vector<lab::CohortRow>& rows, const std::vector<lab::Owner>& owners,
                const std::vector<lab::SimilarSubmissions>& alike,
                const Result<lab::NamedFiles>& pages) {
  const lab::Gradebook moodle = lab::moodle_gradebook(rows, owners);
  const lab::Gradebook canvas = lab::canvas_gradebook(title, rows, owners);
  const lab::NamedFiles tables{{options.csv, lab::csv_of(rows)},
                               {options.html, lab::html_of(title, rows, lab::html_of(alike, rows))},
                               {options.moodle, moodle.csv},
                               {options.canvas, canvas.csv}};
  for (const auto& [file, bytes] : tables) {
    const auto written = file.empty() ? Result<void>() : platform::write_file(file, bytes);
    if (!written) return stopped(written.error());
  }
  if (!options.feedback.empty()) {
    const auto written = pages ? lab::write_files(options.feedback, *pages) : fail(pages.error());
    if (!written) return stopped(written.error());
  }
  out(text("{}\n{}{}{}{}", title, lab::table_of(rows), lab::words_of(alike, rows),
           left_out_of(options.moodle, moodle), left_out_of(options.canvas, canvas)));
  return kHolds;
}

// -- Raft submissions: one folder per student, with a `start` file

lab::CohortPart graded_member(const lab::Lab& lab, const lab::raft_grader::Stage& stage,
                              const std::string& folder) {
  lab::CohortPart out{.function = "program"};
  for (const lab::raft_grader::StageRule& rule : stage.rules) out.most += rule.points;
  const auto grade = grade_hand_in(lab, stage, folder);
  if (!grade) {
    out.lost = grade.error().detail + "\n";
    return out;
  }
  out.points = grade->points;
  for (const lab::code::LostRule& lost : grade->lost) {
    out.lost += text("{} ({}). {}\n", lost.title(), lost.points, lost.why);
  }
  return out;
}

std::vector<std::string> folders_with_programs(const std::string& place) {
  std::vector<std::string> out;
  for (const std::string& name : platform::names_in(place)) {
    if (is_hand_in(text("{}/{}", place, name))) out.push_back(name);
  }
  return out;
}

Result<lab::NamedFiles> pages_of_programs(const GradeOptions& options,
                                          const std::vector<lab::CohortRow>& rows,
                                          const std::vector<lab::Owner>& owners) {
  lab::NamedFiles pages;
  if (options.feedback.empty()) return pages;
  const auto course = lab::Course::open(options.what);
  if (!course) return fail(course.error());
  for (std::size_t i = 0; i < rows.size(); ++i) {
    pages.emplace_back(owners[i].place + "feedback.html",
                       lab::feedback_page(*course, rows[i], {}, {}));
  }
  return pages;
}

int grade_programs(const GradeOptions& options, const lab::Lab& lab,
                   const lab::raft_grader::Stage& stage, const std::vector<std::string>& names) {
  // A refusal must not show up as zero points for everyone.
  if (const auto confined = platform::check_confinement(); !confined)
    return stopped(confined.error());
  const std::string place = std::filesystem::absolute(options.folder);
  std::vector<lab::Owner> owners;
  owners.reserve(names.size());
  for (const std::string& name : names) {
    owners.push_back(
        lab::owner_of(name + "/start").value_or(lab::Owner{.name = name, .place = name + "/"}));
  }
  const std::vector<lab::CohortRow> rows = rows_apart(owners, [&](std::size_t at) {
    const std::string folder = text("{}/{}", place, names[at]);
    // A lab record next to the program identifies the student.
    const auto record = lab::LabRecord::open(folder + "/course.json");
    return lab::CohortRow{.name = owners[at].name,
                          .student = record ? record->student() : "",
                          .parts = {graded_member(lab, stage, folder)}};
  });
  return tell_points(options, text("Lab {}: {}", lab.number, lab.name), rows, owners, {},
                     pages_of_programs(options, rows, owners));
}

// -- records and functions

// The lab's function that students write; null = it has none.
const lab::code::Task* function_of(const lab::Lab& lab) {
  const auto tasks = lab::code::tasks_in(lab.folder);
  return tasks.empty() ? nullptr : tasks.front();
}

// All of one student's submitted records, merged.
struct Recorded {
  lab::LabRecord record = {};
  std::string trouble = {};  // empty = at least one was readable
  std::string notes = {};
};

Recorded recorded_in(const lab::StudentSubmission& one, const lab::Lab& lab) {
  Recorded out;
  bool is_read = one.records.empty();
  std::string instead;
  for (const lab::SubmittedFile& file : one.records) {
    auto record = lab::record_of(lab, file.path, file.bytes);
    if (!record) {
      out.notes += record.error().detail + "\n";
      continue;
    }
    if (const std::string words = record->what_instead(); !words.empty()) {
      instead += text("{}: {}\n", file.path, words);
    }
    if (is_read) {
      out.record.join(*record);
    } else {
      out.record = std::move(*record);
    }
    is_read = true;
  }
  if (!is_read) out.trouble = std::exchange(out.notes, {});
  if (is_read && out.record.is_empty()) out.trouble = instead;
  if (out.trouble.ends_with('\n')) out.trouble.pop_back();
  return out;
}

// The best of several versions counts. `folder` receives the compiler's output.
lab::CohortPart graded_function(const lab::Lab& lab, const lab::code::Task& task,
                                const std::vector<lab::SubmittedFile>& versions) {
  lab::CohortPart out{.function = task.file(), .most = task.points.size()};
  if (versions.empty()) out.lost = "No submission was received.\n";
  bool is_first = true;
  for (const lab::SubmittedFile& one : versions) {
    const platform::TempDirectory scratch;
    const std::string file = text("{}/{}", scratch.folder(), task.file());
    const auto kept = platform::write_file(file, one.bytes);
    const auto grade = kept ? lab::code::grade_submission(
                                  task, file, {.given = lab::code::given_file(lab.folder, task)})
                            : fail(kept.error());
    const std::size_t points = grade ? grade->points : 0;
    if (!is_first && points <= out.points) continue;
    is_first = false;
    out.points = points;
    out.lost.clear();
    if (!grade) {
      // The compiler saw the file under a different name than the student gave it.
      std::string why = grade.error().detail;
      if (why.starts_with(file)) why = one.path + why.substr(file.size());
      out.lost = why + "\n";
      continue;
    }
    for (const lab::code::LostRule& lost : grade->lost)
      out.lost += text("{}. {}\n", lost.title(), lost.why);
  }
  return out;
}

class Class {
 public:
  Class(const GradeOptions& options, const lab::Lab& lab, std::vector<lab::StudentSubmission> all)
      : options_(options), lab_(lab), all_(std::move(all)) {
    const bool has_functions = std::ranges::any_of(
        all_, [](const lab::StudentSubmission& one) { return !one.functions.empty(); });
    task_ = has_functions ? function_of(lab) : nullptr;
    if (!options.feedback.empty()) core_ = empty_page();
  }

  bool runs_code() const { return task_ != nullptr; }

  // Runs in a separate process.
  lab::CohortRow row_of(std::size_t at) const {
    const lab::StudentSubmission& one = all_[at];
    const Recorded done = recorded_in(one, lab_);
    lab::CohortRow row{.name = one.owner.name, .trouble = done.trouble};
    const std::string worlds = options_.student.empty() ? done.record.worlds() : options_.student;
    auto course = lab::Course::open(options_.what, worlds);
    if (!course) row.trouble = course.error().detail;
    // A student whose record is unreadable has no parts to show.
    const bool is_unread = !done.trouble.empty() && done.record.file().empty();
    const bool has_nothing = one.records.empty() && one.functions.empty();
    lab::Grade graded;
    if (course && !is_unread && !has_nothing) {
      const auto grade = lab::grade(*course, done.record);
      if (grade) {
        graded = *grade;
        row = lab::row_of(one.owner.name, *grade, done.record);
        row.trouble = done.trouble;
      } else {
        row.trouble = grade.error().detail;
      }
    }
    if (task_ != nullptr && !has_nothing && !is_unread) {
      row.parts.push_back(graded_function(lab_, *task_, one.functions));
    }
    row.notes += done.notes;
    for (const std::string& unread : one.unread) row.notes += unread + "\n";
    if (has_nothing) {
      row.trouble = "the submission contains nothing that can be graded";
    }
    if (course && !options_.feedback.empty()) keep_feedback(at, *course, row, graded, done.record);
    return row;
  }

  // The feedback files, at the paths that each student's platform expects.
  lab::NamedFiles feedback() const {
    lab::NamedFiles out;
    for (std::size_t i = 0; i < all_.size(); ++i) {
      auto page = platform::read_file(page_of(i));
      if (page) out.emplace_back(all_[i].owner.place + "feedback.html", std::move(*page));
    }
    if (has_common_core()) out.emplace_back(kCore, core_);
    return out;
  }

  std::vector<lab::Owner> owners() const {
    std::vector<lab::Owner> out;
    out.reserve(all_.size());
    for (const lab::StudentSubmission& one : all_) out.push_back(one.owner);
    return out;
  }

 private:
  void keep_feedback(std::size_t at, const lab::Course& course, const lab::CohortRow& row,
                     const lab::Grade& grade, const lab::LabRecord& record) const {
    lab::WebAppSource living;
    if (options_.whole) living.whole = core_;
    if (has_common_core()) {
      for (const char letter : all_[at].owner.place) living.core += letter == '/' ? "../" : "";
      living.core += kCore;
    }
    (void)platform::write_file(page_of(at), lab::feedback_page(course, row, grade, record, living),
                               {.is_synced = false});
  }

  std::string page_of(std::size_t at) const { return text("{}/{}.html", pages_.folder(), at); }

  // Pages can share files only if they stay in one folder. A platform unpacks the archive and gives each student one
  // page.
  bool has_common_core() const {
    return !core_.empty() && !options_.whole && !options_.feedback.ends_with(".zip");
  }

  static constexpr const char* kCore = "orrery.html";

  const GradeOptions& options_;
  const lab::Lab& lab_;
  std::vector<lab::StudentSubmission> all_;
  std::string core_;  // the web app for feedback pages; empty = unavailable or not needed
  const lab::code::Task* task_ = nullptr;  // null = no function was submitted
  platform::TempDirectory pages_;
};

}  // namespace

int grade_class(const GradeOptions& options, const lab::Lab& lab) {
  const lab::raft_grader::Stage* stage = lab::raft_grader::find_stage(lab.number);
  const std::vector<std::string> programs = folders_with_programs(options.folder);
  if (stage != nullptr && !programs.empty()) return grade_programs(options, lab, *stage, programs);
  const lab::code::Task* task = function_of(lab);
  const std::string function = task == nullptr ? "" : task->file();
  std::string encoding;
  auto all = lab::hand_ins_of(options.folder, function, &encoding);
  if (!all) return stopped(all.error());
  if (!encoding.empty()) {
    err(
        text("orrery: some file names are not UTF-8 and were read as {}. If they look wrong, set "
             "ORRERY_ARCHIVE_ENCODING, for example to GBK, BIG5, CP932 or CP866.\n",
             encoding));
  }
  if (all->empty()) {
    return stopped(
        {Errc::WrongUse, text("{}: no submissions were found there: no lab records{}",
                              options.folder, task == nullptr ? "" : ", no " + function)});
  }
  const auto course = lab::Course::open(options.what);
  if (!course) return stopped(course.error());
  const Class students(options, lab, std::move(*all));
  const auto confined = students.runs_code() ? platform::check_confinement() : Result<void>();
  if (!confined) return stopped(confined.error());
  const std::vector<lab::Owner> owners = students.owners();
  const std::vector<lab::CohortRow> rows =
      rows_apart(owners, [&](std::size_t at) { return students.row_of(at); });
  const std::string own = platform::read_file(lab.scenario()).value_or("") +
                          platform::read_file(lab.text()).value_or("");
  return tell_points(options, course->title(), rows, owners, lab::alike_in(rows, own),
                     students.feedback());
}

}  // namespace orrery::cli
