// Goal is the outcome that a search looks for: a symptom from a short list, an error message, or a condition.
// A line of the server log, or one of etcd's assertions, is read as the condition that asks for it.
//   also in: goal_reading.cc
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "search/outcomes/baseline.h"

namespace orrery::outcomes {

struct Goal {
  enum class Kind : std::uint8_t {
    FailedWrite,
    StaleRead,
    MissedEvent,
    CanceledWatch,
    LostLease,
    TwoHolders,
    BrokenGuarantee,
    FailedCheck,  // whatever makes `play` fail: an `expect`, an `always` or a broken guarantee
    Error,
    Condition,
  };
  Kind kind = Kind::BrokenGuarantee;
  std::string text = {};  // as the user gave it
  script::Expression condition = {};
  std::string line = {};  // the text of the only line whose error counts; empty = any
  // -- of an error
  std::string message = {};
  std::optional<trace::WriteEffect> effect = {};  // of the failed write, if the user has named one
};

struct GoalRow {
  Goal::Kind kind;
  std::string_view name;
  std::string_view title;
  std::string_view needs;  // what a scenario must have; empty = nothing
};

inline constexpr std::string_view kFailedCheck = "failed-check";

std::span<const GoalRow> symptom_rows();
// Whether the scenario has the requests that this symptom needs.
bool fits(const GoalRow& symptom, const Baseline& baseline);

// Errors: it is misspelled, or a message that nothing in the simulator prints.
Result<Goal> parse_goal(const std::string& text);
// Errors: the scenario cannot show the goal, whatever the fault.
Result<void> check_goal(const Goal& goal, const Baseline& baseline);

// The index of the first line that is a failed `expect` or a violated `always`.
std::optional<std::size_t> first_failed_check(const FaultTrial& trial);

// Whether this result of a line is the goal. Never true for a condition or a broken guarantee.
bool shows_goal(const Goal& goal, const scenario::UserLine& line, const result::ClientResult& got);
// What in the trial meets the goal, as a clause: "`get a` gets a = 1; stale". Empty if nothing does.
std::string evidence_of(const Goal& goal, const FaultTrial& trial,
                        const scenario::UserLines& lines);

}  // namespace orrery::outcomes
