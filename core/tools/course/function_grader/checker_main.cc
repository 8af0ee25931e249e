// Implements the command line and output of the checker program that is linked with a student's function.
#include <cstdio>
#include <span>
#include <string>
#include <unistd.h>

#include "course/function_grader/checker.h"
#include "platform/sandbox/seccomp_filter.h"
#include "platform/system_calls.h"

// Null unless the checker is linked with AddressSanitizer.
extern "C" [[gnu::weak]] void unpoison_memory(const volatile void* begin, std::size_t size) __asm__(
    "__asan_unpoison_memory_region");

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

// An exception leaves the sanitizer's marks on the frames that it unwinds, because without /proc the sanitizer cannot
// find the stack to clear them. The next point's variables would then seem to be out of bounds.
void clear_unwound_frames() {
  constexpr std::size_t kDepth = 1U << 20U;  // units: bytes
  if (unpoison_memory == nullptr) return;
  unpoison_memory(static_cast<const char*>(__builtin_frame_address(0)) - kDepth, kDepth);
}

// Only the sanitizer's report matters (memory_errors.h). It reads the program's file, which shut_in() would forbid.
int run_sanitized(std::string_view task_name, std::size_t number) {
  const Task* task = find_task(task_name);
  if (task == nullptr) return 1;
  for (const GradedPoint& point : task->points) {
    try_point({.rule = point.rule, .cases = point.cases, .added = point.added});
    clear_unwound_frames();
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
