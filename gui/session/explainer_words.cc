// Lets the user choose the question of Why?: by typing it, or from an item's menu.
#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/why/why_topic.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "script/console/debugger/question_reading.h"

namespace orrery::gui {

std::vector<scene::Choice> Explainer::questions_for(const scene::Ref& item) const {
  constexpr std::size_t kMaxQuestions = 3;
  std::vector<scene::Choice> out;
  const auto topic =
      may_answer() ? scene::topic_of(script::indexed_run(host_.interpreter()), item) : std::nullopt;
  if (!topic) return out;
  for (const explain::Reading& one :
       explain::questions_about(script::indexed_run(host_.interpreter()), *topic)) {
    if (out.size() == kMaxQuestions) break;
    out.push_back({.icon = scene::Icon::Question,
                   .label = scene::with_quotes(one.text),
                   .look = text("why words {}", one.command)});
  }
  return out;
}

// An answer may have taken the cursor to before the things that a further question is about.
std::size_t Explainer::position_for_words() const {
  const bool is_looking_back = is_held_ && host_.stand().branch == question_position_.branch;
  return is_looking_back ? std::max(host_.position(), question_position_.position)
                         : host_.position();
}

void Explainer::filter_questions(std::string_view typed) {
  scene::QuestionDraft& draft = model_.draft;
  if (typed.empty() || !is_open_ || !may_answer()) {
    draft = {};
    return;
  }
  const std::size_t position = position_for_words();
  if (draft.text.empty() || draft.position != position) {
    // A copy of the run has to read its requests again.
    std::optional<script::Interpreter> moved;
    if (position != host_.position()) (void)moved.emplace(host_.interpreter()).go_to(position);
    const script::Interpreter& then = moved ? *moved : host_.interpreter();
    draft = {.offered = script::questions_of(then), .world = then.world(), .position = position};
  }
  draft.text = typed;
  draft.readings = explain::filter_questions(draft.offered, *draft.world, typed);
}

void Explainer::ask_offered(std::size_t index) {
  const scene::QuestionDraft draft = std::exchange(model_.draft, {});
  if (index >= draft.readings.all.size()) return;
  if (draft.position != host_.position()) host_.scrub(draft.position);
  ask_reading({.text = draft.text,
               .readings = {explain::Readings::Fit::Words, {draft.readings.all[index]}}},
              0);
}

void Explainer::ask_in_words(std::string_view typed) {
  if (trimmed(typed).empty()) return open();
  is_open_ = true;
  auto readings =
      may_answer().and_then([&] { return script::read_question(host_.interpreter(), typed); });
  if (readings && readings->fit != explain::Readings::Fit::Exact &&
      position_for_words() != host_.position()) {
    host_.scrub(position_for_words());
    readings = script::read_question(host_.interpreter(), typed);
  }
  if (!readings) return ask(fail(readings.error()), {.text = std::string(typed)});
  scene::TypedQuestion question{.text = std::string(typed), .readings = *std::move(readings)};
  if (question.readings.is_sure()) return ask_reading(std::move(question), 0);
  const std::string doubt = explain::doubt_text(question.readings);
  ask(fail(Errc::NotFound, doubt), std::move(question));
}

void Explainer::ask_reading(scene::TypedQuestion question, std::size_t index) {
  if (index >= question.readings.all.size()) return;
  question.understood = index;
  auto found = explain::ask_why(host_.timeline(), question.readings.all[index].topic);
  ask(std::move(found), std::move(question));
}

}  // namespace orrery::gui
