// CheckerProcess is a checker program that answers calls in the sandbox. A request and its reply are one line each.
//   in: checker_process.cc, serve_calls.cc
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/field_reflection.h"
#include "course/function_grader/bridge/bridge.h"
#include "platform/sandbox/coprocess.h"

namespace orrery::course::function_grader::bridge {

// The checker's replies begin with one of these.
inline constexpr std::string_view kReady = "ready for calls";
inline constexpr std::string_view kReturned = "returned ";
inline constexpr std::string_view kFailed = "failed ";

// A request is a bridge's Input, or this word and a RecordRequest. The reply to that is a line of recording_wire.h.
inline constexpr std::string_view kRecord = "record ";

struct RecordRequest {
  Blob input = {};
  bool has_values = false;
  bool stops_when_full = false;  // for a call that would not return

  ORRERY_FIELDS(input, has_values, stops_when_full);
};

// Runs the function that is linked into this process.
std::string reply_to(const BridgeRow& row, std::string_view input);

class CheckerProcess {
 public:
  static constexpr platform::Coprocess::Limits kLimits{
      .cpu_ms = 1'000, .idle_ms = 2'000, .memory = std::uint64_t{1} << 30U};

  CheckerProcess(std::string checker, std::string_view task,
                 const platform::Coprocess::Limits& limits = kLimits)
      : checker_(std::move(checker)), task_(task), limits_(limits) {}

  // Does nothing if it is running. Errors: the end of a sentence that begins with "the program".
  Result<void> start();
  void stop() { process_.reset(); }
  // requires: it is running. It is not afterwards, if the answer says so.
  platform::Coprocess::Answers ask(const std::string& request);

 private:
  std::string checker_;
  std::string task_;
  platform::Coprocess::Limits limits_;
  std::optional<platform::Coprocess> process_;
};

// "crashed (signal 11); look for ..."
std::string why_it_ended(const platform::Coprocess::Answers& answers);

}  // namespace orrery::course::function_grader::bridge
