// Grades a student's code and saves the runs that show its failures. `orrery grade LAB FILE.cc` grades a function of
// the core. `orrery grade LAB -- PROGRAM` and `orrery grade LAB FOLDER` grade a Raft node.
#include <algorithm>
#include <filesystem>
#include <string_view>

#include "base/strings/plural.h"
#include "base/strings/shell_quote.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "cli/course/grade_modes.h"
#include "cli/course/raft_submission.h"
#include "cli/json/json_output.h"
#include "cli/print.h"
#include "cli/repl.h"
#include "cli/script_terminal_io.h"
#include "cli/trust.h"
#include "course/failure_replay.h"
#include "course/function_grader/bridge/runner.h"
#include "course/function_grader/compiler.h"
#include "course/function_grader/exercise_source.h"
#include "course/function_grader/memory_errors.h"
#include "course/function_grader/saved_failure.h"
#include "course/function_grader/submission.h"
#include "course/gradebook/reference_solution.h"
#include "course/lab_catalog.h"
#include "course/raft_grader/grade.h"
#include "platform/files.h"
#include "platform/own_files.h"
#include "platform/real_path.h"
#include "platform/temp_directory.h"
#include "platform/user_directories.h"
#include "script/console/show/show_story.h"
#include "script/console/syntax/command.h"
#include "script/runs/run_file.h"
#include "session/source_text.h"
#include "sim/student_function.h"

namespace orrery::cli {

namespace {

using course::function_grader::CodeGrade;
using course::function_grader::Executable;
using course::function_grader::LostRule;
using course::function_grader::Task;

// `number` counts from 1.
bool has_run(const CodeGrade& grade, std::size_t number) {
  return number <= grade.lost.size() && !grade.lost[number - 1].run.empty();
}

// Saves the runs that show lost points, numbered like the points from 1.
class LostRuns {
 public:
  // `name` is the prefix of the file names.
  LostRuns(const GradeOptions& options, const course::Lab& lab, std::string_view name)
      : name_(name), folder_(options.save), is_requested_(!options.save.empty()) {
    const std::string home = platform::data_home();
    if (!is_requested_ && !home.empty()) folder_ = text("{}/orrery/graded/{}", home, lab.name);
  }

  // There is no default location without a home directory.
  bool has_place() const { return !folder_.empty(); }
  std::string file(std::size_t number) const {
    return text("{}/{}-{}.orrery", folder_, name_, number);
  }

  // If the user did not choose the location, an error is only a warning.
  Result<void> save(const CodeGrade& grade) const {
    if (!has_place() || grade.lost.empty()) return {};
    const auto saved = replace_runs(grade);
    if (saved || is_requested_) return saved;
    err(text("orrery: the runs of the failed checks were not saved: {}\n", saved.error().detail));
    return {};
  }

 private:
  Result<void> replace_runs(const CodeGrade& grade) const {
    platform::Consent consent = user_capabilities().consent();
    consent.is_earlier_output = [](std::string_view old) { return old.starts_with("orrery "); };
    const auto folder = platform::OutputFolder::named(folder_, consent);
    if (!folder) return fail(folder.error());
    // The numbers of an earlier grading mean other checks.
    for (const std::string& old : platform::names_in(folder_)) {
      const auto number = leading_number<std::size_t>(old.substr(old.rfind('-') + 1));
      if (number == 0 || has_run(grade, number)) continue;
      (void)platform::OutputFile::derived(file(number),
                                          {.is_earlier_output = consent.is_earlier_output})
          .and_then(&platform::OutputFile::remove);
    }
    platform::NamedFiles runs;
    for (std::size_t number = 1; number <= grade.lost.size(); ++number) {
      if (has_run(grade, number))
        runs.emplace_back(text("{}-{}.orrery", name_, number), grade.lost[number - 1].run);
    }
    return folder->write(runs);
  }

