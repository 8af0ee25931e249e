// Describes the student's task at the cursor. Lesson decides it, and every front end shows it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "course/lab_progress.h"

namespace orrery::course {

// A step of a run.
struct RunPlace {
  std::string branch;
  std::size_t position = 0;

  friend bool operator==(const RunPlace&, const RunPlace&) = default;
};

inline RunPlace cursor_of(const sim::Timeline& run) {
  return {.branch = run.branches()[run.branch()].name, .position = run.position()};
}

struct TaskState {
  // Free: the task has nothing to check. Undone: its goal held at an earlier step but does not hold here.
  enum class State : std::uint8_t { Free, Open, Done, Undone };

  State state = State::Open;
  RunPlace done_at = {};  // where the goal last held; the branch is empty if it never did
  bool is_left = false;   // the student has asked to skip it
  // The part's closing text if Done, else how to close the task, if known.
  std::string closing = {};
  std::size_t worth = 0;      // the points that skipping it costs
  bool is_kept = false;       // its points have been earned, in this attempt or an earlier one
  bool is_forfeited = false;  // this attempt has seen the solution
  std::vector<GoalCondition> conditions = {};
  std::vector<std::string> over_limits = {};  // a sentence for each
  std::string faulty_line = {};  // FILE:LINE, while the goal holds; empty if the part names none
  // What `closing` advises, as a button's label and as a command. The label is empty if there is no advice, and the
  // command if the advice is to go to `done_at`.
  std::string advice_label = {};
  std::string advice_command = {};
  std::optional<RunPlace> dead_end = {};  // set by a hint, until the cursor leaves this place

  bool is_settled() const { return is_left || state == State::Free || state == State::Done; }
  bool may_be_left() const { return is_settled() || is_kept; }
  bool is_complete() const { return state == State::Done && over_limits.empty(); }

  friend bool operator==(const TaskState&, const TaskState&) = default;
};

}  // namespace orrery::course
