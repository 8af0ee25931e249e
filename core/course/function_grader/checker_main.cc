// Implements the command line and output of the checker program that is linked with a student's function.
#include <cstdio>
#include <span>
#include <string>
#include <unistd.h>

#include "base/text.h"
#include "course/failure_replay.h"
#include "course/file_session.h"
#include "course/function_grader/checker.h"
#include "course/script_output_format.h"
#include "platform/interrupt.h"
#include "platform/line_editor.h"
#include "platform/sandbox/seccomp_filter.h"
#include "platform/system_calls.h"
#include "platform/terminal.h"
#include "script/console/show/show_story.h"
#include "script/console/syntax/completion.h"
#include "script/console/syntax/parser.h"

namespace orrery::course::function_grader {

namespace {

using platform::write_all;

int run_point(std::string_view task_name, std::size_t number) {
  const Task* task = find_task(task_name);
  if (task == nullptr || number >= task->points.size()) return 1;
  // Line buffering preserves the function's output however the process ends.
  std::setvbuf(stdout, nullptr, _IOLBF, BUFSIZ);
  platform::shut_in();
  write_all(platform::kTells, to_text(try_point(task->points[number])));
  std::fflush(stdout);
  // Skips destructors and exit handlers, whose system calls the sandbox would reject.
  ::_exit(0);
}

void show(const script::Outcome& outcome, const OutputFormat& style) {
  write_all(STDOUT_FILENO, narrate(outcome, style));
  if (outcome.error) write_all(STDERR_FILENO, "orrery: " + outcome.error->detail + "\n");
}

// Runs the console with the student's function in the cluster. File access and the API server are disabled.
int open_run(const std::string& file) {
  const OutputFormat style{.colour = platform::wants_colour(platform::StandardStream::Out),
                           .width = platform::terminal_width(platform::StandardStream::Out)};
  FileSession session;
  auto run = read_and_replay(file);
  if (!run) {
    write_all(STDERR_FILENO, "orrery: " + run.error().detail + "\n");
    return 2;
  }
  session.interpreter().adopt(std::move(*run));
  session.interpreter().set_look_up([](void*) { return !platform::Interrupt::came(); }, nullptr);
  platform::LineEditor reader("", [&](const std::string& line) {
    script::Completion found = script::complete(line, session.interpreter().names());
    return platform::Candidates{
        .begin = found.begin, .words = std::move(found.words), .hint = std::move(found.hint)};
  });
  const sim::Timeline& timeline = session.interpreter().timeline();
  write_all(
      STDOUT_FILENO,
      text("With your function, these events led to the failure:\n\n{}\nThe simulation is paused "
           "at step {}, where the failure occurs. Inspect it with `why`, `show logs` and "
           "`history`;\n`jump "
           "N` goes to another step, `help` lists the commands, `quit` exits.\n",
           script::show_story(timeline, presses_of(timeline)), timeline.position()));
  while (true) {
    const std::size_t at = session.interpreter().timeline().position();
    const auto line = reader.read_line(text("{}> ", at));
    if (!line) return 0;
    if (line->empty()) continue;
    const auto command = script::parse_command_text("console", *line);
    if (!command) {
      write_all(STDERR_FILENO, "orrery: " + command.error().detail + "\n");
      continue;
    }
    const platform::Interrupt interrupt;
    const script::Outcome outcome = session.execute(*command, *line);
    if (holds_alternative<script::Quit>(outcome.demand)) return 0;
    show(outcome, style);
  }
}

}  // namespace

}  // namespace orrery::course::function_grader

extern "C" int orrery_judge(int count, char** argv) {
  using namespace orrery::course::function_grader;
  const std::span<char*> all(argv, static_cast<std::size_t>(count));
  if (all.size() == 4 && std::string_view(all[1]) == "try") {
    return run_point(all[2], static_cast<std::size_t>(std::stoul(all[3])));
  }
  return all.size() == 3 ? open_run(all[2]) : 2;
}
