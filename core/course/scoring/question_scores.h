// Asked: what the answers of one attempt at a part are worth, question by question.
//   used by: grade.cc    uses: lost_point.h, lang
//   ideas:   answers stand in the order of their questions, as a number or in the words that were shown. So the same
//            question of two attempts has the same place, and whoever was right once has its points.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "course/scoring/lost_point.h"
#include "script/console/interpreter.h"
#include "script/language/command.h"

namespace orrery::lab {

// As it was put, and its choices in the order of the script: up to the first format of records a hand-out showed them
// so, and its answers are numbers.
struct SeenQuestion {
  lang::Ask ask;
  std::vector<std::string> as_written;
};

// `body`: the script's own, before the world has filled it in.
SeenQuestion seen_question(const lang::Ask& ask, const lang::CommandBody& body,
                           lang::Interpreter& run);

struct AskedGrade {
  std::size_t points = 0;
  std::size_t most = 0;
  std::vector<LostPoint> lost = {};
};

// One for each question. `as_written`: its answers are numbers, of choices in the script's order.
std::vector<AskedGrade> grade_answers(const std::vector<SeenQuestion>& questions,
                                      const std::vector<lang::Command>& commands, bool as_written);

bool has_answers(const std::vector<lang::Command>& commands);

}  // namespace orrery::lab
