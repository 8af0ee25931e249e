#include "course/withheld_points.h"

#include "course/grade.h"

namespace orrery::course {

Result<std::vector<WithheldPoints>> withheld_points(const LabProgress& course,
                                                    const LabRecord& record) {
  std::vector<WithheldPoints> out(course.parts().size());
  if (!student_in(course.file())) return out;
  const LabRecord current = record.of_edition(course.edition());
  TaskStarts starts(course);
  for (std::size_t part = 0; part < out.size(); ++part) {
    const auto start = starts.of(part);
    if (!start) return fail(start.error());
    std::vector<script::Ask> asks;
    for (const SeenQuestion& one : start->questions) {
      asks.push_back(one.ask);
      if (one.ask.is_revealed()) continue;
      const auto answer = first_answer(asks, current.part(part));
      (answer && *answer != kNoAnswer ? out[part].answered : out[part].unanswered) +=
          question_worth(course.parts()[part], asks.size() - 1, one.ask.points);
    }
  }
  return out;
}

}  // namespace orrery::course
