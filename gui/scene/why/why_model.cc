#include "gui/scene/why/why_model.h"

#include <algorithm>

namespace orrery::scene {

std::string role_label(explain::LinkRole role) {
  if (role == explain::LinkRole::Spread) return "Then";
  return role == explain::LinkRole::Outcome ? "Result" : std::string(explain::to_text(role));
}

bool is_alarming(const explain::WhyLink& link) {
  using enum explain::LinkRole;
  return link.role == Trigger || link.role == FaultyLine || link.role == Violation ||
         link.role == Harm || link.role == Mistake;
}

std::string with_quotes(std::string sentence) {
  if (std::ranges::count(sentence, '`') % 2 == 0) std::ranges::replace(sentence, '`', '"');
  return sentence;
}

std::vector<CauseMarker> cause_markers(const WhyModel& model) {
  std::vector<CauseMarker> out;
  for (std::size_t i = 0; i < model.answer.links.size(); ++i) {
    const narration::About& about = model.answer.links[i].about;
    server::Address at;
    if (!about.members.empty()) {
      at = server::member_address(about.members.front());
    } else if (about.client != 0) {
      at = server::client_address(about.client);
    }
    const bool is_shown =
        model.chosen ? model.chosen == i : std::ranges::count(out, at, &CauseMarker::at) == 0;
    if (at.no != 0 && is_shown) out.push_back({at, i + 1, model.chosen == i});
  }
  return out;
}

}  // namespace orrery::scene
