#include "sim/external_node/value_text.h"

#include <algorithm>
#include <tuple>

#include "base/json.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::external_node {
namespace {

// A string keeps its quotes if it could be mistaken for another value, as "1" or "null" could.
bool is_bare_word(const std::string& word) {
  const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  const auto is_inner = [&](char c) {
    return is_letter(c) || (c >= '0' && c <= '9') || c == '_' || c == '.';
  };
  return !word.empty() && is_letter(word.front()) && std::ranges::all_of(word, is_inner) &&
         word != "null" && word != "true" && word != "false";
}

std::string readable(const Json& value, int depth = 0) {
  constexpr int kDeepest = 32;
  if (value.is_string() && is_bare_word(value.get_ref<const std::string&>())) {
    return value.get<std::string>();
  }
  if (!value.is_structured()) return json_text(value);
  if (depth > kDeepest) return "...";
  std::string out;
  for (const auto& [name, one] : value.items()) {
    if (!out.empty()) out += ", ";
    if (value.is_object()) out += name + ": ";
    out += readable(one, depth + 1);
  }
  return value.is_object() ? "{" + out + "}" : "[" + out + "]";
}

}  // namespace

std::string value_text(std::string_view json) {
  const Json value = parse_json(json);
  return value.is_discarded() ? std::string(json) : readable(value);
}

NamedValues children_of(std::string_view json) {
  NamedValues out;
  if (!json.starts_with('{') && !json.starts_with('[')) return out;
  const Json value = parse_json(json);
  if (!value.is_structured()) return out;
  for (const auto& [name, one] : value.items()) out.emplace_back(name, json_text(one));
  std::ranges::sort(out, is_name_before, &NamedValues::value_type::first);
  return out;
}

// A name may contain dots, as the request ID "c1.17" does, so the path cannot simply be split.
std::optional<std::string> value_at(const NamedValues& values, std::string_view path) {
  for (const auto& [name, value] : values) {
    if (path == name) return value;
    if (!path.starts_with(name) || path[name.size()] != '.') continue;
    if (auto found = value_at(children_of(value), path.substr(name.size() + 1))) return found;
  }
  return std::nullopt;
}

bool is_name_before(std::string_view a, std::string_view b) {
  const auto rank = [](std::string_view name) {
    return std::tuple(whole_number(name).value_or(UINT64_MAX), name);
  };
  return rank(a) < rank(b);
}

std::string message_text(const server::ProgramMessage& message) {
  Json body = parse_json(message.body);
  if (json_string_field(body, "type").empty()) return value_text(message.body);
  body.erase("type");
  return body.empty() ? message.type : text("{} {}", message.type, readable(body));
}

std::string payload_text(const server::Payload& payload) {
  const auto* message = get_if<server::ProgramMessage>(&payload);
  return message == nullptr ? server::describe(payload) : message_text(*message);
}

}  // namespace orrery::external_node
