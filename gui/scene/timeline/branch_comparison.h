// Compares the current branch with another: the commands that made each, how their last worlds differ, and the first
// events that differ. Whatever both have in common is left out or counted.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "gui/scene/queries/step_index.h"
#include "sim/timeline.h"

namespace orrery::scene {

struct BranchDifference {
  std::string subject;  // "n1 revision"; empty for a command or an event
  std::string own;      // empty if only the other branch has something here
  std::string other;
  std::size_t position = 0;  // of an event on the current branch; else 0
};

struct BranchComparison {
  std::size_t fork = 0;          // the last position that both branches share
  std::size_t equal_events = 0;  // after the fork and before the first that differs
  std::vector<BranchDifference> commands;
  std::vector<BranchDifference> state;  // at the end of each branch
  std::vector<BranchDifference> events;
};

// Keeps the replayed steps between calls, because the current branch grows with every step.
class BranchComparer {
 public:
  // requires: `other` is a branch of the timeline, and not the current one
  const BranchComparison& compare(const sim::Timeline& timeline, const StepIndex& steps,
                                  sim::BranchId other);

 private:
  struct Event {
    std::size_t position = 0;
    std::string sentence;
    bool is_landmark = false;
  };

  struct Side {
    sim::World world;  // at `read`
    std::size_t read = 0;
    sim::World end = world;
    std::size_t length = 0;
    std::vector<Event> events = {};
  };

  static void catch_up(sim::Timeline& timeline, std::size_t fork, std::optional<Side>& side);
  void list_events(std::span<const Event> events, std::span<const Event> rival, bool is_own);
  void compare_events();

  std::uint64_t epoch_ = 0;
  sim::BranchId other_id_ = 0;
  std::optional<Side> own_;
  std::optional<Side> other_;
  BranchComparison result_;
};

}  // namespace orrery::scene
