// TestCluster steps a cluster of student programs one action at a time under a safety monitor. A copy continues
// independently from the same state, including the monitor's history.
//   invariant: after each action, the programs have replied to all pending events.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "course/raft_grader/safety_monitor.h"
#include "sim/external_nodes.h"
#include "sim/timeline.h"

namespace orrery::lab::raft_grader {

inline constexpr std::int64_t kMillisecond = 1'000'000;  // units: ns

class TestCluster {
 public:
  // `programs`: none = what is repeated has its answers.
  TestCluster(const sim::WorldConfig& config, sim::Programs programs);

  // False = that may not happen now, or something was found.
  bool perform(const sim::Action& action);
  // So much virtual time by the default schedule, as long as nothing is found.
  void run(Nanos time);
  // Repeats an action of a run that already contains the replies, without calling the programs.
  bool repeat(const sim::Action& action);
  // A client's command: "c1 put k1 7". What can't be asked now is left out.
  bool ask(std::string_view line);

  const sim::World& world() const { return world_; }
  const std::vector<sim::Action>& actions() const { return actions_; }
  std::size_t answers() const { return answers_; }
  bool has_led() const { return witness_.has_seen_leader(); }
  const std::optional<Sighting>& found() const { return found_; }
  void find(Sighting finding) { found_ = std::move(finding); }

  // All of it, to be saved and opened.
  sim::Timeline timeline() const;

 private:
  void hear();

  sim::World world_;
  sim::Programs programs_;
  SafetyMonitor witness_;
  std::vector<sim::Action> actions_;
  std::size_t answers_ = 0;
  std::optional<Sighting> found_;
};

}  // namespace orrery::lab::raft_grader
