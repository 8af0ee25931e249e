// A teacher may give a question's points for answering it, so that an honest prediction costs nothing.
//   in: grade.cc
#pragma once

#include <cstdint>

#include "course/grade.h"

namespace orrery::course {

// Which answers earn a question's points. A skipped question never does.
enum class AnswerCredit : std::uint8_t { Right, Any };

// See grade.h, whose grade() credits right answers. Grade's predictions say which answers were right in either case.
Result<Grade> grade(LabProgress course, const LabRecord& record, AnswerCredit credit);

}  // namespace orrery::course
