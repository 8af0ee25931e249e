// LabTask holds a lab's current task: its text, and the world in which it began. The parts of an expression in braces
// refer to that world.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "script/console/syntax/command.h"
#include "sim/world.h"

namespace orrery::script {

class LabTask {
 public:
  void begin(const sim::World& world, std::string description) {
    start_ = world;
    description_ = std::move(description);
  }

  // Empty if there has been no task.
  const std::string& description() const { return description_; }

  // Replaces the parts in braces with their values at the task's start.
  Result<Expression> with_start_values(const Expression& expression) const;
  Result<Arguments> with_start_values(const Arguments& arguments) const;

 private:
  std::optional<sim::World> start_;
  std::string description_;
};

// How often `some MAXIMUM ...` repeats its command if it is on this line of a script.
std::uint64_t random_repeat_count(const sim::World& world, std::uint32_t line,
                                  std::uint64_t maximum);

}  // namespace orrery::script
