// Keeps the pinned expressions and evaluates them before and after a step.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "script/console/debugger/breakpoints.h"

namespace orrery::script {

class Interpreter;

class PinSet {
 public:
  const std::vector<Pin>& all() const { return all_; }

  // Pins the expression unless it is pinned already. Returns a note that says which it was.
  std::string add(Expression expression);
  // Without a number, all are removed.
  Result<void> remove(std::optional<std::uint64_t> number);
  void replace_all(std::vector<Pin> pins);

 private:
  std::vector<Pin> all_;
  std::uint64_t last_number_ = 0;  // numbers are never reused
};

// Each pinned expression in `before` and at the cursor.
std::vector<PinnedValue> pinned_values(const Interpreter& on, const sim::World& before);

}  // namespace orrery::script
