#include "debugger/stepping/run_lines.h"

#include <algorithm>

#include "base/strings/split.h"
#include "debugger/plain_code/plain_code.h"

namespace orrery::debugger {

RunLines::Step RunLines::at(std::size_t step) {
  constexpr std::size_t kMaxSteps = 100;
  if (steps_.size() >= kMaxSteps && !steps_.contains(step)) steps_.clear();
  Step& lines = steps_[step];
  if (lines == nullptr) lines = std::make_shared<const StepLines>(flow_, step, access_);
  return lines;
}

const flow::Trail& RunLines::trail_of(const flow::Followed& subject, std::size_t step) {
  if (!trail_ || trail_->subject() != subject) trail_.emplace(subject);
  trail_->read_to(flow_, step);
  return *trail_;
}

bool RunLines::is_folded(LinePoint point) {
  const Step step = at(point.step);
  const SourcePlace place = step->trace().place_of(point.stop);
  if (place.file == nullptr || place.file == access_.exercise.get() || access_.hides_rules)
    return false;
  const server::Behavior behavior =
      flow_.world_at(point.step).member(std::max(step->trace().step().member, 1U)).behavior();
  ShownLines& shown = shown_[place.file->path()];
  if (shown.lines.empty() || shown.behavior != behavior) {
    shown = {behavior, {}};
    for (const plain_code::PlainLine& line :
         plain_code::folded(place.file->lines(), {.behavior = behavior})) {
      const std::string_view code = trimmed(line.code);
      if (!code.empty() && !code.starts_with("//")) shown.lines.insert(line.first_line);
    }
  }
  return !shown.lines.contains(place.line);
}

}  // namespace orrery::debugger
