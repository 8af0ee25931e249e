// orrery grade LAB FILE.cc: a function of the core that a student has written, in points; and the runs that show what
// is wrong with it.
#include <algorithm>
#include <string_view>

#include "base/json_string.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/print.h"
#include "cli/scenes.h"
#include "host/files.h"
#include "host/home.h"
#include "host/scratch.h"
#include "lab/code/compiler.h"
#include "lab/code/submission.h"
#include "lab/labs.h"
#include "lang/command.h"

namespace orrery::cli {

namespace {

using lab::code::CodeGrade;
using lab::code::Executable;
using lab::code::LostRule;
using lab::code::Task;

// The file's name says which function it is.
Result<const Task*> task_of(const lab::Lab& lab, const std::string& file) {
  const std::vector<const Task*> tasks = lab::code::tasks_in(lab.folder);
  const std::string_view name = std::string_view(file).substr(host::folder_of(file).size());
  std::string names;
  for (const Task* task : tasks) {
    if (name == std::string(task->name) + ".cc") return task;
    names += text("{}{}.cc", names.empty() ? "" : ", ", task->name);
  }
  if (names.empty()) {
    return fail(Errc::WrongUse, text("lab {} has no function to write", lab.name));
  }
  return fail(Errc::WrongUse, text("{}: lab {} expects {}; the name says which function it is",
                                   file, lab.name, names));
}

std::string folder_for_runs(const GradeOptions& options, const lab::Lab& lab) {
  if (!options.save.empty()) return options.save;
  const std::string home = host::data_home();
  return home.empty() ? "" : text("{}/orrery/graded/{}", home, lab.name);
}

std::string run_of(const std::string& folder, const Task& task, std::size_t number) {
  return text("{}/{}-{}.orrery", folder, task.name, number);
}

Result<void> save_runs(const CodeGrade& grade, const Task& task, const std::string& folder) {
  if (folder.empty() || grade.lost.empty()) return {};
  if (const auto made = host::make_folder(folder); !made) return made;
  for (std::size_t i = 0; i < grade.lost.size(); ++i) {
    if (grade.lost[i].run.empty()) continue;
    const auto saved = host::write_file(run_of(folder, task, i + 1), grade.lost[i].run);
    if (!saved) return saved;
  }
  return {};
}

std::string how_to_see(const GradeOptions& options, const LostRule& lost, std::size_t number) {
  if (lost.run.empty()) return "";
  std::string out = text("orrery grade {} {} --see {}", options.what,
                         lang::word_text(options.files.front()), number);
  if (!options.save.empty()) out += " --save " + lang::word_text(options.save);
  if (!options.build.empty()) out += " --build " + lang::word_text(options.build);
  return out;
}

// What students print may hold anything, also what a terminal would obey.
std::string harmless(std::string_view printed) {
  constexpr std::size_t kMost = 2'000;
  std::string out;
  for (const char one : printed.substr(0, kMost)) {
    const bool is_plain = one == '\n' || one == '\t' || (one >= ' ' && one != '\x7f');
    out += is_plain ? one : '?';
  }
  return out.empty() || out.ends_with('\n') ? out : out + "\n";
}

std::string words_of(const GradeOptions& options, const CodeGrade& grade) {
  std::string out = text("{} of {} points\n", grade.points, grade.most);
  for (std::size_t i = 0; i < grade.lost.size(); ++i) {
    const LostRule& lost = grade.lost[i];
    out += text("{}. {}.\n   {}\n", i + 1, lost.rule, lost.why);
    const std::string see = how_to_see(options, lost, i + 1);
    if (!see.empty())
      out += text("   To see it, in {}: {}\n",
                  lost.presses == 1 ? "one step" : text("{} steps", lost.presses), see);
  }
  if (!grade.printed.empty()) out += "It printed:\n" + harmless(grade.printed);
  return out;
}

// `folder`: of the runs; empty = there are none.
std::string json_of(const GradeOptions& options, const lab::Lab& lab, const Task& task,
                    const std::string& folder, const CodeGrade& grade) {
  std::string lost;
  for (std::size_t i = 0; i < grade.lost.size(); ++i) {
    const LostRule& one = grade.lost[i];
    const bool has_run = !folder.empty() && !one.run.empty();
    lost += text("{}{{\"rule\":{},\"why\":{},\"see\":{},\"steps\":{},\"run\":{}}}",
                 lost.empty() ? "" : ",", json_string(one.rule), json_string(one.why),
                 json_string(how_to_see(options, one, i + 1)), one.presses,
                 json_string(has_run ? run_of(folder, task, i + 1) : ""));
  }
  return text("{{\"lab\":{},\"file\":{},\"points\":{},\"of\":{},\"lost\":[{}],\"printed\":{}}}\n",
              json_string(lab.name), json_string(options.files.front()), grade.points, grade.most,
              lost, json_string(harmless(grade.printed)));
}

// For a browser that shows what was lost.
Result<void> save_page_core(const GradeOptions& options, const Task& task,
                            const std::string& scratch) {
  const std::string module = scratch + "/orrery.wasm";
  const auto made = lab::code::compile_for_page({.file = options.files.front(),
                                                 .name = std::string(task.name) + ".cc",
                                                 .function = std::string(task.function),
                                                 .build = options.page,
                                                 .program = module});
  if (!made) return made;
  const auto bytes = host::read_file(module);
  return bytes ? host::write_file(options.save + "/orrery.wasm", *bytes) : fail(bytes.error());
}

int see(const GradeOptions& options, const Executable& program, const std::string& run) {
  if (!host::file_exists(run)) {
    return stopped({Errc::WrongUse, text("there is no run {}: `orrery grade {} {}` says which lost "
                                         "points have one",
                                         options.see, options.what, options.files.front())});
  }
  const auto status = program.open(run);
  return status ? *status : stopped(status.error());
}

}  // namespace

int grade_code(const GradeOptions& options) {
  const auto lab = lab::find_lab(options.what);
  if (!lab) return stopped(lab.error());
  const std::string& file = options.files.front();
  const auto task = task_of(*lab, file);
  if (!task) return stopped(task.error());
  const host::Scratch scratch;
  const auto program = Executable::make(
      **task, file, scratch.folder(),
      {.build = options.build, .given = lab::code::given_file(lab->folder, **task)});
  if (!program) return stopped(program.error());
  const std::string folder = folder_for_runs(options, *lab);
  if (options.see > 0) return see(options, *program, run_of(folder, **task, options.see));
  const CodeGrade grade = program->grade();
  // Without a home there is no usual place, and nobody has asked for one.
  const auto saved = save_runs(grade, **task, folder);
  if (!saved && !options.save.empty()) return stopped(saved.error());
  const bool has_runs =
      std::ranges::any_of(grade.lost, [](const LostRule& one) { return !one.run.empty(); });
  if (has_runs && !options.page.empty() && !options.save.empty()) {
    const auto made = save_page_core(options, **task, scratch.folder());
    if (!made) err(made.error().detail + "\n");
  }
  out(options.json ? json_of(options, *lab, **task, folder, grade)
                   : lab::fitted(words_of(options, grade), terminal_style()));
  return grade.points == grade.most ? kHolds : kDoesNotHold;
}

}  // namespace orrery::cli
