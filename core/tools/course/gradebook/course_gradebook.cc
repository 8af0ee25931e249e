#include "course/gradebook/course_gradebook.h"

#include <algorithm>
#include <iterator>

#include "base/strings/split.h"
#include "base/text.h"
#include "course/function_grader/submission.h"
#include "course/lab_record_format.h"
#include "course/raft_grader/stages.h"
#include "exporter/csv.h"

namespace orrery::course {

namespace {

// Platforms and students rename files, so the function's name decides.
bool implements(const SubmittedFile& file, const function_grader::Task& task) {
  return file.bytes.contains(task.function) || file.path.ends_with(task.file());
}

std::string stray_function_notes(const std::vector<SubmittedFile>& functions) {
  std::string notes;
  for (const SubmittedFile& file : functions) {
    const auto is_its = [&](const function_grader::Task& task) { return implements(file, task); };
    if (std::ranges::none_of(function_grader::all_tasks(), is_its)) {
      notes += file.path + ": it defines no function of a lab\n";
    }
  }
  return notes;
}

std::string unknown_lab_note(const SubmittedFile& file, const std::string& name) {
  return text("{}: it has work on {}\n", file.path,
              name.empty() ? "a lab that it does not name; `orrery grade LAB` grades it"
                           : text("the unknown lab {}; your own labs are found in or below the "
                                  "directory that contains labs/",
                                  name));
}

}  // namespace

CourseSubmission::CourseSubmission(const StudentSubmission& all, const std::vector<Lab>& known)
    : all_(&all), row_{.name = all.owner.name} {
  std::string unreadable;
  bool has_known = all.has_code();
  for (const SubmittedFile& file : all.records) {
    std::vector<std::string>& names = recorded_.emplace_back();
    const auto record = read_record(file.path, file.bytes);
    if (!record) {
      unreadable += record.error().detail + "\n";
      continue;
    }
    if (row_.student.empty()) row_.student = record->student;
    for (const auto& [name, parts] : record->labs) {
      if (parts.empty()) continue;
      names.push_back(name);
      const bool is_known = std::ranges::find(known, name, &Lab::name) != known.end();
      has_known |= is_known;
      if (!is_known) row_.notes += unknown_lab_note(file, name);
    }
  }
  if (!has_known && !row_.notes.empty()) row_.error = "none of the recorded labs is known here";
  row_.notes += stray_function_notes(all.functions) + unreadable;
  for (const std::string& one : all.unread) row_.notes += one + "\n";
  if (all.is_empty()) row_.error = "the submission contains nothing that can be graded";
  if (all.is_absent) row_.error = kAbsentRemark;
  if (!unreadable.empty() &&
      std::ranges::all_of(recorded_, [](const auto& one) { return one.empty(); })) {
    row_.error = "the lab record cannot be read";
  }
}

StudentSubmission CourseSubmission::for_lab(const Lab& lab) const {
  StudentSubmission out{.owner = all_->owner};
  for (std::size_t i = 0; i < recorded_.size(); ++i) {
    if (std::ranges::find(recorded_[i], lab.name) != recorded_[i].end()) {
      out.records.push_back(all_->records[i]);
    }
  }
  for (const function_grader::Task* task : function_grader::tasks_in(lab.folder)) {
    std::ranges::copy_if(all_->functions, std::back_inserter(out.functions),
                         [&](const SubmittedFile& file) { return implements(file, *task); });
  }
  if (raft_grader::find_stage(lab.number) == nullptr) return out;
  std::ranges::copy_if(
      all_->programs, std::back_inserter(out.programs),
      [&](const SubmittedProgram& one) { return one.lab.empty() || one.lab == lab.name; });
  return out;
}

void add_lab(const Lab& lab, const CohortRow& graded, CohortRow& row) {
  CohortPart sum{.function = text("Lab {}", lab.number),
                 .points = graded.points(),
                 .max_points = graded.max_points()};
  for (std::size_t i = 0; i < graded.parts.size(); ++i) {
    const CohortPart& part = graded.parts[i];
    if (part.points == part.max_points) continue;
    sum.lost +=
        text("{}: {} of {}\n", part.function.empty() ? text("Part {}", i + 1) : part.function,
             part.points, part.max_points);
  }
  for (const std::string_view note : lines_in(graded.notes)) {
    row.notes += text("{}: {}\n", sum.function, note);
  }
  if (!graded.error.empty()) {
    row.error += text("{}{}: {}", row.error.empty() ? "" : "; ", sum.function, graded.error);
  }
  row.parts.push_back(std::move(sum));
}

std::string course_csv(const std::vector<CohortRow>& rows) {
  std::string out = "\ufeffsubmission,student,points,of,trouble";
  for (std::size_t i = 0; i < max_parts(rows); ++i) out += text(",{},of", name_of_part(rows, i));
  out += "\r\n";
  for (const CohortRow& row : rows) {
    out += text("{},{},{},{},{}", exporter::csv_cell(row.name), exporter::csv_cell(row.student),
                row.error.empty() ? std::to_string(row.points()) : "", row.max_points(),
                remarks_cell(row));
    for (const CohortPart& part : row.parts) out += text(",{},{}", part.points, part.max_points);
    out += "\r\n";
  }
  return out;
}

}  // namespace orrery::course
