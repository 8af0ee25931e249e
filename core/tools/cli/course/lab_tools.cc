// Implements the subcommands with which authors and teachers create, check and package labs.
#include <chrono>

#include "base/strings/plural.h"
#include "base/strings/shell_quote.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/print.h"
#include "cli/trust.h"
#include "course/authoring/check_lab.h"
#include "course/authoring/exercise_checks.h"
#include "course/authoring/github_workflow.h"
#include "course/authoring/new_lab.h"
#include "course/authoring/single_faults.h"
#include "course/authoring/starter_package.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "platform/temp_scope.h"

namespace orrery::cli {

namespace {

std::string seconds_since(std::chrono::steady_clock::time_point begin) {
  const auto passed = std::chrono::steady_clock::now() - begin;
  const auto tenths = std::chrono::duration_cast<std::chrono::milliseconds>(passed).count() / 100;
  return text("{}.{} s", tenths / 10, tenths % 10);
}

// Not even --force writes a lab's student copy over the lab.
Result<course::FolderOrZip> starter_output(const StarterOptions& options, const course::Lab& lab) {
  if (platform::is_same_file(options.to, lab.folder)) {
    return fail(Errc::InvalidArgument,
                text("{}: writing the students' copy here would overwrite the "
                     "original lab; name another directory",
                     options.to));
  }
  return course::FolderOrZip::named(options.to, user_capabilities().consent());
}

}  // namespace

int check_labs(const CheckLabOptions& options) {
  std::vector<course::Lab> labs;
  if (options.all || options.labs.empty()) labs = course::all_labs();
  for (const std::string& one : options.labs) {
    const auto lab = course::find_lab(one);
    if (!lab) return stopped(lab.error());
    labs.push_back(*lab);
  }
  if (labs.empty()) {
    return stopped(
        {Errc::NotFound, "cannot find the directory labs; give the path of a lab's directory"});
  }
  const platform::TempScope temporary_files;
  const auto begin = std::chrono::steady_clock::now();
  std::size_t points = 0;
  std::size_t bad = 0;
  for (const course::Lab& one : labs) {
    const auto start = std::chrono::steady_clock::now();
    course::LabReport report = course::check_lab(one, options.variants);
    course::check_exercises(one, report);
    if (options.faults) course::note_single_faults(one, report);
    out(text("{:>3}  {:<18} {} parts, {} points, {} wrong answers tried, {}\n", one.number,
             one.name, report.parts, report.points, report.incorrect_answers,
             seconds_since(start)));
    for (const std::string& mistake : report.mistakes) out("     " + mistake + "\n");
    for (const std::string& note : report.notes) out("     note: " + note + "\n");
    points += report.points;
    bad += report.mistakes.empty() ? 0U : 1U;
  }
  out(text("{}, {} points, {}: {}\n", count_text(labs.size(), "lab"), points, seconds_since(begin),
           bad == 0 ? "all passed" : text("{} to fix", bad)));
  return bad == 0 ? kHolds : kDoesNotHold;
}

int new_lab(const std::string& name) {
  const auto folder = course::make_lab(name);
  if (!folder) return stopped(folder.error());
  out(
      text("{0} is a small working lab.\n"
           "  orrery lab {0}         runs it as a student\n"
           "  orrery lab check {0}   validates it\n",
           shell_word(*folder)));
  return kHolds;
}

int hand_out(const StarterOptions& options) {
  const auto lab = course::find_lab(options.what);
  if (!lab) return stopped(lab.error());
  const bool is_program = !options.language.empty();
  auto files = is_program ? course::starter_for(*lab, options.language)
                          : course::starter_of(*lab, options.student);
  if (!files) return stopped(files.error());
  if (!options.github.empty()) {
    const auto more = course::github_files(*lab, options.github, is_program);
    if (!more) return stopped(more.error());
    for (const auto& [name, bytes] : *more) {
      // The record in an existing repository is a student's work.
      const bool is_kept =
          name == "course.json" && platform::file_exists(options.to + "/course.json");
      if (!is_kept) files->emplace_back(name, bytes);
    }
  }
  const auto output = starter_output(options, *lab);
  if (!output) return stopped(output.error());
  if (const auto written = output->write(*files); !written) return stopped(written.error());
  if (is_program) {
    out(text("{}: {} files. README.md explains the steps up to electing a leader.\n", options.to,
             files->size()));
    return kHolds;
  }
  out(text("{}: {} files. Students start the lab with `orrery lab {}`.\n", options.to,
           files->size(), options.to.ends_with(".zip") ? "FOLDER" : shell_word(options.to)));
  return kHolds;
}

}  // namespace orrery::cli
