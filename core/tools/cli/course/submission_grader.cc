#include "cli/course/submission_grader.h"

#include <algorithm>
#include <utility>

#include "base/json.h"
#include "base/text.h"
#include "cli/course/programming_task.h"
#include "cli/course/raft_submission.h"
#include "course/function_grader/submission.h"
#include "course/gradebook/reference_solution.h"
#include "platform/files.h"
#include "platform/own_files.h"
#include "platform/sandbox/filesystem_jail.h"
#include "platform/temp_directory.h"

namespace orrery::cli {

namespace {

// The lab's function that students write; null = it has none.
const course::function_grader::Task* function_of(const course::Lab& lab) {
  const auto tasks = course::function_grader::tasks_in(lab.folder);
  return tasks.empty() ? nullptr : tasks.front();
}

// All of one student's submitted records, merged.
struct Recorded {
  course::LabRecord record = {};
  std::string error = {};  // empty = at least one was readable
  std::string notes = {};
};

Recorded recorded_in(const course::StudentSubmission& one, const course::Lab& lab) {
  Recorded out;
  bool is_read = one.records.empty();
  std::string instead;
  for (const course::SubmittedFile& file : one.records) {
    auto record = course::record_of(lab, file.path, file.bytes);
    if (!record) {
      out.notes += record.error().detail + "\n";
      continue;
    }
    if (const std::string description = record->what_instead(); !description.empty()) {
      instead += text("{}: {}\n", file.path, description);
    }
    if (is_read) {
      out.record.join(*record);
    } else {
      out.record = std::move(*record);
    }
    is_read = true;
  }
  if (!is_read) out.error = std::exchange(out.notes, {});
  if (is_read && out.record.is_empty()) out.error = instead;
  if (out.error.ends_with('\n')) out.error.pop_back();
  return out;
}

// `rules` are all rules with their full points, named as `key` finds them in a lost one.
template <class Key>
void take_code_grade(const course::function_grader::CodeGrade& grade,
                     std::vector<course::CohortCheck> rules, Key key, course::CohortPart& out) {
  out.points = grade.points;
  std::size_t kept = out.max_points;
  for (const course::function_grader::LostRule& lost : grade.lost) {
    const std::string worth = lost.name.empty() ? "" : text(" ({})", lost.points);
    out.lost += course::as_reason(text("{}{}. {}", lost.title(), worth, lost.why));
    const auto rule = std::ranges::find(rules, key(lost), &course::CohortCheck::name);
    if (rule == rules.end()) continue;
    kept -= std::exchange(rule->points, 0);
    rule->why = lost.why;
  }
  // Unchanged starter code, for example, loses everything without failing a rule.
  if (kept == out.points) out.checks = std::move(rules);
}

// Errors: Io, if this machine cannot compile anything, which must not cost the student points.
Result<course::CohortPart> graded_version(const course::Lab& lab,
                                          const course::function_grader::Task& task,
                                          const course::SubmittedFile& version,
                                          std::uint32_t edition) {
  course::CohortPart out{.function = task.file(), .max_points = task.points.size()};
  const platform::TempDirectory scratch;
  const std::string file = text("{}/{}", scratch.folder(), task.file());
  const auto kept = platform::write_own_file(file, version.bytes);
  const auto grade = kept ? course::function_grader::grade_submission(
                                task, file,
                                {.given = course::function_grader::given_file(lab.folder, task),
                                 .edition = edition})
                          : fail(kept.error());
  if (!grade && grade.error().code == Errc::Io) return fail(grade.error());
  if (!grade) {
    // The compiler saw the file under a different name than the student gave it.
    const std::string& why = grade.error().detail;
    out.lost =
        course::as_reason(why.starts_with(file) ? version.path + why.substr(file.size()) : why);
    return out;
  }
  std::vector<course::CohortCheck> rules;
  for (const course::function_grader::GradedPoint& one : task.points) {
    rules.push_back({std::string(one.says.empty() ? one.rule : one.says), 1, 1});
  }
  take_code_grade(*grade, std::move(rules), [](const auto& lost) { return lost.title(); }, out);
  return out;
}

// Grading a Raft node is slow, so of several only the one in the outermost folder counts.
const course::SubmittedProgram& outermost(const std::vector<course::SubmittedProgram>& programs) {
  return *std::ranges::min_element(programs, {}, [](const course::SubmittedProgram& one) {
    return std::ranges::count(one.path, '/');
  });
}

}  // namespace

course::ExpectedWork expected_work(const course::Lab& lab) {
  const course::function_grader::Task* task = function_of(lab);
  course::ExpectedWork out{.function = task == nullptr ? "" : task->file(),
                           .has_program = course::raft_grader::find_stage(lab.number) != nullptr,
                           .lab = lab.record_name()};
  for (const course::Lab& one : course::all_labs()) out.lab_names.push_back(one.name);
  return out;
}

course::AnswerCredit answer_credit(const GradeOptions& options) {
  std::string credit = options.credit;
  if (credit.empty() && !options.folder.empty()) {
    const auto settings = platform::read_file(options.folder + "/class.json");
    if (settings) credit = json_string_field(parse_json(*settings), "credit");
  }
  return credit == "any" ? course::AnswerCredit::Any : course::AnswerCredit::Right;
}

SubmissionGrader::SubmissionGrader(const GradeOptions& options, const course::Lab& lab)
    : options_(&options),
      lab_(&lab),
      task_(function_of(lab)),
      stage_(course::raft_grader::find_stage(lab.number)) {}

Result<SubmissionGrader> SubmissionGrader::make(const GradeOptions& options, const course::Lab& lab,
                                                const std::vector<course::StudentSubmission>& all) {
  SubmissionGrader out(options, lab);
  if (const auto read = out.read_code_scores(); !read) return fail(read.error());
  out.choose_what_counts(all);
  for (const course::StudentSubmission& one : all) {
    for (const std::uint32_t edition : recorded_in(one, lab).record.editions())
      out.edition_ = std::max(out.edition_, edition);
  }
  if (!options.program.empty() && out.stage_ == nullptr) {
    return fail(Errc::Unsupported,
                text("lab {} does not grade a program; only labs 21 to 28 do", lab.name));
  }
  if (out.counts_code_ && out.code_name().empty()) {
    return fail(Errc::InvalidArgument,
                text("--count {}: lab {} has no programming exercise to count toward the grade",
                     options.count, lab.name));
  }
  const bool runs_code =
      out.counts_code_ && std::ranges::any_of(all, &course::StudentSubmission::has_code);
  // A refusal must not show up as zero points for everyone.
  const auto confined = runs_code ? platform::check_confinement() : Result<void>();
  if (!confined) return fail(confined.error());
  return out;
}

std::string SubmissionGrader::code_name() const {
  if (stage_ != nullptr) return "program";
  return task_ == nullptr ? "" : task_->file();
}

void SubmissionGrader::choose_what_counts(const std::vector<course::StudentSubmission>& all) {
  if (!options_->count.empty()) {
    counts_record_ = options_->count != "code";
    counts_code_ = options_->count != "record";
    return;
  }
  counts_code_ = !options_->program.empty() || !code_scores_.empty() ||
                 std::ranges::any_of(all, &course::StudentSubmission::has_code);
  // A class's function lab always includes the record. The Raft labs can be assigned as programs alone.
  const bool is_required = !counts_code_ || (stage_ == nullptr && !options_->folder.empty());
  counts_record_ =
      is_required || std::ranges::any_of(all, [&](const course::StudentSubmission& one) {
        return !recorded_in(one, *lab_).record.is_empty();
      });
}

Result<void> SubmissionGrader::read_code_scores() {
  if (options_->code_scores.empty()) return {};
  const auto bytes = platform::read_file(options_->code_scores);
  if (!bytes) return fail(bytes.error());
  const Json scores = parse_json(*bytes);
  if (!scores.is_object()) {
    return fail(Errc::Syntax,
                options_->code_scores +
                    ": expected a JSON object that maps each student's name to a score");
  }
  for (const auto& [name, score] : scores.items()) {
    code_scores_[name] = {.function = code_name(),
                          .points = static_cast<std::uint32_t>(json_count(score, "points")),
                          .max_points = static_cast<std::uint32_t>(json_count(score, "of")),
                          .lost = json_string_field(score, "lost")};
  }
  return {};
}

std::string SubmissionGrader::total_text() const {
  const std::string note = counts_code_ ? "" : programming_task_note(*lab_);
  if (!note.empty())
    return text("The total includes only the student's recorded lab commands.\n{}\n", note);
  if (code_name().empty()) return {};
  const std::string code = stage_ == nullptr ? code_name() : "the program";
  if (counts_record_ && counts_code_)
    return text("The total includes the student's recorded lab commands and {}.\n", code);
  return text("The total includes only {}.\n", code);
}

GradedSubmission SubmissionGrader::grade_record(const course::StudentSubmission& one) const {
  Recorded done = recorded_in(one, *lab_);
  GradedSubmission out{.row = {.name = one.owner.name, .student = done.record.student()},
                       .record = std::move(done.record)};
  if (!counts_record_) return out;
  // A record that cannot be graded does not cost the points for the code.
  if (!done.error.empty() && counts_code_ && one.has_code()) {
    done.notes += std::exchange(done.error, {}) + "\n";
  }
  // A student whose record is unreadable has no parts to show.
  if (done.error.empty() || !out.record.file().empty()) {
    const std::string worlds = options_->student.empty() ? out.record.worlds() : options_->student;
    auto course = course::LabProgress::open(options_->what, worlds);
    if (course && edition_ != 0 && out.record.editions().empty())
      course = course->in_edition(edition_).value_or(*course);
    auto graded = course ? course::grade(*course, out.record, answer_credit(*options_))
                         : fail(course.error());
    if (graded) {
      out.grade = std::move(*graded);
      out.record = out.record.of_edition(out.grade.edition);
      out.row = course::row_of(one.owner.name, out.grade, out.record);
    } else {
      done.error = graded.error().detail;
    }
  }
  out.row.error = done.error;
  out.row.notes += done.notes;
  return out;
}

// The best of several versions counts.
Result<course::CohortPart> SubmissionGrader::grade_function(
    const course::StudentSubmission& one) const {
  course::CohortPart best{.function = code_name(),
                          .max_points = task_->points.size(),
                          .lost = "No submission was received.\n"};
  // Code has no edition of its own, so the newest one in the student's record counts.
  const std::vector<std::uint32_t> editions = recorded_in(one, *lab_).record.editions();
  for (const course::SubmittedFile& version : one.functions) {
    auto next = graded_version(*lab_, *task_, version, editions.empty() ? 0 : editions.front());
    if (!next) return next;
    if (&version == &one.functions.front() || next->points > best.points) best = std::move(*next);
  }
  return best;
}

course::CohortPart SubmissionGrader::grade_program(const course::StudentSubmission& one) const {
  course::CohortPart out{.function = code_name()};
  std::vector<course::CohortCheck> rules;
  for (const course::raft_grader::StageRule& rule : stage_->rules) {
    out.max_points += rule.points;
    rules.push_back({std::string(rule.says), rule.points, rule.points});
  }
  if (one.programs.empty() && options_->program.empty()) {
    out.lost =
        "No program was received. The submission needs a file named `start` with the command that "
        "starts a member.\n";
    return out;
  }
  const auto graded = options_->program.empty()
                          ? grade_hand_in(*stage_, outermost(one.programs).folder)
                          : course::raft_grader::grade_program(*stage_, options_->program);
  if (!graded) {
    out.lost = course::as_reason(graded.error().detail);
    return out;
  }
  take_code_grade(*graded, std::move(rules), [](const auto& lost) { return lost.rule; }, out);
  return out;
}

void SubmissionGrader::add_code(const course::StudentSubmission& one,
                                course::CohortRow& row) const {
  const auto note_origin = [&](const course::CodeOrigin& origin) {
    if (!origin.remark.empty()) row.notes += origin.remark + "\n";
    if (row.code.empty()) row.code = origin.fingerprint;
  };
  for (const course::SubmittedFile& file : one.functions) {
    note_origin(course::origin_of_function(*lab_, code_name(), file));
  }
  for (const course::SubmittedProgram& program : one.programs) {
    if (&program == &outermost(one.programs)) {
      note_origin(course::origin_of_program(program));
    } else {
      row.notes += text("{}: only {} was graded\n", program.path, outermost(one.programs).path);
    }
  }
  if (const auto known = code_scores_.find(one.owner.name); known != code_scores_.end()) {
    row.parts.push_back(known->second);
  } else if (stage_ != nullptr) {
    row.parts.push_back(grade_program(one));
  } else if (auto part = grade_function(one)) {
    row.parts.push_back(std::move(*part));
  } else {
    row.error = text("{} was not graded: {}", code_name(), part.error().detail);
  }
}

std::size_t SubmissionGrader::max_points() const {
  const course::StudentSubmission nobody{.owner = {}};
  course::CohortRow row = grade_record(nobody).row;
  if (counts_code_) add_code(nobody, row);
  return row.max_points();
}

GradedSubmission SubmissionGrader::grade(const course::StudentSubmission& one) const {
  GradedSubmission out{.row = {.name = one.owner.name}};
  if (one.is_absent) {
    out.row.error = course::kAbsentRemark;
  } else if (one.is_empty() && options_->program.empty()) {
    out.row.error = "the submission contains nothing that can be graded";
    if (stage_ != nullptr) {
      out.row.notes =
          "A submitted program needs a file named `start` with the command that starts a member.\n";
    }
  } else {
    out = grade_record(one);
    const bool has_parts = !counts_record_ || !out.row.parts.empty();
    // The lab had no code when this student took it.
    const bool predates_code = counts_record_ && task_ != nullptr &&
                               out.row.edition < task_->first_edition && !one.has_code() &&
                               !code_scores_.contains(one.owner.name);
    if (counts_code_ && has_parts && !predates_code) add_code(one, out.row);
  }
  for (const std::string& unread : one.unread) out.row.notes += unread + "\n";
  return out;
}

}  // namespace orrery::cli
