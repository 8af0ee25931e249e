#include "narration/fact.h"

#include <algorithm>

#include "base/assert.h"
#include "base/strings/plural.h"
#include "narration/key_and_entry_format.h"
#include "narration/sentence_template.h"

namespace orrery::narration {
namespace {

std::string placeholder_text(std::string_view placeholder, const Fact& fact, FactWording wording) {
  if (placeholder == "n" || placeholder == "m") {
    const server::Address& place = placeholder == "n" ? fact.at : fact.to;
    return place.no == 0 ? "another member" : server::to_text(place);
  }
  const std::size_t colon = std::min(placeholder.find(':'), placeholder.size());
  const Operand* operand = fact.find(placeholder.substr(0, colon));
  check(operand != nullptr, "a fact has every operand that the words of its kind name");
  if (operand->type == Operand::Type::Time) return time_text(Nanos(operand->number));
  if (operand->type == Operand::Type::Text)
    return operand->name == "call" && operand->text == wording.known_call ? "it" : operand->text;
  if (colon == placeholder.size()) return std::to_string(operand->number);
  return count_text(static_cast<std::uint64_t>(operand->number), placeholder.substr(colon + 1));
}

}  // namespace

const Operand* Fact::find(std::string_view name) const {
  const auto found = std::ranges::find(operands, name, &Operand::name);
  return found == operands.end() ? nullptr : &*found;
}

Fact fact_of_step(const StepScene& scene, std::size_t step) {
  Fact out{.step = step, .last_step = step, .time = scene.after.now()};
  const std::vector<MatchedSentence> matches = spoken_of(scene);
  if (matches.empty()) return out;
  const MatchedSentence& main = matches.front();
  const About& about = main.values.about();
  out.at = server::member_address(about.members.empty() ? 0 : about.members.front());
  if (scene.client != 0) out.at = server::client_address(scene.client);
  out.id = {.kind = main.row->kind, .subject = out.at.no == 0 ? "" : server::to_text(out.at)};
  for (const auto& [name, value] : main.values.all()) {
    if (out.find(name) == nullptr) out.operands.emplace_back(name, value);
  }
  return out;
}

std::string fill_pattern(std::string_view pattern, const Fact& fact, FactWording wording) {
  std::string out;
  for (std::size_t open = 0; (open = pattern.find_first_of("{[")) != std::string_view::npos;) {
    const bool is_verb = pattern[open] == '[';
    const std::size_t close = pattern.find(is_verb ? ']' : '}', open);
    const std::string_view inside = pattern.substr(open + 1, close - open - 1);
    out += pattern.substr(0, open);
    if (is_verb) {
      const std::size_t bar = inside.find('|');
      out += wording.is_past ? inside.substr(bar + 1) : inside.substr(0, bar);
    } else {
      out += placeholder_text(inside, fact, wording);
    }
    pattern.remove_prefix(close + 1);
  }
  return out + std::string(pattern);
}

}  // namespace orrery::narration