  std::string name_;
  std::string folder_;
  bool is_requested_;
};

// `graded`: as the command line has it
int no_such_run(const GradeOptions& options, const std::string& graded) {
  return stopped({Errc::NotFound, text("there is no counterexample {}: `orrery grade {} {}` lists "
                                       "the failed checks that have one",
                                       options.see, shell_word(options.what), graded)});
}

// A unit case has no run, for example, if no scenario calls the function in that way. `cause` may be empty.
int see_without_run(const GradeOptions& options, const LostRule& lost, const std::string& cause) {
  out(course::fitted(text("{}. {}.\n   {}\n{}\n", options.see, lost.title(), lost.why,
                          cause.empty() ? "No simulated run shows this failure." : cause),
                     terminal_style()));
  return kDoesNotHold;
}

// A program's command is stored with the console's quoting, which leaves a shell's special characters bare.
std::string shell_command(const std::string& program) {
  const auto words = script::all_tokens({.file = "program", .number = 1, .text = program});
  if (!words) return program;
  std::vector<std::string> out;
  for (const script::Word& word : *words) out.push_back(shell_word(word.text));
  return joined(out, " ");
}

// As the command line has it.
std::string whose_program(const GradeOptions& options) {
  return options.program.empty() ? shell_word(options.files.front())
                                 : "-- " + shell_command(options.program);
}

// A function's rules have no names. Returns an empty string if there is no run to show.
std::string how_to_see(const GradeOptions& options, const LostRule& lost, std::size_t number) {
  if (lost.run.empty()) return "";
  std::string flags = text("--see {}", number);
  if (!options.save.empty()) flags += " --save " + shell_word(options.save);
  if (!lost.name.empty())
    return text("orrery grade {} {} {}", shell_word(options.what), flags, whose_program(options));
  if (!options.build.empty()) flags += " --build " + shell_word(options.build);
  return text("orrery grade {} {} {}", shell_word(options.what), shell_word(options.files.front()),
              flags);
}

// Student output may contain anything, including terminal escape sequences.
std::string harmless(std::string_view printed) {
  constexpr std::size_t kMaxLength = 2'000;
  std::string out;
  for (const char one : printed.substr(0, kMaxLength)) {
    const bool is_plain = one == '\n' || one == '\t' || (one >= ' ' && one != '\x7f');
    out += is_plain ? one : '?';
  }
  return out.empty() || out.ends_with('\n') ? out : out + "\n";
}

// Empty if there is no saved run that the window can open.
std::string how_to_open(const LostRuns& runs, const LostRule& lost, std::size_t number) {
  if (lost.run.empty() || !runs.has_place()) return "";
  return "orrery-gui " + shell_word(runs.file(number));
}

// A protocol error stands for all the rules that it kept from being checked.
std::string describe_grade(const GradeOptions& options, const LostRuns& runs,
                           const CodeGrade& grade) {
  const auto is_blocked = [](const LostRule& one) {
    return one.why == course::raft_grader::kBlockedByProtocolError;
  };
  std::size_t blocked = 0;
  for (const LostRule& lost : grade.lost) blocked += is_blocked(lost) ? lost.points : 0;
  std::string out = text("{} of {} points\n", grade.points, grade.max_points);
  for (std::size_t i = 0; i < grade.lost.size() && !is_blocked(grade.lost[i]); ++i) {
    const LostRule& lost = grade.lost[i];
    std::string worth = lost.name.empty() ? "" : text(" ({})", count_text(lost.points, "point"));
    if (lost.name == course::raft_grader::kProtocolError) {
      worth = text(" ({} could not be checked)", count_text(blocked, "point"));
    }
    out += text("{}. {}{}.\n   {}\n", i + 1, lost.title(), worth, lost.why);
    if (lost.run.empty()) continue;
    // A unit case or a check that crashed has no run, and borrows a scenario's.
    if (lost.name.empty() && lost.why != lost.harm)
      out += "   The run below may be a separate test, with other members and values.\n";
    out += text("   To see a run with such a mistake: {}\n", how_to_see(options, lost, i + 1));
    const std::string open = how_to_open(runs, lost, i + 1);
    if (!open.empty()) out += text("   To open it in the window: {}\n", open);
  }
  if (!grade.printed.empty()) out += "It printed:\n" + harmless(grade.printed);
  return course::fitted(out, terminal_style());
}

void print_origin(const course::CodeOrigin& origin) {
  if (!origin.remark.empty()) err(text("orrery: {}\n", origin.remark));
}

// -- a function

// The file may have any name. If it defines no exercise's function, the compiler says what is wrong with it.
Result<const Task*> task_of(const course::Lab& lab, const std::string& file,
                            const std::string& source) {
  const std::vector<const Task*> tasks = course::function_grader::tasks_in(lab.folder);
  if (tasks.empty()) {
    return fail(
        Errc::Unsupported,
        text("lab {} has no programming exercise, so there is no function to grade", lab.name));
  }
  const Task* found = course::function_grader::task_of_source(file, source);
  if (found == nullptr) return tasks.front();
  if (std::ranges::count(tasks, found) > 0) return found;
  return fail(
      Errc::InvalidArgument,
      text("{}: this is the exercise {} of another lab; this lab expects {}, which defines {}",
           file, found->file(), tasks.front()->file(), tasks.front()->function));
}

OrderedJson json_of_function(const GradeOptions& options, const course::Lab& lab,
                             const LostRuns& runs, const CodeGrade& grade) {
  OrderedJson lost = OrderedJson::array();
  for (std::size_t i = 0; i < grade.lost.size(); ++i) {
    const LostRule& one = grade.lost[i];
    const bool has_run = runs.has_place() && !one.run.empty();
    lost.push_back({{"rule", one.rule},
                    {"why", one.why},
                    {"see", how_to_see(options, one, i + 1)},
                    {"steps", one.presses},
                    {"run", has_run ? runs.file(i + 1) : ""},
                    {"says", one.title()},
                    {"open", how_to_open(runs, one, i + 1)}});
  }
  return {{"lab", lab.name},        {"file", options.files.front()},
          {"points", grade.points}, {"of", grade.max_points},
          {"lost", lost},           {"printed", harmless(grade.printed)}};
}

// Saves the WebAssembly module with which a browser replays the lost points.
Result<void> save_page_core(const GradeOptions& options, const Task& task,
                            const std::string& source, const std::string& scratch) {
  const std::string module = scratch + "/orrery.wasm";
  const std::string decoded = scratch + "/decoded.cc";
  if (const auto written = platform::write_own_file(decoded, source); !written) return written;
  const auto made =
      course::function_grader::compile_for_page({.file = decoded,
                                                 .name = task.file(),
                                                 .function = std::string(task.function),
                                                 .build = options.page,
                                                 .program = module});
  if (!made) return made;
  const auto bytes = platform::read_file(module);
  if (!bytes) return fail(bytes.error());
  platform::Consent consent = user_capabilities().consent();
  consent.is_earlier_output = [](std::string_view old) {
    return old.starts_with(std::string_view("\0asm", 4));
  };
  return platform::OutputFile::derived(options.save + "/orrery.wasm", consent)
      .and_then([&](const platform::OutputFile& file) { return file.write(*bytes); });
}

// The folder is resolved, but a link to the file keeps its name.
std::string full_path(const std::string& file) {
  const std::string folder = platform::folder_of(file);
  return platform::real_path(folder.empty() ? "." : folder) + "/" + file.substr(folder.size());
}

// The web app links the function into its own module, so its runs stay as the checker wrote them.
void prepare_runs(const GradeOptions& options, const Task& task, const Executable& program,
                  const std::string& source, CodeGrade& grade) {
  if (grade.lost.empty() || program.path().empty() || !options.page.empty()) return;
  const std::string path = full_path(options.files.front());
  const auto function = course::function_grader::function_of_checker(program.path(), path, source);
  if (!function) {
    for (LostRule& lost : grade.lost) lost.run.clear();
    return err(text("orrery: the failures cannot be replayed: {}\n", function.error().detail));
  }
  course::function_grader::add_function_to_runs(grade, task, *function);
  // Grading the file approves it, so its failures open without a question.
  course::remember_own_program(course::function_program(path, source));
}

// The run has the source that was graded. Naming a file on the command line approves it, and its saved failures.
Result<sim::Timeline> failure_of_function(const GradeOptions& options, const std::string& file,
                                          const std::string& source) {
  const auto bytes = platform::read_file(file);
  const auto run = bytes ? script::read_run(file, *bytes) : fail(bytes.error());
  if (!run) return fail(run.error());
  const auto graded = script::function_source_in(*run);
  const auto function = course::function_grader::build_function_in(
      options.build, full_path(options.files.front()), graded ? graded->text : source);
  return function ? script::replay(file, *run, {}, *function) : fail(function.error());
}

// The saved runs belong to the file that was graded last, which may be another student's.
bool is_run_of(const std::string& saved, const std::string& file) {
  const auto bytes = platform::read_file(saved);
  const auto run = bytes ? script::read_run(saved, *bytes) : fail(bytes.error());
  const auto graded = run ? script::function_source_in(*run) : std::nullopt;
  return graded && graded->path == full_path(file);
}

// Sentences about the function's first misuse of memory, if any. `lost` is checked in full, if it is given.
std::string memory_error_of(const GradeOptions& options, const Task& task,
                            const std::string& source, const LostRule* lost) {
  std::optional<std::size_t> point;
  for (std::size_t i = 0; lost != nullptr && i < task.points.size(); ++i) {
    if (task.points[i].rule == lost->rule) point = i;
  }
  const auto found = course::function_grader::find_memory_error(task, options.files.front(), source,
                                                                {.build = options.build}, point);
  if (!found) err(text("orrery: AddressSanitizer did not run: {}\n", found.error().detail));
  return found.value_or("");
}

void explain_first_crash(const GradeOptions& options, const Task& task, const std::string& source,
                         CodeGrade& grade) {
  const auto lost = std::ranges::find_if(grade.lost, &LostRule::has_crashed);
  if (lost == grade.lost.end()) return;
  const std::string error = memory_error_of(options, task, source, &*lost);
  if (!error.empty()) lost->why += " " + error;
}

// Opens the console at the first wrong call. A file that was edited after grading is replayed first.
int see_function(const GradeOptions& options, const Task& task, const std::string& file,
                 const std::string& source) {
  if (const std::string error = memory_error_of(options, task, source, nullptr); !error.empty())
    out(course::fitted(error + "\n\n", terminal_style()));
  auto run = failure_of_function(options, file, source);
  if (!run) return stopped(run.error());
  course::FileSession session;
  session.grant(user_capabilities());
  script::Interpreter& on = session.interpreter();
  on.adopt(*std::move(run));
  if (on.world().config().function->source != source) {
    const auto replay = session.replay_edited_function();
    if (!replay) return stopped(replay.error());
    out(text("{} has changed since it was graded, so the run was replayed. {}\n",
             options.files.front(), replay->report));
  }
  const std::vector<sim::WrongCall> wrong =
      sim::wrong_calls(on.timeline(), on.timeline().branches().front().length());
  if (!wrong.empty()) (void)on.go_to(wrong.front().step);
  Repl conversation(session, terminal_style());
  if (wrong.empty()) {
    out(script::show_story(on.timeline(), course::function_grader::presses_of(on.timeline())));
  } else if (!conversation.take("why violation") || !conversation.take("source")) {
    return conversation.status();
  }
  return conversation.converse(
      text("\nEvery member runs your function. The simulation is paused at step {}{}.\n`source` "
           "shows a step's calls, "
           "`rerun` replays the run with your edits, `help` lists the commands, `quit` exits.\n",
           on.timeline().position(), wrong.empty() ? "" : ", the first wrong call"));
}

// -- a member

OrderedJson json_of_program(const GradeOptions& options, const course::Lab& lab,
                            const LostRuns& runs, const CodeGrade& grade) {
  OrderedJson lost = OrderedJson::array();
  for (std::size_t i = 0; i < grade.lost.size(); ++i) {
    const LostRule& one = grade.lost[i];
    lost.push_back({{"rule", one.name},
                    {"says", one.rule},
                    {"points", one.points},
                    {"why", one.why},
                    {"see", how_to_see(options, one, i + 1)},
                    {"steps", one.presses},
                    {"open", how_to_open(runs, one, i + 1)}});
  }
  return {{"lab", lab.name},
          {"program", options.program.empty() ? options.files.front() : options.program},
          {"points", grade.points},
          {"of", grade.max_points},
          {"lost", lost}};
}

// Opens the console after the deciding step, with the student's program as the members from there on.
int see_program(const GradeOptions& options, const std::string& folder, const std::string& file) {
  auto run = course::read_and_replay(file);
  if (!run) return stopped(run.error());
  const std::vector<std::string> start =
      options.program.empty() ? start_lines(folder) : std::vector{options.program};
  // The program is started in that directory from here on.
  std::error_code stays;
  if (options.program.empty()) std::filesystem::current_path(folder, stays);
  course::FileSession session;
  session.interpreter().adopt(*std::move(run));
  const sim::Timeline& timeline = session.interpreter().timeline();
  // The saved runs belong to the most recently graded submission.
  const std::string& whose = timeline.config().program;
  if (!options.program.empty() && whose != options.program) {
    return stopped(
        {Errc::InvalidState,
         text("the last program graded in lab {} was `{}`, so the saved failures are not your "
              "program's; first run `orrery grade {} -- {}`",
              options.what, whose, shell_word(options.what), shell_command(options.program))});
  }
  const std::string story =
      script::show_story(timeline, course::function_grader::presses_of(timeline));
  out(text("These events led to the failure:\n\n{}\n", story));
  Repl conversation(session, terminal_style());
  // Naming the program or its folder on the command line approves it.
  if (!start.empty()) session.approve_program(start.back());
  return conversation.converse(text(
      "The simulation is paused at step {}, where the failure occurs. Inspect the cluster with "
      "`why`, `show logs` "
      "and `history`;\n`jump N` goes to another step, `help` lists the commands, `quit` exits.\n",
      timeline.position()));
}

}  // namespace

int grade_code(const GradeOptions& options, const course::Lab& lab) {
  const std::string& file = options.files.front();
  const auto source = course::read_source(file);
  if (!source) return stopped(source.error());
  const auto task = task_of(lab, file, *source);
  if (!task) return stopped(task.error());
  const LostRuns runs(options, lab, (*task)->name);
  const std::string seen = runs.file(options.see);
  if (options.see > 0 && is_run_of(seen, file)) return see_function(options, **task, seen, *source);
  const platform::TempDirectory scratch;
  const auto program = Executable::make(
      **task, file, *source, scratch.folder(),
      {.build = options.build, .given = course::function_grader::given_file(lab.folder, **task)});
  if (!program) return stopped(program.error());
  CodeGrade grade = program->grade();
  prepare_runs(options, **task, *program, *source, grade);
  print_origin(course::origin_of_function(lab, (*task)->file(), {file, *source}));
  if (const auto saved = runs.save(grade); !saved) return stopped(saved.error());
  if (options.see > grade.lost.size()) return no_such_run(options, file);
  if (options.see > 0) {
    if (has_run(grade, options.see)) return see_function(options, **task, seen, *source);
    const LostRule& lost = grade.lost[options.see - 1];
    return see_without_run(options, lost, memory_error_of(options, **task, *source, &lost));
  }
  explain_first_crash(options, **task, *source, grade);
  const bool has_runs =
      std::ranges::any_of(grade.lost, [](const LostRule& one) { return !one.run.empty(); });
  if (has_runs && !options.page.empty() && !options.save.empty()) {
    const auto made = save_page_core(options, **task, *source, scratch.folder());
    if (!made && made.error().code == Errc::Io) return stopped(made.error());
    if (!made) err(made.error().detail + "\n");
  }
  out(options.json ? serialize(json_of_function(options, lab, runs, grade)) + "\n"
                   : describe_grade(options, runs, grade));
  return grade.points == grade.max_points ? kHolds : kDoesNotHold;
}

int grade_program(const GradeOptions& options, const course::Lab& lab, const std::string& folder) {
  const auto* stage = course::raft_grader::find_stage(lab.number);
  if (stage == nullptr) {
    return stopped({Errc::Unsupported,
                    text("lab {} does not grade a program; only labs 21 to 28 do", lab.name)});
  }
  const LostRuns runs(options, lab, "program");
  const std::string seen = runs.file(options.see);
  if (options.see > 0 && platform::file_exists(seen)) return see_program(options, folder, seen);
  course::remember_own_program(options.program);
  const auto grade = options.program.empty()
                         ? grade_hand_in(*stage, folder)
                         : course::raft_grader::grade_program(*stage, options.program);
  if (!grade) return stopped(grade.error());
  if (options.program.empty()) print_origin(course::origin_of_program({"start", folder}));
  if (const auto saved = runs.save(*grade); !saved) return stopped(saved.error());
  if (options.see > 0) {
    if (options.see > grade->lost.size()) return no_such_run(options, whose_program(options));
    return has_run(*grade, options.see)
               ? see_program(options, folder, seen)
               : see_without_run(options, grade->lost[options.see - 1], "");
  }
  out(options.json ? serialize(json_of_program(options, lab, runs, *grade)) + "\n"
                   : describe_grade(options, runs, *grade));
  return grade->points == grade->max_points ? kHolds : kDoesNotHold;
}

}  // namespace orrery::cli
