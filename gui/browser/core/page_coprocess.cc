// Implements Coprocess for the browser, where a process is a copy of a Python or JavaScript program in the core's own
// worker (worker/programs.js). The process pool and the grader are therefore the same code as on other systems.
#include "base/json.h"
#include "own_raft/node_runner/go_bridge/go_raft_build.h"
#include "platform/sandbox/coprocess.h"
#include "platform/sandbox/interpreter_shims.h"

namespace orrery::platform {

// A function that has text to return returns its size, and `take` then copies it.
extern "C" {
// `command` is JSON. Returns the process's number, or minus the size of an error message.
__attribute__((import_module("programs"), import_name("start"))) int programs_start(
    const char* command, std::size_t size);
// Its text is the reply. Returns -1 if the process has ended instead.
__attribute__((import_module("programs"), import_name("ask"))) int programs_ask(int process,
                                                                                const char* line,
                                                                                std::size_t size,
                                                                                int millis);
// Its text is what the process has written to standard error since the last call.
__attribute__((import_module("programs"), import_name("errors"))) int programs_errors(int process);
// Returns the exit status, or one of the two codes below.
__attribute__((import_module("programs"), import_name("status"))) int programs_status(int process);
__attribute__((import_module("programs"), import_name("end"))) void programs_end(int process);
__attribute__((import_module("programs"), import_name("take"))) void programs_take(char* to);
}

namespace {

constexpr int kOutOfTime = -1;
constexpr int kNoReply = -2;

std::string taken_text(int size) {
  std::string out(static_cast<std::size_t>(size), '\0');
  if (size > 0) programs_take(out.data());
  return out;
}

ProcessEnd end_of(int status) {
  switch (status) {
    case kOutOfTime: return ProcessEnd::OutOfTime;
    case kNoReply: return ProcessEnd::Waited;
    default: return ProcessEnd::Exited;
  }
}

}  // namespace

std::string behind_shim(const std::string& word, const std::string& /*directory*/) {
  return word;
}

Result<Child> Child::start(const std::vector<std::string>& argv,
                           const std::function<bool()>& /*prepare*/) {
  const std::string command = json_text(Json(argv));
  const int process = programs_start(command.data(), command.size());
  if (process < 0) return fail(Errc::InvalidArgument, taken_text(-process));
  return Child(process);
}

void Child::end() {
  if (process_ >= 0) programs_end(std::exchange(process_, -1));
}

Result<Coprocess> Coprocess::start(const std::vector<std::string>& argv, const Limits& limits,
                                   const SandboxPaths& /*paths*/) {
  auto process = Child::start(argv, {});
  if (!process) return fail(process.error());
  return Coprocess(std::move(*process), limits);
}

Coprocess::Answers Coprocess::ask(std::string_view lines, std::size_t count) {
  const int process = process_.id();
  Answers out;
  while (out.lines.size() < count && !out.has_ended) {
    const std::string_view line = lines.substr(0, lines.find('\n') + 1);
    lines.remove_prefix(line.size());
    const std::uint64_t millis = limits_.cpu_ms * (std::exchange(has_answered_, true) ? 1 : 5);
    const int size = programs_ask(process, line.data(), line.size(), static_cast<int>(millis));
    out.has_ended = size < 0 || std::cmp_greater(size, limits_.line);
    if (out.has_ended) {
      out.status = size < 0 ? programs_status(process) : 0;
      out.how = size < 0 ? end_of(out.status) : ProcessEnd::Talked;
    } else {
      out.lines.push_back(taken_text(size));
    }
  }
  out.beside = taken_text(programs_errors(process));
  return out;
}

}  // namespace orrery::platform

orrery::Result<std::vector<std::string>> orrery::node_runner::build_go_raft(
    const external_node::GoRaft& /*raft*/, const ProgressCallback& /*progress_callback*/) {
  return fail(Errc::Unsupported, "the web app cannot build Go; use --go-raft with Orrery on Linux");
}

void orrery::node_runner::keep_go_raft_reads(const std::vector<std::string>& /*command*/,
                                             const std::string& /*reply*/) {}
