#include "sim/external_node/event_summary.h"

#include "base/json.h"
#include "base/json_string.h"
#include "base/text.h"

namespace orrery::external_node {
namespace {

std::string type_of_body(const Json& body) {
  constexpr std::size_t kShown = 60;
  const std::string type = json_string_field(body, "type");
  if (!type.empty()) return type;
  const std::string whole = json_text(body);
  return whole.size() <= kShown ? whole : valid_utf8(whole.substr(0, kShown)) + "...";
}

std::string recipients_text(const Json& to) {
  std::string whom;
  for (const auto& one : to.is_array() ? to : Json::array({to})) {
    whom += (whom.empty() ? "" : " and ") + (one.is_string() ? one.get<std::string>() : "?");
  }
  return whom;
}

std::string saved_keys_text(const Json& saved) {
  constexpr std::size_t kNamed = 4;
  if (saved.size() > kNamed) return text("{} keys", saved.size());
  std::string keys;
  for (const auto& [key, value] : saved.items()) keys += (keys.empty() ? "" : " and ") + key;
  return keys;
}

// Appends a phrase for each thing that the effect does to the comma-separated list `out`.
void append_effect_phrases(const Json& effect, std::string& out) {
  const auto add = [&](const std::string& part) { out += (out.empty() ? "" : ", ") + part; };
  if (effect.contains("send") && effect.contains("to")) {
    add(text("sends {} to {}", type_of_body(effect["send"]), recipients_text(effect["to"])));
  }
  if (effect.contains("save") && effect["save"].is_object()) {
    add("saves " + saved_keys_text(effect["save"]));
  }
  if (effect.contains("apply")) add("applies entry " + json_text(effect["apply"]));
  if (effect.contains("answer")) add("answers the client");
  if (effect.contains("refuse")) add("refuses the client");
  if (effect.contains("fail")) add("fails: " + json_string_field(effect, "fail"));
  if (effect.contains("note")) add(json_string_field(effect, "note"));
}

}  // namespace

EventSummary summarize_event(std::string_view event) {
  const Json all = parse_json(event);
  if (!all.is_object()) return {};
  EventSummary out{.on = json_string_field(all, "on"),
                   .source = json_string_field(all, "sender"),
                   .what = json_string_field(all, "name")};
  if (out.on == "message" && all.contains("body")) out.what = type_of_body(all["body"]);
  if (out.on == "ask") {
    out.source = json_string_field(all, "id");
    out.what = text("{} {}", json_string_field(all, "op"), json_string_field(all, "key"));
  }
  return out;
}

std::string describe_answer(std::string_view answer) {
  const Json all = parse_json(answer);
  if (!all.is_array()) return std::string(answer);
  std::string out;
  for (const auto& effect : all) {
    if (effect.is_object()) append_effect_phrases(effect, out);
  }
  return out.empty() ? "nothing" : out;
}

std::string first_message(std::string_view answer) {
  const Json all = parse_json(answer);
  for (const auto& effect : all.is_array() ? all : Json::array()) {
    if (effect.is_object() && effect.contains("send")) return type_of_body(effect["send"]);
  }
  return {};
}

}  // namespace orrery::external_node
