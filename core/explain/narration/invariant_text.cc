#include "explain/narration/invariant_text.h"

#include "base/invariant_catalog.h"
#include "base/text.h"

namespace orrery::narration {
namespace {

std::string_view invariant_label(std::string_view name) {
  const Invariant* known = find_invariant(name);
  return known == nullptr ? std::string_view() : known->label;
}

}  // namespace

std::string invariant_text_and_name(std::string_view name) {
  return invariant_label(name).empty() ? invariant_text(name)
                                       : text("{} ({})", invariant_text(name), name);
}

std::string invariant_text(std::string_view name) {
  if (!invariant_label(name).empty()) return text("\"{}\"", invariant_label(name));
  const bool is_sentence = !name.empty() && name.front() >= 'a' && name.front() <= 'z';
  return is_sentence ? text("\"{}\"", name) : std::string(name);
}

std::string invariant_with_meaning(std::string_view name) {
  const Invariant* known = find_invariant(name);
  if (known == nullptr || invariant_text(name) != name) return invariant_text_and_name(name);
  return text("{} (\"{}\")", name, known->says.substr(0, known->says.find('.')));
}

}  // namespace orrery::narration
