// Tries two common student mistakes on a lab's tasks, to find goals that award points for a wrong solution. One is to
// do nothing but let time pass. The other is to omit one line of the reference solution: if that costs nothing, the
// goal does not test what the line does.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "base/result.h"
#include "course/lab_progress.h"
#include "script/language/command.h"

namespace orrery::course {

// A part's reference solution, as a student would type it.
struct Way {
  std::vector<std::string> right = {};  // the correct answers to its questions
  std::vector<std::string> wrong = {};
  std::vector<const script::Command*> operations = {};
};

struct Mistake {
  std::size_t part = 0;
  const script::Command* forgotten = nullptr;  // null = the student only waited
  std::size_t points = 0;
  std::size_t most = 0;
};

// Returns the mistakes that are rewarded: full points despite an omitted line, or any points for waiting. Errors:
// those of the lab's script.
Result<std::vector<Mistake>> mistakes_worth_points(const LabProgress& course,
                                                   const std::vector<Way>& ways);

}  // namespace orrery::course
