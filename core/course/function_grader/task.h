// Task: a function of the core that a student writes, and the points that there are for it.
//   used by: checker.cc (asks the function), submission.h (compiles it, counts the points)    uses: sim
//   ideas:   a point is one rule of the function's contract. Small cases call the function itself; a story is played
//            by a real cluster that has the student's function in the core's place; random schedules look for what
//            nobody thought of.
//   invariant: the core's own function gets every point (tests/course).
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "sim/timeline.h"

namespace orrery::lab::code {

// What is wrong, and the step after which it can be seen.
struct Seen {
  std::string why;
  std::size_t step = 0;
};

struct GradedPoint {
  std::string_view rule;  // what holds
  // The first case in which it does not, in a sentence; empty = none.
  std::string (*cases)() = nullptr;
  // A run that needs the rule, in the command language. It shows what comes of a wrong case; without cases it decides
  // itself. Empty = there is none.
  std::string_view story = {};
  // Sees more in that run than the claims say. May be missing.
  std::optional<Seen> (*look)(const sim::Timeline& run) = nullptr;
  // Of random schedules; 0 = none.
  std::uint64_t steps = 0;
};

// The last point of every function.
inline constexpr GradedPoint kRandomSchedules{.rule = "No random schedule breaks a claim",
                                              .steps = 8'000};

struct Task {
  std::string_view name;      // of the file without its ending: "vote"
  std::string_view function;  // as a student knows it: "on_vote_request"
  std::span<const GradedPoint> points;

  std::string file() const { return std::string(name) + ".cc"; }
};

std::span<const Task> all_tasks();
// Null = there is none of this name.
const Task* find_task(std::string_view name);

// -- one file each
std::span<const GradedPoint> vote_points();
std::span<const GradedPoint> repair_points();
std::span<const GradedPoint> commit_points();
std::span<const GradedPoint> survivors_points();
std::span<const GradedPoint> catch_up_points();
std::span<const GradedPoint> search_points();

}  // namespace orrery::lab::code
