// ExternalNodeFuzzer fuzzes a user's own Raft (--program). The simulator cannot look ahead into another process, so it
// chooses single actions instead of scenario lines: timers collide, power fails right after a write or send, and
// messages are delayed, duplicated, reordered or lost.
//   note: this fuzzer assumes a complete Raft with a key-value store, and its faults may be tuned at any time. The
//            labs' grader has its own schedules (course/raft_grader/fuzz_runs.h), which decide students' points.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/progress_callback.h"
#include "tools/fuzz/recorded_scenario.h"

namespace orrery::fuzz {

class ExternalNodeFuzzer {
 public:
  ExternalNodeFuzzer(const sim::WorldConfig& config, std::uint64_t seed,
                     const InvariantFilter& invariants);

  // Runs until the world has this many steps, an invariant is violated or the caller cancels.
  void play(std::uint64_t steps, const ProgressCallback& progress_callback = {});
  // Checks the clients' history, and returns the run if it has violated an invariant.
  std::optional<FuzzFind> finish() { return recorder_.finish(); }

  const sim::World& world() const { return recorder_.run().world(); }

 private:
  std::uint64_t pick(std::uint64_t bound);
  std::uint32_t some_member();
  void perform(const sim::Action& action) { recorder_.perform(action); }
  void ask(const std::string& line);
  void step();
  void crash(std::uint32_t member);
  void cut_or_heal();
  void send_request();
  std::optional<sim::Action> choose_restart_or_crash();
  sim::Action choose_event(const sim::Action& next);
  std::optional<sim::Action> choose_message_fault(const sim::Action& event);
  void remember_acting_member(const sim::Action& event);

  std::uint64_t seed_;
  ScenarioRecorder recorder_;
  std::uint64_t draws_ = 0;
  std::uint64_t values_ = 0;
  std::uint32_t met_ = 0;  // the non-leader whose timer has just fired; 0 = none
  std::uint32_t hot_ = 0;  // the member that acted in the last step; 0 = none
};

}  // namespace orrery::fuzz
