// TestCluster steps a cluster of student programs one action at a time under a safety monitor. A copy continues
// independently from the same state, including the monitor's history.
// It is no CheckedWorld, because it answers for the programs between steps, and grades them by the monitor's rules.
//   invariant: after each action, the programs have replied to all pending events.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "course/raft_grader/safety_monitor.h"
#include "sim/external_node_interface.h"
#include "sim/timeline.h"

namespace orrery::course::raft_grader {

using Duration = std::int64_t;  // units: ns of simulated time
inline constexpr Duration kMillisecond = 1'000'000;

class TestCluster {
 public:
  TestCluster(const sim::WorldConfig& config, sim::ExternalNodeInterface programs);

  // Returns false if the action is not enabled or a violation was found.
  bool perform(const sim::Action& action);
  // Submits a client command such as "c1 put k1 7".
  bool ask(std::string_view line);

  const sim::World& world() const { return world_; }
  const std::vector<sim::Action>& actions() const { return actions_; }
  std::size_t answers() const { return answers_; }
  Duration now() const { return world_.now().value(); }
  const SafetyMonitor& monitor() const { return monitor_; }
  const std::optional<SafetyEvent>& found() const { return found_; }
  void find(SafetyEvent finding) { found_ = std::move(finding); }

  // The whole run, for saving and replay.
  sim::Timeline timeline() const;

 private:
  // Performs one action without calling the programs.
  bool take(const sim::Action& action);
  void process_program_replies();
  bool is_ambiguous_refusal(const sim::MessageId& message) const;

  sim::World world_;
  sim::ExternalNodeInterface programs_;
  SafetyMonitor monitor_;
  std::set<std::pair<std::uint32_t, std::uint64_t>> duplicated_calls_;  // client and call
  std::vector<sim::Action> actions_;
  std::size_t answers_ = 0;
  std::optional<SafetyEvent> found_;
};

}  // namespace orrery::course::raft_grader
