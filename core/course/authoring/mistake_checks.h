// Slips: what students do by mistake in a lab's tasks, tried on it: who has missed the point and gets points all the
// same?
//   used by: check_lab.cc    uses: lab_progress.h, grade.h, record.h
//   ideas:   two kinds are common. Somebody only lets time pass, and hopes. And somebody forgets one line of the way:
//            where that costs nothing, the goal doesn't ask for what the line does.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "base/result.h"
#include "course/lab_progress.h"
#include "script/language/command.h"

namespace orrery::lab {

// A part's own way, as a student types it.
struct Way {
  std::vector<std::string> right = {};  // answers
  std::vector<std::string> wrong = {};
  std::vector<const lang::Command*> operations = {};
};

struct Mistake {
  std::size_t part = 0;
  const lang::Command* forgotten = nullptr;  // null = nothing but time has passed
  std::size_t points = 0;
  std::size_t most = 0;
};

// Those that are worth something: all points for a forgotten line, any for waiting. Errors: the lab's own script.
Result<std::vector<Mistake>> mistakes_worth_points(const Course& course,
                                                   const std::vector<Way>& ways);

}  // namespace orrery::lab
