#include "course/function_grader/bridge/checker_process.h"

#include <utility>

namespace orrery::course::function_grader::bridge {

Result<void> CheckerProcess::start() {
  constexpr std::size_t kMaxLinesBeforeReady = 1'000;
  if (process_) return {};
  platform::SandboxPaths paths{.own = {}, .runnable = platform::system_folders()};
  paths.runnable.push_back(checker_);
  auto process = platform::Coprocess::start({checker_, "serve", task_}, limits_, paths);
  if (!process) return fail(process.error());
  // A static initializer may print before the checker has separated that from its replies.
  for (std::size_t lines = 0; lines < kMaxLinesBeforeReady; ++lines) {
    const auto answers = process->ask("", 1);
    if (answers.has_ended) return fail(Errc::InvalidArgument, why_it_ended(answers));
    if (!answers.lines.front().ends_with(kReady)) continue;
    process_ = std::move(*process);
    return {};
  }
  return fail(Errc::InvalidArgument, "printed without end");
}

platform::Coprocess::Answers CheckerProcess::ask(const std::string& request) {
  auto answers = process_->ask(request + "\n", 1);
  if (answers.has_ended) stop();
  return answers;
}

std::string why_it_ended(const platform::Coprocess::Answers& answers) {
  using platform::ProcessEnd;
  if (answers.how == ProcessEnd::OutOfTime) {
    return text("had not returned after {} s of CPU time; look for an endless loop",
                CheckerProcess::kLimits.cpu_ms / 1000);
  }
  if (answers.how == ProcessEnd::Waited) return "blocked indefinitely";
  if (answers.how == ProcessEnd::Talked) return "produced a result of more than 1 MB";
  if (answers.how == ProcessEnd::Exited) return "exited the process instead of returning";
  return text("crashed (signal {}); look for a bad index or pointer, or infinite recursion",
              answers.status);
}

}  // namespace orrery::course::function_grader::bridge
