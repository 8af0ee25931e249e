// Verdict is the checker's result for one point, serialized from the sandboxed checker process to the grader.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "base/result.h"

namespace orrery::course::function_grader {

struct Verdict {
  std::string why = {};  // empty = the point is won
  std::string run = {};  // a saved run that ends with the step that shows it; empty = there is none
  std::size_t presses = 0;  // presses of Step needed to reach that step
  std::string harm = {};  // what goes wrong in the run, if anything; `why` may be about a unit case

  bool is_won() const { return why.empty(); }

  friend bool operator==(const Verdict&, const Verdict&) = default;
};

std::string to_text(const Verdict& verdict);
// Errors: the text is not a verdict, because the function terminated the process.
Result<Verdict> read_verdict(std::string_view output);

}  // namespace orrery::course::function_grader
