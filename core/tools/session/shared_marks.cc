#include "session/shared_marks.h"

#include <algorithm>

#include "base/strings/markup.h"
#include "base/text.h"

namespace orrery::course {

std::size_t first_marked_step(const SharedMarks& marks) {
  const auto slide = std::ranges::find_if(marks, &script::TimelineMark::is_slide);
  if (slide != marks.end()) return slide->position;
  return marks.empty() ? 0 : marks.front().position;
}

std::string opening_attributes(std::size_t at, const SharedMarks& marks) {
  const auto slide = std::ranges::find_if(
      marks, [&](const auto& one) { return one.is_slide() && one.position == at; });
  return text(R"( data-at="{}"{})", at,
              slide == marks.end() ? "" : text(R"( data-mark="{}")", html_text(slide->name)));
}

}  // namespace orrery::course
