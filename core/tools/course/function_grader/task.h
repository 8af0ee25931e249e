// Defines a programming task: a function of the core that a student writes, and its graded points. Each point is one
// rule of the function's contract. Unit cases call the function directly, scenarios run it inside a simulated
// cluster, and random schedules look for unanticipated failures.
//   invariant: the core's own function earns every point (tests/tools/course).
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/timeline.h"

namespace orrery::course::function_grader {

// A failure that a check found in a run, and the step after which it is visible.
struct Seen {
  std::string why;
  std::size_t step = 0;
};

// The clusters of a point's random schedules. They must call the function often.
struct RandomClusters {
  std::string_view release = {};      // empty = the fuzzer's choice
  std::string_view features = "all";  // as `orrery fuzz --only` takes them
  std::uint32_t members = 3;
};

// Unit cases that came with a later edition of the lab. They cost no points in earlier ones.
struct AddedCases {
  std::uint32_t edition = 0;
  std::string (*cases)() = nullptr;
};

struct GradedPoint {
  std::string_view rule;       // identifies the point in JSON output, so it must not be reworded
  std::string_view says = {};  // the rule as a sentence for display
  // Describes the first failing unit case, or returns an empty string.
  std::string (*cases)() = nullptr;
  // A script that depends on the rule, or empty. It shows the consequence of a failing case. Without cases, it
  // decides the point itself. A failure is shown from the last `mark begin` before it.
  std::string_view story = {};
  // An optional check of the run, beyond the invariants.
  std::optional<Seen> (*look)(const sim::Timeline& run) = nullptr;
  // Steps of random schedules to run, or 0 for none.
  std::uint64_t steps = 0;
  RandomClusters clusters = {};
  // Raises the time limit. A failing scenario is replayed several times, and that time is not the function's.
  bool has_long_story = false;
  // Describes why the function cannot earn this point even if it passes, or returns an empty string.
  std::string (*precondition)() = nullptr;
  AddedCases added = {};
};

// The last point of every function.
constexpr GradedPoint random_schedules(RandomClusters clusters = {}) {
  return {.rule = "No random schedule breaks a claim",
          .says = "No random schedule violates an invariant",
          .steps = 8'000,
          .clusters = clusters};
}

// A function that takes no understanding to write, and the checks that it passes nevertheless. A submission that passes
// no other check earns at most trivial_points(). `orrery lab check` grades each of them.
struct TrivialFunction {
  std::string_view
      statement;            // what it does first, such as "return true;"; empty = the starter code
  std::string_view passes;  // '+' or '-' for each point, in order
};

struct Task {
  std::string_view name;       // the file name without its extension: "vote"
  std::string_view function;   // as a student knows it: "on_vote_request"
  std::string_view core_file;  // Orrery's own version, below core/
  std::span<const GradedPoint> points;
  std::vector<TrivialFunction> trivial;
  // The edition of its lab that added it. Attempts at earlier editions keep their totals without it.
  std::uint32_t first_edition = 1;
  // The edition that added the limit for trivial functions.
  std::uint32_t strict_edition = 1;

  std::string file() const { return std::string(name) + ".cc"; }
  std::size_t trivial_points() const { return points.size() / 4; }
};

std::span<const Task> all_tasks();
// Null = there is none of this name.
const Task* find_task(std::string_view name);

// -- the points of each task, defined in the *_checks.cc files
std::span<const GradedPoint> vote_points();
std::span<const GradedPoint> repair_points();
std::span<const GradedPoint> commit_points();
std::span<const GradedPoint> survivors_points();
std::span<const GradedPoint> catch_up_points();
std::span<const GradedPoint> search_points();
std::span<const GradedPoint> allows_points();
std::span<const GradedPoint> countdown_points();
std::span<const GradedPoint> restore_index_points();
std::span<const GradedPoint> save_index_points();

}  // namespace orrery::course::function_grader
