#include "course/lab_completion.h"

#include <algorithm>
#include <cstdint>

namespace orrery::course {

bool is_part_done(const Part& part, const PartRecord& record) {
  if (record.is_reached()) return true;
  if (!part.task.is<UncheckedTask>() || record.hints > 0) return false;
  // With nothing to check, a task needs one command, and a part without a task needs its answers.
  return std::ranges::any_of(record.attempts, [&](const Attempt& attempt) {
    const std::size_t answers = attempt.answers();
    const bool is_answered = answers > 0 && answers >= part.questions.points.size();
    return answers < attempt.commands.size() || (!part.task.is_stated && is_answered);
  });
}

std::vector<bool> parts_done(const LabProgress& lab, const LabRecord& record) {
  const LabRecord current = record.of_edition(lab.edition());
  std::vector<bool> out(lab.parts().size());
  for (std::size_t i = 0; i < out.size(); ++i)
    out[i] = is_part_done(lab.parts()[i], current.part(i));
  return out;
}

std::vector<bool> parts_done_on_map(const LabProgress& lab, const LabRecord& record) {
  std::vector<bool> out = parts_done(lab, record);
  for (const std::uint32_t edition : record.editions()) {
    if (edition == lab.edition()) continue;
    const auto other = lab.in_edition(edition);
    if (other && std::ranges::count(parts_done(*other, record), false) == 0)
      out.assign(out.size(), true);
  }
  return out;
}

}  // namespace orrery::course
