// Implements `orrery grade` for a lab record. It prints the points, the reason for each lost point and where to see
// it.
#include "course/grade.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <utility>

#include "base/strings/shell_quote.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/course/grade_modes.h"
#include "cli/course/programming_task.h"
#include "cli/course/raft_submission.h"
#include "cli/course/submission_file.h"
#include "cli/course/submission_grader.h"
#include "cli/json/json_output.h"
#include "cli/print.h"
#include "cli/script_terminal_io.h"
#include "cli/trust.h"
#include "course/function_grader/exercise_source.h"
#include "course/gradebook/feedback.h"
#include "course/lab_catalog.h"
#include "course/record_integrity.h"
#include "platform/archive/unpack.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "platform/temp_scope.h"
#include "script/console/syntax/command.h"
#include "session/source_text.h"

namespace orrery::cli {

namespace {

// The command that opens the run at the relevant step. For a question, that is the start of its part.
std::string how_to_see(const course::LostPoint& lost, const course::Lab& lab, std::size_t part,
                       std::size_t attempt, const std::string& record) {
  std::string out = text("orrery lab {} --part {}", course::lab_argument(lab), part + 1);
  if (lost.step == 0) return out;
  if (attempt > 0) out += text(" --attempt {}", attempt);
  if (!record.empty()) out += " --record " + shell_word(record);
  return out + text(" --step {}", lost.step);
}

std::string describe_grade(const course::Grade& grade, const course::Lab& lab,
                           const std::string& record) {
  std::string out;
  for (std::size_t i = 0; i < grade.parts.size(); ++i) {
    const course::PartGrade& part = grade.parts[i];
    out += text("Part {}: {} of {}  {}\n", i + 1, part.points, part.max_points, part.name);
    for (const course::LostPoint& lost : part.lost) {
      out += text("  - {}\n    To see it: {}\n", lost.why,
                  how_to_see(lost, lab, i, part.attempt, record));
    }
  }
  if (const std::string note = programming_task_note(lab); !note.empty()) out += note + "\n";
  return out + text("{} of {} points\n", grade.points(), grade.max_points());
}

OrderedJson json_of(const course::Grade& grade, const course::Lab& lab, const std::string& record) {
  OrderedJson parts = OrderedJson::array();
  for (std::size_t i = 0; i < grade.parts.size(); ++i) {
    const course::PartGrade& part = grade.parts[i];
    OrderedJson lost = OrderedJson::array();
    for (const course::LostPoint& one : part.lost) {
      lost.push_back({{"why", one.why}, {"see", how_to_see(one, lab, i, part.attempt, record)}});
    }
    parts.push_back({{"part", i + 1},
                     {"name", part.name},
                     {"points", part.points},
                     {"of", part.max_points},
                     {"lost", lost}});
  }
  return {{"lab", lab.name},
          {"record", record},
          {"points", grade.points()},
          {"of", grade.max_points()},
          {"parts", parts}};
}

// `file`: empty = the usual one
int grade_one(const GradeOptions& options, const course::Lab& lab, const std::string& file) {
  std::string warning;
  const auto record = file.empty() ? course::LabRecord::open_default(lab.record_name(), warning)
                                   : course::record_of(lab, file);
  if (!warning.empty()) err(warning);
  if (!record) return stopped(record.error());
  auto course = course::LabProgress::open(
      options.what, options.student.empty() ? record->worlds() : options.student);
  if (!course) return stopped(course.error());
  const std::string title = course->title();
  const auto grade = course::grade(std::move(*course), *record, answer_credit(options));
  if (!grade) return stopped(grade.error());
  if (const std::string instead = record->what_instead(); !instead.empty()) {
    err(text("{}: {}\n", file, instead));
  }
  for (std::size_t i = 0; i < grade->parts.size(); ++i) {
    for (const std::string& remark : course::integrity_remarks(i, record->part(i))) {
      err(text("orrery: part {}: {}\n", i + 1, remark));
    }
  }
  if (options.json) {
    OrderedJson json = json_of(*grade, lab, file);
    if (const std::string note = programming_task_note(lab); !note.empty())
      json["programming_task"] = note;
    print_json(json);
  } else {
    out(text("{}{}\n", title, file.empty() ? "" : ", " + file));
    out(course::fitted(describe_grade(*grade, lab, file), terminal_style()));
  }
  return grade->points() == grade->max_points() ? kHolds : kDoesNotHold;
}

// Whether the path leads to a student's record in the class's directory, where reports may be kept too.
bool is_record_in(const std::string& folder, const std::string& path) {
  std::error_code error;
  std::filesystem::path at = std::filesystem::canonical(path, error);
  if (at.extension() != ".record" && at.extension() != ".json") return false;
  while (at.has_relative_path()) {
    at = at.parent_path();
    if (platform::is_same_file(at.string(), folder)) return true;
  }
  return false;
}

struct GradeFileOption {
  std::string GradeOptions::* path;
  platform::OutputFile GradeOutputs::* file;
  std::string_view endings;
};

constexpr auto kGradeFileOptions = std::to_array<GradeFileOption>({
    {&GradeOptions::csv, &GradeOutputs::csv, ".csv"},
    {&GradeOptions::html, &GradeOutputs::html, platform::kPageEndings},
    {&GradeOptions::moodle, &GradeOutputs::moodle, ".csv"},
    {&GradeOptions::canvas, &GradeOutputs::canvas, ".csv"},
    {&GradeOptions::gradescope, &GradeOutputs::gradescope, ".json"},
    {&GradeOptions::junit, &GradeOutputs::junit, ".xml"},
});

// Grading a class can take many minutes, so this comes first.
Result<GradeOptions> with_grade_outputs(GradeOptions options) {
  std::vector<std::string> inputs = options.files;
  inputs.push_back(options.folder);
  inputs.push_back(options.roster);
  std::vector<std::string> taken{options.feedback};
  for (const GradeFileOption& one : kGradeFileOptions) {
    const std::string& path = options.*one.path;
    if (is_record_in(options.folder, path)) inputs.push_back(path);
    auto file = named_output(path, one.endings, inputs);
    if (!file) return fail(file.error());
    const auto is_same = [&](const std::string& other) {
      return platform::is_same_file(other, path);
    };
    if (std::ranges::any_of(taken, is_same) && !platform::is_stream(path)) {
      return fail(
          Errc::InvalidArgument,
          text(
              "{}: two output options would write to this same file; give each option its own file",
              path));
    }
    taken.push_back(path);
    options.outputs.*one.file = *std::move(file);
  }
  if (const auto runs = platform::check_output_folder(options.save); !runs)
    return fail(runs.error());
  if (options.feedback.empty()) return options;
  platform::Consent consent = user_capabilities().consent();
  if (!options.feedback.ends_with(".zip")) consent.is_earlier_output = course::is_feedback_file;
  auto feedback = course::FolderOrZip::named(options.feedback, consent, inputs);
  if (!feedback) return fail(feedback.error());
  options.outputs.feedback = *std::move(feedback);
  return options;
}

// A pipe can be read only once, and a record may come from one.
bool is_code_file(const std::string& file) {
  const std::string bytes = platform::is_stream(file) ? "" : platform::read_file(file).value_or("");
  return course::function_grader::is_cpp_source(file, course::source_text(bytes));
}

int grade_record_files(const GradeOptions& options, const course::Lab& lab) {
  int worst = kHolds;
  for (const std::string& file : options.files) {
    if (!platform::file_exists(file)) {
      return stopped(
          {Errc::NotFound,
           file + ": there is no such file; expected a file saved by `orrery lab --record`"});
    }
    worst = std::max(worst, grade_one(options, lab, file));
  }
  return worst;
}

// Returns nothing if the only file is neither.
std::optional<int> grade_folder_or_zip(const GradeOptions& options, const course::Lab& lab) {
  const std::string& path = options.files.front();
  if (is_hand_in(path)) return grade_program(options, lab, path);
  const auto zip = path.ends_with(".zip") ? platform::unpack(path).value_or(nullptr) : nullptr;
  // The options that open a failure concern the program alone.
  const bool is_for_program = options.see > 0 || !options.save.empty();
  if (zip && is_hand_in(zip->folder()) && (is_for_program || !has_record(zip->folder(), lab)))
    return grade_program(options, lab, zip->folder());
  if (zip && options.folder.empty()) return grade_whole_submission(options, lab);
  return std::nullopt;
}

}  // namespace

int grade(const GradeOptions& given) {
  const auto completed = with_grade_outputs(given);
  if (!completed) return stopped(completed.error());
  const GradeOptions& options = *completed;
  const auto lab = course::find_lab(options.what);
  const auto labs =
      lab ? Result<std::vector<course::Lab>>(std::vector{*lab}) : labs_named_by(options.what);
  if (!labs) return stopped(labs.error());
  const platform::TempScope temporary_files;
  if (!lab) return grade_course(options, *labs);
  const bool is_whole =
      !options.gradescope.empty() || !options.junit.empty() || !options.count.empty();
  if (is_whole && options.folder.empty()) return grade_whole_submission(options, *lab);
  if (!options.program.empty()) return grade_program(options, *lab, {});
  if (options.files.size() == 1) {
    if (const auto status = grade_folder_or_zip(options, *lab)) return *status;
  }
  const auto grade_files = options.files.size() == 1 ? grade_code : grade_whole_submission;
  if (std::ranges::any_of(options.files, is_code_file)) return grade_files(options, *lab);
  if (!options.folder.empty()) return grade_class(options, *lab);
  if (options.files.empty()) return grade_one(options, *lab, "");
  return grade_record_files(options, *lab);
}

}  // namespace orrery::cli
