#include "course/function_grader/bridge/runner.h"

#include <algorithm>
#include <future>
#include <map>
#include <utility>

#include "base/json_string.h"
#include "course/function_grader/bridge/bridge.h"
#include "course/function_grader/bridge/checker_process.h"
#include "course/function_grader/bridge/line_recorder.h"
#include "course/function_grader/earlier_form.h"
#include "course/function_grader/exercise_source.h"
#include "course/function_grader/submission.h"
#include "debugger/code_outline/outline.h"
#include "platform/files.h"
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

constexpr std::size_t kMaxListedCalls = 100;  // of one step
constexpr std::size_t kMaxShownBytes = 1'000;

// The one that the innermost StandInScope has paused.
thread_local constinit probes::Recorder* callers_recorder = nullptr;

// What comes from the sandbox may contain terminal escape sequences.
std::string printable(std::string_view bytes) {
  std::string out = valid_utf8(bytes.substr(0, kMaxShownBytes));
  std::ranges::replace_if(
      out, [](char c) { return c == '\x7f' || (c >= 0 && c < ' ' && c != '\n'); }, ' ');
  return out;
}

class Runner {
 public:
  Runner(const BridgeRow& row, std::string checker)
      : row_(row), process_(std::move(checker), row.task) {}

  std::string ask(const std::string& input, const sim::FunctionInUse& use) {
    auto found = results_.find(input);
    if (found == results_.end()) found = results_.emplace(input, call(input)).first;
    CallResult& result = found->second;
    std::size_t listed = SIZE_MAX;
    if (use.calls != nullptr) {
      if (!result.shown) result.shown = describe(input, result);
      listed = list(*result.shown, *use.calls);
    }
    if (probes::Recorder* recorder = callers_recorder; recorder != nullptr && lines) {
      const std::string reply = result.error.empty() ? std::string(kReturned) + result.output : "";
      recorder->splice(lines->record(input, reply, recorder->wants_values()), listed);
    }
    if (result.error.empty() || !use.is_in_step) return result.output;
    throw sim::FunctionFailure("your function " + result.error, std::source_location::current());
  }

  Result<void> start() { return process_.start(); }

  std::unique_ptr<platform::TempDirectory>
      folder;  // of the checker, if it was built for this runner
  std::string build;
  std::unique_ptr<LineRecorder> lines;

 private:
  struct CallResult {
    std::string output = {};
    std::string error = {};
    std::string printed = {};
    std::optional<sim::FunctionCall> shown = {};
  };

  CallResult call(const std::string& input) {
    if (const auto started = start(); !started)
      return {.error = "could not be started: " + started.error().detail};
    const auto answers = process_.ask(input);
    CallResult out{.printed = printable(answers.beside)};
    if (answers.has_ended) {
      out.error = why_it_ended(answers);
      return out;
    }
    const std::string_view reply = answers.lines.front();
    if (reply.starts_with(kReturned)) {
      out.output = reply.substr(kReturned.size());
    } else {
      out.error = reply.size() > kFailed.size() ? printable(reply.substr(kFailed.size()))
                                                : "did not return a result";
    }
    return out;
  }

  sim::FunctionCall describe(const std::string& input, const CallResult& result) const {
    sim::FunctionCall out{
        .arguments = row_.arguments(input), .trouble = result.error, .printed = result.printed};
    if (!result.error.empty()) return out;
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

  // Returns the call's index, or SIZE_MAX if there is no room for it.
  static std::size_t list(const sim::FunctionCall& call, std::vector<sim::FunctionCall>& calls) {
    const bool has_capacity =
        calls.size() < kMaxListedCalls ||
        (call.is_wrong() && std::ranges::none_of(calls, &sim::FunctionCall::is_wrong));
    const auto index = static_cast<std::size_t>(std::ranges::find(calls, call) - calls.begin());
    if (index < calls.size()) return index;
    if (!has_capacity) return SIZE_MAX;
    calls.push_back(call);
    return index;
  }

  const BridgeRow& row_;
  CheckerProcess process_;
  std::map<std::string, CallResult> results_;  // by input
};

Runner& runner_of(const sim::StudentFunction& function) {
  return *static_cast<Runner*>(function.runner.get());
}

// If a macro hides the definition, this is the first line outside comments that names the function, or else line 1.
unsigned definition_line(std::string_view source, std::string_view name) {
  for (const code_outline::FunctionOutline& one : code_outline::outline_of("", source).functions) {
    if (one.name == name || one.name.ends_with(text("::{}", name))) return one.first_line;
  }
  unsigned number = 0;
  for (const std::string_view line : lines_in(source)) {
    ++number;
    if (line.substr(0, line.find("//")).contains(name)) return number;
  }
  return 1;
}

Result<const Task*> task_of_file(const std::string& path, const std::string& source) {
  if (!kRedirectsCalls) {
    return fail(Errc::Unsupported,
                "this build cannot run a student's function in the debugger, which needs 64-bit "
                "Linux, libstdc++ and a linker with --wrap");
  }
  const std::string file = path.substr(platform::folder_of(path).size());
  const Task* task = task_of_source(file, source);
  if (task != nullptr && find_bridge(task->name) != nullptr) return task;
  return fail(Errc::InvalidArgument, text("no lab has an exercise named {}", quoted(file)));
}

}  // namespace

const BridgeRow* find_bridge(std::string_view task) {
  for (const auto rows : {raft_bridges(), store_bridges(), service_bridges()}) {
    const auto found = std::ranges::find(rows, task, &BridgeRow::task);
    if (found != rows.end()) return &*found;
  }
  return nullptr;
}

StandInScope::StandInScope() : outer_(std::exchange(callers_recorder, pause_.recorder())) {}

StandInScope::~StandInScope() {
  callers_recorder = outer_;
}

std::string ask_sandbox(const std::string& input) {
  return runner_of(*function_in_use.function).ask(input, function_in_use);
}

}  // namespace bridge

Result<sim::SharedFunction> function_of_checker(const std::string& checker, const std::string& path,
                                                const std::string& source) {
  const auto task = bridge::task_of_file(path, source);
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
  const auto task = bridge::task_of_file(path, source);
  if (!task) return fail(task.error());
  // Compiling both programs at once keeps the wait after an edit as short as for one.
  auto lines = std::async(std::launch::async, [&] {
    return std::make_unique<bridge::LineRecorder>(**task, source, build);
  });
  auto folder = std::make_unique<platform::TempDirectory>();
  const auto checker = Executable::make(**task, path, source, folder->folder(), {.build = build});
  if (!checker) return fail(checker.error());
  auto function = function_of_checker(checker->path(), path, source);
  if (!function) return function;
  bridge::runner_of(**function).folder = std::move(folder);
  bridge::runner_of(**function).build = build;
  bridge::runner_of(**function).lines = lines.get();
  return function;
}

Result<sim::SharedFunction> build_function(const std::string& path, const std::string& source) {
  return build_function_in("", path, in_todays_form(source));
}

}  // namespace orrery::course::function_grader
