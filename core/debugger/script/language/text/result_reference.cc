#include "script/language/text/result_reference.h"

#include <algorithm>
#include <array>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/language/text/placeholders.h"

namespace orrery::script {
namespace {

// In the order of ResultReference::Field.
constexpr std::array<std::string_view, 5> kReferenceFields{"id", "id:d", "rev", "mod", "create"};

}  // namespace

std::optional<ResultReference> parse_result_reference(std::string_view word) {
  if (!word.starts_with('{') || !word.ends_with('}')) return std::nullopt;
  word = word.substr(1, word.size() - 2);
  const std::size_t dot = word.rfind('.');
  if (dot == std::string_view::npos || !is_name(word.substr(0, dot))) return std::nullopt;
  const std::size_t sign = std::min(word.find_first_of("+-", dot), word.size());
  const auto field = std::ranges::find(kReferenceFields, word.substr(dot + 1, sign - dot - 1));
  if (field == kReferenceFields.end()) return std::nullopt;
  ResultReference out{std::string(word.substr(0, dot)),
                      static_cast<ResultReference::Field>(field - kReferenceFields.begin())};
  if (sign == word.size()) return out;
  const auto amount = whole_number<std::uint32_t>(word.substr(sign + 1));
  if (!amount || out.is_id()) return std::nullopt;
  out.offset = word[sign] == '-' ? -std::int64_t{*amount} : std::int64_t{*amount};
  return out;
}

std::string to_text(const ResultReference& reference) {
  return text("{{{}.{}{}}}", reference.name,
              kReferenceFields.at(static_cast<std::size_t>(reference.field)),
              reference.offset == 0 ? "" : text("{:+}", reference.offset));
}

bool refers_to_id(std::string_view word) {
  const auto reference = parse_result_reference(word);
  return reference && reference->field == ResultReference::Field::Id;
}

bool refers_to_revision(std::string_view word) {
  const auto reference = parse_result_reference(word);
  return reference && !reference->is_id();
}

}  // namespace orrery::script
