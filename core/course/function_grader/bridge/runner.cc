#include "course/function_grader/bridge/runner.h"

#include <algorithm>
#include <cstdio>
#include <fcntl.h>
#include <map>
#include <unistd.h>
#include <utility>

#include "base/json_string.h"
#include "course/function_grader/bridge/bridge.h"
#include "course/function_grader/checker.h"
#include "course/function_grader/submission.h"
#include "platform/files.h"
#include "platform/sandbox/coprocess.h"
#include "platform/system_calls.h"
#include "platform/temp_directory.h"

namespace orrery::course::function_grader {

namespace bridge {

thread_local constinit sim::FunctionInUse function_in_use;

namespace {

#ifdef ORRERY_REDIRECTS_CALLS
constexpr bool kRedirectsCalls = true;
#else
constexpr bool kRedirectsCalls = false;
#endif

// The checker's replies begin with one of these.
constexpr std::string_view kReady = "ready for calls";
constexpr std::string_view kReturned = "returned ";
constexpr std::string_view kFailed = "failed ";

constexpr platform::Coprocess::Limits kCallLimits{
    .cpu_ms = 1'000, .idle_ms = 2'000, .memory = std::uint64_t{1} << 30U};
constexpr std::size_t kMaxListedCalls = 100;  // of one step
constexpr std::size_t kMaxShownBytes = 1'000;

const BridgeRow* find_bridge(std::string_view task) {
  for (const auto rows : {raft_bridges(), store_bridges(), service_bridges()}) {
    const auto found = std::ranges::find(rows, task, &BridgeRow::task);
    if (found != rows.end()) return &*found;
  }
  return nullptr;
}

// Runs the function that is linked into this process.
std::string reply_to(const BridgeRow& row, std::string_view input) {
  std::string trouble;
  try {
    return std::string(kReturned) + row.run(input);
  } catch (const raft::Panic& panic) {
    trouble = "made the member panic: " + panic.text;
  } catch (const ContractViolation& violation) {
    trouble = text("broke the assertion \"{}\"", violation.invariant());
  } catch (const std::bad_alloc&) {
    trouble = "exceeded its memory limit";
  } catch (const std::exception& error) {
    trouble = text("threw an exception: {}", error.what());
  }
  std::ranges::replace(trouble, '\n', ' ');
  return std::string(kFailed) + trouble;
}

// What comes from the sandbox may contain terminal escape sequences.
std::string printable(std::string_view bytes) {
  std::string out = valid_utf8(bytes.substr(0, kMaxShownBytes));
  std::ranges::replace_if(
      out, [](char c) { return c == '\x7f' || (c >= 0 && c < ' ' && c != '\n'); }, ' ');
  return out;
}

std::string why_it_ended(const platform::Coprocess::Answers& answers) {
  using platform::ProcessEnd;
  if (answers.how == ProcessEnd::OutOfTime) {
    return text("had not returned after {} s of CPU time; look for an endless loop",
                kCallLimits.cpu_ms / 1000);
  }
  if (answers.how == ProcessEnd::Waited) return "blocked indefinitely";
  if (answers.how == ProcessEnd::Talked) return "produced a result of more than 1 MB";
  if (answers.how == ProcessEnd::Exited) return "exited the process instead of returning";
  return text("crashed (signal {}); look for a bad index or pointer, or infinite recursion",
              answers.status);
}

class Runner {
 public:
  Runner(const BridgeRow& row, std::string checker) : row_(row), checker_(std::move(checker)) {}

  std::string ask(const std::string& input, const sim::FunctionInUse& use) {
    auto found = results_.find(input);
    if (found == results_.end()) found = results_.emplace(input, call(input)).first;
    CallResult& result = found->second;
    if (use.calls != nullptr) {
      if (!result.shown) result.shown = describe(input, result);
      list(*result.shown, *use.calls);
    }
    if (result.trouble.empty() || !use.is_in_step) return result.output;
    throw sim::FunctionFailure("your function " + result.trouble, std::source_location::current());
  }

  Result<void> start() {
    platform::SandboxPaths paths{.own = {}, .runnable = platform::system_folders()};
    paths.runnable.push_back(checker_);
    auto process =
        platform::Coprocess::start({checker_, "serve", std::string(row_.task)}, kCallLimits, paths);
    if (!process) return fail(process.error());
    // A static initializer may print before the checker has separated that from its replies.
    for (std::size_t lines = 0; lines < kMaxShownBytes; ++lines) {
      const auto answers = process->ask("", 1);
      if (answers.has_ended) return fail(Errc::InvalidArgument, why_it_ended(answers));
      if (!answers.lines.front().ends_with(kReady)) continue;
      process_ = std::move(*process);
      return {};
    }
    return fail(Errc::InvalidArgument, "printed without end");
  }

  std::unique_ptr<platform::TempDirectory>
      folder;  // of the checker, if it was built for this runner
  std::string build;

 private:
  struct CallResult {
    std::string output = {};
    std::string trouble = {};
    std::string printed = {};
    std::optional<sim::FunctionCall> shown = {};
  };

  CallResult call(const std::string& input) {
    if (const auto started = process_ ? Result<void>() : start(); !started)
      return {.trouble = "could not be started: " + started.error().detail};
    const auto answers = process_->ask(input + "\n", 1);
    CallResult out{.printed = printable(answers.beside)};
    if (answers.has_ended) {
      process_.reset();
      out.trouble = why_it_ended(answers);
      return out;
    }
    const std::string_view reply = answers.lines.front();
    if (reply.starts_with(kReturned)) {
      out.output = reply.substr(kReturned.size());
    } else {
      out.trouble = reply.size() > kFailed.size() ? printable(reply.substr(kFailed.size()))
                                                  : "did not return a result";
    }
    return out;
  }

