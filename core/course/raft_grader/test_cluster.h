// TestCluster steps a cluster of student programs one action at a time under a safety monitor. A copy continues
// independently from the same state, including the monitor's history.
//   invariant: after each action, the programs have replied to all pending events.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "course/raft_grader/safety_monitor.h"
#include "sim/external_node_interface.h"
#include "sim/timeline.h"

namespace orrery::lab::raft_grader {

inline constexpr std::int64_t kMillisecond = 1'000'000;  // units: ns

class TestCluster {
 public:
  // `programs` may be empty if the cluster only repeats actions that include the replies.
  TestCluster(const sim::WorldConfig& config, sim::Programs programs);

  // Returns false if the action is not enabled or a violation was found.
  bool perform(const sim::Action& action);
  // Runs the default schedule for this much simulated time, or until a violation.
  void run(Nanos time);
  // Repeats an action of a run that already contains the replies, without calling the programs.
  bool repeat(const sim::Action& action);
  // Submits a client command such as "c1 put k1 7". A command that is impossible now is skipped.
  bool ask(std::string_view line);

  const sim::World& world() const { return world_; }
  const std::vector<sim::Action>& actions() const { return actions_; }
  std::size_t answers() const { return answers_; }
  bool has_led() const { return witness_.has_seen_leader(); }
  const std::optional<SafetyEvent>& found() const { return found_; }
  void find(SafetyEvent finding) { found_ = std::move(finding); }

  // The whole run, for saving and replay.
  sim::Timeline timeline() const;

 private:
  void hear();

  sim::World world_;
  sim::Programs programs_;
  SafetyMonitor witness_;
  std::vector<sim::Action> actions_;
  std::size_t answers_ = 0;
  std::optional<SafetyEvent> found_;
};

}  // namespace orrery::lab::raft_grader
