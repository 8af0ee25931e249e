// Enforces a task's limits on the number of operations that a student may use. Only the current branch counts, so
// going back and trying something else is free. Stepping, reading, watching and inspecting are not operations.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"
#include "script/console/interpreter.h"
#include "script/console/syntax/command.h"

namespace orrery::course {

// The release that recorded an attempt decides its rule, so that old records keep their points.
enum class TaskRule : std::uint8_t {
  TypedLines,  // up to 0.4.3: only a line's own command counts, and a search may do the task
  AllEffects   // so do the faults of `when`, their ends, and flags such as --crash
};

struct Limit {
  std::string what;  // "operations", or a command such as "crash"
  std::uint64_t maximum = 0;
};

// The lines from this position to the cursor, in order.
std::vector<sim::CommandMark> lines_since(const script::Interpreter& run, std::size_t from,
                                          TaskRule rule);

// Counts those lines. Returns a sentence if they exceed the limit, else an empty
// string.
std::string over_limit(const Limit& limit, const script::Interpreter& run, std::size_t from,
                       TaskRule rule);

// The limit as a condition, such as "At most 3 operations".
std::string to_text(const Limit& limit);

// Errors: InvalidState, if the command is, contains or has one of these commands and flags.
Result<void> check_allowed(const script::CommandBody& body,
                           const std::vector<std::string>& forbidden);
// The same for what the command causes without naming it: the end of a timed fault, or the crashes of `find`.
Result<void> check_effects_allowed(const script::CommandBody& body,
                                   const std::vector<std::string>& forbidden);

}  // namespace orrery::course