  sim::FunctionCall describe(const std::string& input, const CallResult& result) const {
    sim::FunctionCall out{
        .arguments = row_.arguments(input), .trouble = result.trouble, .printed = result.printed};
    if (!result.trouble.empty()) return out;
    out.result = row_.result(input, result.output);
    const sim::FunctionInUse use = std::exchange(function_in_use, {});
    const std::string reference = reply_to(row_, input);
    function_in_use = use;
    // After earlier damage, even Orrery's function may panic. No result is expected then.
    if (!reference.starts_with(kReturned)) return out;
    out.expected = row_.result(input, reference.substr(kReturned.size()));
    std::erase_if(out.expected, [&](const sim::NamedValue& one) {
      return std::ranges::find(out.result, one) != out.result.end();
    });
    return out;
  }

  static void list(const sim::FunctionCall& call, std::vector<sim::FunctionCall>& calls) {
    const bool has_room =
        calls.size() < kMaxListedCalls ||
        (call.is_wrong() && std::ranges::none_of(calls, &sim::FunctionCall::is_wrong));
    if (has_room && std::ranges::find(calls, call) == calls.end()) calls.push_back(call);
  }

  const BridgeRow& row_;
  std::string checker_;
  std::optional<platform::Coprocess> process_;
  std::map<std::string, CallResult> results_;  // by input
};

Runner& runner_of(const sim::StudentFunction& function) {
  return *static_cast<Runner*>(function.runner.get());
}

// The first line outside comments that names the function, or else the first line.
unsigned definition_line(std::string_view source, std::string_view name) {
  unsigned number = 0;
  for (const std::string_view line : lines_in(source)) {
    ++number;
    if (line.substr(0, line.find("//")).find(name) != std::string_view::npos) return number;
  }
  return 1;
}

Result<const Task*> task_of_file(const std::string& path) {
  if (!kRedirectsCalls) {
    return fail(Errc::Unsupported,
                "this build cannot run a student's function in the debugger, which needs 64-bit "
                "Linux, libstdc++ and a linker with --wrap");
  }
  const std::string file = path.substr(platform::folder_of(path).size());
  const Task* task = file.ends_with(".cc") ? find_task(file.substr(0, file.size() - 3)) : nullptr;
  if (task != nullptr && find_bridge(task->name) != nullptr) return task;
  return fail(Errc::InvalidArgument, text("no lab has an exercise named {}", quoted(file)));
}

}  // namespace

std::string ask_sandbox(const std::string& input) {
  return runner_of(*function_in_use.function).ask(input, function_in_use);
}

}  // namespace bridge

Result<sim::SharedFunction> function_of_checker(const std::string& checker, const std::string& path,
                                                const std::string& source) {
  const auto task = bridge::task_of_file(path);
  if (!task) return fail(task.error());
  const bridge::BridgeRow& row = *bridge::find_bridge((*task)->name);
  const auto runner = std::make_shared<bridge::Runner>(row, checker);
  if (const auto started = runner->start(); !started) {
    return fail(started.error().code,
                text("{}: before any call, the program {}", path, started.error().detail));
  }
  const auto with_source = [](const sim::StudentFunction& old, const std::string& edited) {
    return build_function_in(bridge::runner_of(old).build, old.path, edited);
  };
  return std::make_shared<const sim::StudentFunction>(sim::StudentFunction{
      .file = (*task)->file(),
      .path = path,
      .source = source,
      .name = std::string((*task)->function),
      .line = bridge::definition_line(source, (*task)->function),
      .panel = std::string(row.panel),
      .in_use = []() -> sim::FunctionInUse& { return bridge::function_in_use; },
      .with_source = with_source,
      .runner = runner});
}

Result<sim::SharedFunction> build_function_in(const std::string& build, const std::string& path,
                                              const std::string& source) {
  const auto task = bridge::task_of_file(path);
  if (!task) return fail(task.error());
  auto folder = std::make_unique<platform::TempDirectory>();
  const auto checker = Executable::make(**task, path, source, folder->folder(), {.build = build});
  if (!checker) return fail(checker.error());
  auto function = function_of_checker(checker->path(), path, source);
  if (!function) return function;
  bridge::runner_of(**function).folder = std::move(folder);
  bridge::runner_of(**function).build = build;
  return function;
}

Result<sim::SharedFunction> build_function(const std::string& path, const std::string& source) {
  return build_function_in("", path, source);
}

int serve_calls(std::string_view task) {
  const bridge::BridgeRow* row = bridge::find_bridge(task);
  if (row == nullptr) return 1;
  // What the function prints goes to standard error. The sandbox allows fcntl, but not dup2.
  const int replies = ::fcntl(STDOUT_FILENO, F_DUPFD, 3);
  ::close(STDOUT_FILENO);
  ::fcntl(STDERR_FILENO, F_DUPFD, STDOUT_FILENO);
  std::setvbuf(stdout, nullptr, _IONBF, 0);
  platform::write_all(replies, text("{}\n", bridge::kReady));
  std::string input;
  for (int next = std::getchar(); next != EOF; next = std::getchar()) {
    if (next != '\n') {
      input += static_cast<char>(next);
      continue;
    }
    platform::write_all(replies, bridge::reply_to(*row, std::exchange(input, {})) + "\n");
  }
  return 0;
}

}  // namespace orrery::course::function_grader
