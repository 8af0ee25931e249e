#include "cli/course/class_outputs.h"

#include <algorithm>
#include <memory>

#include "base/text.h"
#include "cli/course/python_choice.h"
#include "cli/print.h"
#include "course/function_grader/earlier_form.h"
#include "course/function_grader/exercise_source.h"
#include "course/function_grader/submission.h"
#include "course/function_grader/unmodified_starter.h"
#include "course/gradebook/gradebook.h"
#include "course/gradebook/roster.h"
#include "course/gradebook/test_reports.h"
#include "platform/files.h"
#include "platform/sandbox/child_process.h"
#include "platform/system_layer.h"
#include "platform/user_directories.h"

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

std::string how_to_decide(const course::Download& download) {
  const auto is_doubtful = [](const course::StudentSubmission& one) {
    return !one.owner.doubt.empty();
  };
  if (std::ranges::none_of(download.students, is_doubtful)) return {};
  return "\nSome submissions are credited to nobody. To decide whose they are, add a column\n"
         "\"Submission\" to the roster, write the submission's name in the row of each student\n"
         "who gets its points, and grade again with --roster.\n";
}

bool is_classroom_folder(const std::string& folder) {
  return platform::file_exists(folder + "/class.json") &&
         (platform::folder_exists(folder + "/seats") ||
          platform::file_exists(folder + "/class.lock"));
}

// Starter code that a student left as it was must earn nothing today either.
std::string converted_function(const course::SubmittedFile& file,
                               const std::vector<course::Lab>& labs) {
  namespace grader = course::function_grader;
  if (!grader::is_earlier_starter(file.bytes)) return grader::in_todays_form(file.bytes);
  const grader::Task* task = grader::task_of_source(file.path, file.bytes);
  if (task == nullptr) return file.bytes;
  for (const course::Lab& lab : labs) {
    if (const auto given = platform::read_file(grader::given_file(lab.folder, *task)))
      return *given;
  }
  return file.bytes;
}

// A class server keeps the best program of each lab, which export_work.py writes to programs/STUDENT/LAB.
void add_exported_programs(const std::string& exported, course::StudentSubmission& student) {
  if (student.records.empty()) return;
  const std::string name = platform::folder_of(student.records.front().path);
  const std::string folder = text("{}/programs/{}", exported, name);
  for (const std::string& lab : platform::names_in(folder)) {
    student.programs.push_back(
        {.path = text("{}{}/start", name, lab), .folder = folder + lab, .lab = lab});
  }
}

// The server's own code selects each student's work, so that the grades equal those on the teacher's page.
Result<course::Download> classroom_download(const std::string& folder,
                                            const std::vector<course::Lab>& labs,
                                            const course::ExpectedWork& expected) {
  const auto submissions = std::make_shared<platform::TempDirectory>();
  std::vector<std::string> command{python_with("json"),
                                   "-B",
                                   platform::share_folder() + "/gui/classroom/export_work.py",
                                   platform::own_executable(),
                                   folder,
                                   submissions->folder()};
  if (command.front().empty()) {
    return fail(
        Errc::NotFound,
        folder + ": reading a classroom's folder needs Python; install the package python3");
  }
  command.reserve(command.size() + labs.size());
  for (const course::Lab& lab : labs) command.push_back(lab.name);
  auto exporter = platform::Child::start(command, [] { return true; });
  if (!exporter) return fail(exporter.error());
  if (exporter->wait() != 0)
    return fail(Errc::Io, folder + ": cannot read this classroom's folder");
  auto download = course::read_download(submissions->folder() + "/students", expected);
  if (!download) return download;
  download->scratch.emplace_back(submissions);
  for (course::StudentSubmission& student : download->students) {
    for (course::SubmittedFile& file : student.functions)
      file.bytes = converted_function(file, labs);
    add_exported_programs(submissions->folder(), student);
  }
  return download;
}

}  // namespace

std::string without_controls(std::string text) {
  const auto is_control = [](char c) { return (c >= 0 && c < ' ' && c != '\n') || c == '\x7f'; };
  std::ranges::replace_if(text, is_control, ' ');
  return text;
}

Result<void> write_requested(
    const std::vector<std::pair<platform::OutputFile, std::string>>& files) {
  for (const auto& [file, bytes] : files) {
    auto written = file.is_requested() ? file.write(bytes) : Result<void>();
    if (!written) return written;
  }
  return {};
}

Result<course::Download> class_download(const GradeOptions& options,
                                        const std::vector<course::Lab>& labs,
                                        const course::ExpectedWork& expected) {
  auto download = is_classroom_folder(options.folder)
                      ? classroom_download(options.folder, labs, expected)
                      : course::read_download(options.folder, expected);
  if (!download) return download;
  // A student's name that cannot be read would reach the gradebook, and match nobody in the roster.
  const auto has_escapes = [](const course::StudentSubmission& one) {
    return one.owner.name.contains('%');
  };
  if (download->has_escaped_names && std::ranges::any_of(download->students, has_escapes)) {
    return fail(Errc::InvalidArgument,
                text("{}: some students' names are not UTF-8; set ORRERY_ARCHIVE_ENCODING to their "
                     "encoding, such as CP437, CP866, GBK, BIG5 or CP932",
                     options.folder));
  }
  if (!download->students.empty()) {
    if (options.roster.empty()) return download;
    const auto notes = course::add_roster(*download, options.roster, options.roster_encoding);
    if (!notes) return fail(notes.error());
    for (const std::string& note : *notes) err(text("orrery: {}\n", note));
    return download;
  }
  return fail(
      Errc::NotFound,
      text("{}: no submissions were found; expected students' lab records{}", options.folder,
           expected.function.ends_with(".cc") ? " or files named " + expected.function : ""));
}

std::vector<course::Owner> owners_of(const std::vector<course::StudentSubmission>& students) {
  std::vector<course::Owner> out;
  out.reserve(students.size());
  for (const course::StudentSubmission& one : students) out.push_back(one.owner);
  return out;
}

std::vector<course::SimilarSubmissions> similar_work(const course::Lab& lab,
                                                     const std::vector<course::CohortRow>& rows) {
  return course::alike_in(rows, platform::read_file(lab.scenario()).value_or("") +
                                    platform::read_file(lab.text()).value_or(""));
}

int write_class_outputs(const GradeOptions& options, const course::Download& download,
                        const std::vector<course::CohortRow>& rows, const ClassOutputs& outputs) {
  const std::vector<course::Owner> owners = owners_of(download.students);
  const std::string& title = outputs.title;
  const course::Gradebook moodle = course::moodle_gradebook(rows, owners);
  const course::Gradebook canvas = course::canvas_gradebook(title, rows, owners);
  const auto written =
      write_requested({{options.outputs.csv, outputs.csv},
                       {options.outputs.html, course::html_of(title, rows, outputs.more_html)},
                       {options.outputs.moodle, moodle.csv},
                       {options.outputs.canvas, canvas.csv},
                       {options.outputs.junit, course::junit_report(title, rows)}});
  if (!written) return stopped(written.error());
  const std::string_view source = course::platform_name(download.platform);
  out(without_controls(
      text("{}\n{}{}{}{}{}{}{}", title, course::table_of(rows),
           source.empty() ? "" : text("Students were identified by {}'s file names.\n", source),
           outputs.summary, listed_under("Files of no student", download.unassigned),
           caveats_of(options.moodle, moodle), caveats_of(options.canvas, canvas),
           how_to_decide(download))));
  return kHolds;
}

}  // namespace orrery::cli
