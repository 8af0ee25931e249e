#include "gui/scene/why/question_box.h"

#include <vector>

#include "base/text.h"
#include "gui/scene/base/word_wrap.h"

namespace orrery::scene {
namespace {

// units: pixels at 100 %
constexpr double kOfferedLine = 17;
constexpr double kOfferedGap = 8;
constexpr double kOfferedIndent = 20;

// Writes below `rest`'s top and shortens `rest`. Text that does not fit is left out, and its area is empty.
Rect write_offered(Canvas& canvas, Rect& rest, double indent, const std::string& words, Color color,
                   Face face) {
  const std::vector<std::string> lines =
      wrapped(canvas.measurer(), words, face, rest.width() - indent - 2);
  const double pitch = canvas.px(kOfferedLine);
  const Rect area(rest.left(), rest.top(), rest.width(), pitch * static_cast<double>(lines.size()));
  if (area.height() > rest.height()) return {};
  Rect line(area.left() + indent, area.top(), area.width() - indent, pitch);
  for (const std::string& one : lines) {
    canvas.picture().text(line, one, color, face);
    line.translate(0, pitch);
  }
  rest = rest.adjusted(0, area.height() + canvas.px(kOfferedGap), 0, 0);
  return area;
}

std::string heading_for(const explain::Readings& readings) {
  if (readings.all.empty()) return "This run has no question to offer yet.";
  if (readings.is_sure()) return "Press Enter for the first question, or choose another:";
  if (readings.fit == explain::Readings::Fit::Nothing)
    return "This run can answer these questions:";
  return "The nearest questions that this run can answer:";
}

}  // namespace

bool draw_question_box(Canvas& canvas, const Rect& box, const QuestionDraft& draft,
                       const std::string& entered) {
  canvas.field({.area = box,
                .verb = "why words",
                .text = draft.text.empty() ? entered : draft.text,
                .placeholder = "Search this run's questions, or paste an error",
                .takes_sentence = true,
                .draft_verb = "why draft"},
               "");
  if (draft.text.empty()) return false;
  const double top = box.bottom() + canvas.px(kOfferedGap);
  Rect rest(box.left(), top, box.width(), canvas.height() - top);
  const std::string heading = heading_for(draft.readings);
  if (const Rect at = write_offered(canvas, rest, 0, heading, Color::Muted, Face::Dense);
      !at.empty())
    canvas.picture().item({.area = at, .name = heading});
  const auto add_choice = [&](Icon icon, const std::string& label, const std::string& action) {
    const Rect at =
        write_offered(canvas, rest, canvas.px(kOfferedIndent), label, Color::Accent, Face::Label);
    if (at.empty()) return;
    canvas.picture().icon(icon, {at.left() + canvas.px(7), at.top() + canvas.px(kOfferedLine / 2)},
                          canvas.px(12), Color::Accent);
    canvas.picture().item({.area = at, .name = label, .view_action = action});
  };
  for (std::size_t i = 0; i < draft.readings.all.size(); ++i)
    add_choice(Icon::Question, draft.readings.all[i].text, text("why offered {}", i + 1));
  add_choice(Icon::Restart, "Back to the answer", "why draft");
  return true;
}

}  // namespace orrery::scene
