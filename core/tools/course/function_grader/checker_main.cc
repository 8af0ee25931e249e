// Implements the command line and output of the checker program that is linked with a student's function.
#include <cstdio>
#include <span>
#include <string>
#include <unistd.h>

#include "course/function_grader/checker.h"
#include "platform/sandbox/seccomp_filter.h"
#include "platform/system_calls.h"

namespace orrery::course::function_grader {

namespace {

using platform::write_all;

int run_point(std::string_view task_name, std::size_t number, std::size_t edition) {
  const Task* task = find_task(task_name);
  if (task == nullptr || number >= task->points.size()) return 1;
  // Line buffering preserves the function's output however the process ends.
  std::setvbuf(stdout, nullptr, _IOLBF, BUFSIZ);
  GradedPoint point = task->points[number];
  if (edition < point.added.edition) point.added = {};
  platform::shut_in();
  write_all(platform::kTells, to_text(try_point(point)));
  std::fflush(stdout);
  // Skips destructors and exit handlers, whose system calls the sandbox would reject.
  ::_exit(0);
}

// Only the sanitizer's report matters (memory_errors.h). It reads the program's file, which shut_in() would forbid.
int run_sanitized(std::string_view task_name, std::size_t number) {
  const Task* task = find_task(task_name);
  if (task == nullptr) return 1;
  for (const GradedPoint& point : task->points) {
    try_point({.rule = point.rule, .cases = point.cases, .added = point.added});
  }
  if (number < task->points.size()) try_point(task->points[number]);
  return 0;
}

}  // namespace

}  // namespace orrery::course::function_grader

extern "C" int orrery_check(int count, char** argv) {
  using namespace orrery::course::function_grader;
  const std::span<char*> all(argv, static_cast<std::size_t>(count));
  if (all.size() == 5 && std::string_view(all[1]) == "try") {
    return run_point(all[2], static_cast<std::size_t>(std::stoul(all[3])),
                     static_cast<std::size_t>(std::stoul(all[4])));
  }
  if (all.size() == 4 && std::string_view(all[1]) == "sanitize")
    return run_sanitized(all[2], static_cast<std::size_t>(std::stoul(all[3])));
  return all.size() == 3 && std::string_view(all[1]) == "serve" ? serve_calls(all[2]) : 2;
}
