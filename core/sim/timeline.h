// Timeline records a world's history on every branch and provides time travel through a movable cursor. It stores the
// configuration, the actions and periodic checkpoints, and seeks by replaying from the nearest earlier checkpoint. An
// action at the tip is appended, an action in the past starts a branch, and nothing is discarded.
//   invariant: world() equals a new world on which the actions up to the cursor were performed.
//   invariant: a branch shares the actions before its fork with its parent; the root is branch 0, "main".
//   units:   positions are counts of performed actions: 0 = the beginning.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/containers/ordered_map.h"
#include "base/containers/sequence.h"
#include "base/result.h"
#include "sim/action.h"
#include "sim/action_log.h"
#include "sim/world.h"

namespace orrery::sim {

using BranchId = std::size_t;

// A command that the user typed or clicked. It produced the actions from `at` up to the next mark.
struct CommandMark {
  std::size_t at = 0;
  std::string line;

  friend bool operator==(const CommandMark&, const CommandMark&) = default;
};

struct Branch {
  std::string name;
  BranchId parent = 0;   // itself for the root
  std::size_t fork = 0;  // the position on the parent at which it begins
  ActionLog actions;     // actions[i] leads from position fork + i to fork + i + 1
  Sequence<CommandMark> commands;

  std::size_t length() const { return fork + actions.size(); }
};

class Timeline {
 public:
  Timeline() : Timeline(WorldConfig{}) {}
  explicit Timeline(const WorldConfig& config);
  // A timeline whose position 0 is a world that has already run. It cannot be saved or checked for violations,
  // because both replay from config().
  static Timeline continuing(const World& world);

  const WorldConfig& config() const { return config_; }
  // The world at the cursor.
  const World& world() const { return world_; }
  std::size_t position() const { return position_; }
  BranchId branch() const { return branch_; }
  const std::vector<Branch>& branches() const { return branches_; }
  bool at_tip() const { return position_ == branches_[branch_].length(); }
  // The action that led to this position of the current branch. requires: 1 <= position <= length
  Action action_before(std::size_t position) const;

  // Performs the action and moves the cursor past it. If the cursor is in the past, this starts a branch, which is
  // named after its fork. After a ContractViolation, the previous world is restored and the error describes the
  // violation.
  Result<void> perform(const Action& action, std::vector<std::string>* notes = nullptr);
  // Attributes the following actions to this command line. It does nothing unless the cursor is at the tip.
  void begin_command(std::string line);
  // Attributes the last action, and those that follow it, to this command line.
  void mark_last(std::string line);
  // Starts an empty branch at the cursor and switches to it. Errors: the name is taken.
  Result<void> start_branch(std::string name);
  // Adds a branch of another timeline as a child of `parent`, without performing its steps again. The cursor stays.
  // requires: both have the same configuration, the name is free, and `parent` has the steps before the branch's fork
  void take_branch(const Timeline& other, BranchId taken, BranchId parent);
  // Moves to the tip of another branch. Errors: no such branch.
  Result<void> switch_to(std::string_view name);

  // Moves to a position of the current branch. Errors: OutOfRange, with the branch's length.
  Result<void> jump(std::size_t position);
  // The world at any position of the current branch, without moving the cursor. requires: position <= length
  World world_at(std::size_t position);

  std::size_t checkpoint_count() const;
  // For a run that seldom steps back. The dense checkpoints that make stepping back instant cost a quarter of the time.
  void keep_few_checkpoints() { keeps_few_ = true; }

 private:
  using Checkpoints = OrderedMap<std::size_t, World>;

  Timeline(WorldConfig config, World start);

  bool has_branch(std::string_view name) const;
  Action action_at(BranchId branch, std::size_t index) const;
  void place_checkpoint();
  // Drops the branch's checkpoints that are needed neither near the cursor nor near `focus`.
  void thin(BranchId branch, std::size_t focus);

  WorldConfig config_;
  std::vector<Branch> branches_;
  std::vector<Checkpoints> checkpoints_;  // for each branch, those in its own steps, by position
  BranchId branch_ = 0;
  std::size_t position_ = 0;
  World world_;
  bool keeps_few_ = false;
};

}  // namespace orrery::sim
