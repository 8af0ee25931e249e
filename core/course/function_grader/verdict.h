// Verdict is the checker's result for one point, serialized from the sandboxed checker process to the grader.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "base/result.h"

namespace orrery::lab::code {

struct Verdict {
  std::string why = {};  // empty = the point is won
  std::string run = {};  // a saved run that ends with the step that shows it; empty = there is none
  std::size_t presses = 0;  // of Step, from its beginning to that step

  bool is_won() const { return why.empty(); }

  friend bool operator==(const Verdict&, const Verdict&) = default;
};

std::string to_text(const Verdict& verdict);
// Errors: it is none; the function has ended the program.
Result<Verdict> read_verdict(std::string_view said);

}  // namespace orrery::lab::code
