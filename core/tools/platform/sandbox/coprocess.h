// Coprocess runs a long-lived untrusted program in the sandbox and exchanges lines with it. The program may compute,
// start threads and read files, but may not write files, use the network or start processes. A violation ends it, and
// the last reply says why.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "platform/file_descriptor.h"
#include "platform/sandbox/child_process.h"
#include "platform/sandbox/sandbox.h"

namespace orrery::platform {

class Coprocess {
 public:
  struct Limits {
    std::uint64_t cpu_ms =
        2'000;  // per answer; five times as much for the first, which includes startup
    std::uint64_t idle_ms = 5'000;  // the longest wait without using the CPU
    std::uint64_t memory = std::uint64_t{4} << 30U;
    std::uint64_t line = std::uint64_t{1} << 20U;  // the longest answer
  };

  struct Answers {
    std::vector<std::string> lines;  // one per input line; fewer if the program ended
    std::string beside;              // standard error
    bool has_ended = false;
    ProcessEnd how = ProcessEnd::Exited;  // meaningful only if it has ended
    int status = 0;                       // if it has ended, the exit status or the signal
  };

  // argv[0] is looked up in PATH. If paths are given, the program can reach no other files and start no threads.
  static Result<Coprocess> start(const std::vector<std::string>& argv, const Limits& limits,
                                 const SandboxPaths& paths = {});

  // Sends `count` complete lines, and waits for one reply to each. requires: the program has not ended
  Answers ask(std::string_view lines, std::size_t count);

 private:
  Coprocess(Child process, const Limits& limits) : process_(std::move(process)), limits_(limits) {}

  bool take_lines(Answers& out, std::size_t count);
  Answers ended(Answers out, ProcessEnd how, int status = 0);

  Child process_;
  Descriptor to_;
  Descriptor its_input_;  // the read end, kept open because writing to a closed pipe raises SIGPIPE
  Descriptor from_;
  Descriptor beside_;
  Limits limits_;
  std::string unread_;  // output not yet consumed
  bool has_answered_ = false;
};

}  // namespace orrery::platform
