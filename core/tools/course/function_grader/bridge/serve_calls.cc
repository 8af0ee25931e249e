// Implements the sandbox's side of checker_process.h.
#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <fcntl.h>
#include <unistd.h>
#include <utility>

#include "base/probes/probe.h"
#include "course/function_grader/bridge/checker_process.h"
#include "course/function_grader/bridge/recording_wire.h"
#include "course/function_grader/checker.h"
#include "platform/system_calls.h"

namespace orrery::course::function_grader {

namespace bridge {
namespace {

// For the signal handler.
int reply_descriptor = -1;
const probes::Recording* open_recording = nullptr;

// The lines that led to a crash are the ones that the student needs most. Allocating is not safe here, but a process
// that fails at it only loses the recording.
[[noreturn]] void send_recording_and_exit() {
  const probes::Recording* recording = std::exchange(open_recording, nullptr);
  // The thread has no recorder while a probe reads a value. A crash there is not the function's.
  if (recording != nullptr && std::exchange(probes::thread_recorder, nullptr) != nullptr)
    platform::write_all(reply_descriptor, recording_line("", *recording) + "\n");
  ::_exit(1);
}

void send_recording_at_any_end() {
  struct sigaction action = {};
  action.sa_handler = [](int) { send_recording_and_exit(); };
  for (const int signal : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGABRT})
    ::sigaction(signal, &action, nullptr);
  static_cast<void>(std::atexit(send_recording_and_exit));
}

std::string recorded_reply_to(const BridgeRow& row, const RecordRequest& request) {
  [[maybe_unused]] static const bool is_prepared = (send_recording_at_any_end(), true);
  const std::string file = text("{}.cc", row.task);
  probes::Recording recording;
  std::string reply;
  {
    const probes::Recorder recorder(
        recording, {.has_values = request.has_values,
                    .tracks_variables = true,
                    .limit = kCallRecordingLimit,
                    .root_file = file,
                    .when_full = request.stops_when_full ? send_recording_and_exit : nullptr});
    open_recording = &recording;
    reply = reply_to(row, request.input.view());
    open_recording = nullptr;
  }
  return recording_line(reply, recording);
}

std::string reply_to_request(const BridgeRow& row, std::string_view request) {
  if (!request.starts_with(kRecord)) return reply_to(row, request);
  return recorded_reply_to(row, from_line<RecordRequest>(request.substr(kRecord.size())));
}

}  // namespace

std::string reply_to(const BridgeRow& row, std::string_view input) {
  std::string error;
  try {
    return std::string(kReturned) + row.run(input);
  } catch (const raft::Panic& panic) {
    error = "made the member panic: " + panic.text;
  } catch (const ContractViolation& violation) {
    error = text("broke the assertion \"{}\"", violation.invariant());
  } catch (const std::bad_alloc&) {
    error = "exceeded its memory limit";
  } catch (const std::exception& thrown) {
    error = text("threw an exception: {}", thrown.what());
  }
  std::ranges::replace(error, '\n', ' ');
  return std::string(kFailed) + error;
}

}  // namespace bridge

int serve_calls(std::string_view task) {
  const bridge::BridgeRow* row = bridge::find_bridge(task);
  if (row == nullptr) return 1;
  // What the function prints goes to standard error. The sandbox allows fcntl, but not dup2.
  bridge::reply_descriptor = ::fcntl(STDOUT_FILENO, F_DUPFD, 3);
  ::close(STDOUT_FILENO);
  ::fcntl(STDERR_FILENO, F_DUPFD, STDOUT_FILENO);
  std::setvbuf(stdout, nullptr, _IONBF, 0);
  platform::write_all(bridge::reply_descriptor, text("{}\n", bridge::kReady));
  std::string request;
  for (int next = std::getchar(); next != EOF; next = std::getchar()) {
    if (next != '\n') {
      request += static_cast<char>(next);
      continue;
    }
    platform::write_all(bridge::reply_descriptor,
                        bridge::reply_to_request(*row, std::exchange(request, {})) + "\n");
  }
  return 0;
}

}  // namespace orrery::course::function_grader
