#include "script/console/debugger/marks.h"

#include "base/text.h"
#include "script/console/interpreter.h"

namespace orrery::script {

std::vector<TimelineMark> MarkSet::all() const {
  std::vector<TimelineMark> out;
  out.reserve(by_name_.size());
  for (const auto& [name, mark] : by_name_) out.push_back(mark);
  return out;
}

const TimelineMark* MarkSet::find(const std::string& name) const {
  const auto found = by_name_.find(name);
  return found == by_name_.end() ? nullptr : &found->second;
}

void mark_cursor(Interpreter& on, const std::string& name) {
  const sim::Timeline& timeline = on.timeline();
  on.marks().put({name, timeline.branches()[timeline.branch()].name, timeline.position()});
  on.note(text("{} is step {}", name, timeline.position()));
}

Result<void> go_to_mark(Interpreter& on, const std::string& name) {
  const TimelineMark* mark = on.marks().find(name);
  if (mark == nullptr) {
    return fail(
        Errc::NotFound,
        text("no step of the timeline is marked {}; `mark NAME` gives the current step a name",
             name));
  }
  return on.go_to(mark->branch, mark->position);
}

}  // namespace orrery::script
