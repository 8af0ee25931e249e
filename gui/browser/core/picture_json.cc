#include "gui/browser/core/picture_json.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

#include "base/json.h"
#include "base/json_string.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::browser {
namespace {

// Rounds to a tenth of a pixel, since more precision is invisible.
void add_number(std::string& out, double value) {
  if (value == 0) {
    out += "0,";
    return;
  }
  const auto tenths = static_cast<std::int64_t>(std::lround(value * 10));
  std::array<char, 24> digits{};
  const auto end = std::to_chars(digits.data(), digits.data() + digits.size(), tenths / 10).ptr;
  if (tenths < 0 && tenths > -10) out += '-';
  out.append(digits.data(), end);
  const auto rest = static_cast<char>(std::abs(tenths % 10));
  if (rest != 0) {
    out += '.';
    out += static_cast<char>('0' + rest);
  }
  out += ',';
}

// Most labels need no escape, and a picture has thousands.
void add_string(std::string& out, std::string_view words) {
  const auto is_plain = [](char c) { return c >= ' ' && c <= '~' && c != '"' && c != '\\'; };
  if (std::ranges::all_of(words, is_plain)) {
    out.append(1, '"').append(words).append(1, '"');
  } else {
    out += json_string(valid_utf8(words));
  }
}

template <class... T>
void add_numbers(std::string& out, T... values) {
  (add_number(out, static_cast<double>(values)), ...);
}

void add_area(std::string& out, const scene::Rect& at) {
  add_numbers(out, at.x(), at.y(), at.width(), at.height());
}

constexpr int kHundred = 100;

// The last field is the text, so no trailing comma remains.
void add_shape(std::string& out, const scene::Shape& one) {
  out += '[';
  add_numbers(out, static_cast<int>(one.kind));
  add_area(out, one.at);
  const int pen = (one.dashed ? 1 : 0) | (one.dotted ? 2 : 0) | (one.drains ? 8 : 0);
  add_numbers(out, static_cast<int>(one.fill), static_cast<int>(one.pen), one.width, pen,
              static_cast<int>(one.face), static_cast<int>(one.align), static_cast<int>(one.cut),
              one.radius, one.share * kHundred, static_cast<int>(one.icon), one.angle,
              one.alpha * kHundred, one.drained * kHundred);
  add_string(out, one.text);
  out += "],";
}

void close_list(std::string& out) {
  if (out.back() == ',') out.pop_back();
  out += ']';
}

void add_member(std::string& out, std::string_view name, std::string_view words) {
  out.append(",\"").append(name).append("\":");
  add_string(out, words);
}

void add_ref(std::string& out, const scene::Ref& ref) {
  out += '[';
  add_numbers(out, static_cast<int>(ref.kind), ref.member);
  add_string(out, std::to_string(ref.number));
  out += ',';
  add_string(out, ref.text);
  out += ']';
}

void add_item(std::string& out, const scene::Item& one) {
  out += "{\"at\":[";
  add_area(out, one.area);
  close_list(out);
  if (!one.along.is_null()) {
    out += ",\"along\":[";
    add_numbers(out, one.along.p1().x(), one.along.p1().y(), one.along.p2().x(),
                one.along.p2().y());
    close_list(out);
  }
  add_member(out, "name", one.name);
  if (one.ref.kind != scene::Ref::Kind::Nothing) add_ref(out += ",\"ref\":", one.ref);
  if (!one.command.empty()) add_member(out, "command", one.command);
  if (one.is_button) out += ",\"button\":true";
  if (!one.view_action.empty()) add_member(out, "view_action", one.view_action);
  if (!one.drag.empty()) add_member(out, "drag", one.drag);
  if (!one.drop.empty()) add_member(out, "drop", one.drop);
  out += "},";
}

// What a panel needs besides the drawing: its subtitle, text boxes and gestures.
std::string panel_members(const scene::Picture& picture) {
  nlohmann::json fields = nlohmann::json::array();
  for (const scene::TextField& one : picture.fields) {
    fields.push_back({{"at", {one.area.x(), one.area.y(), one.area.width(), one.area.height()}},
                      {"verb", one.verb},
                      {"text", one.text},
                      {"placeholder", one.placeholder},
                      {"sentence", one.takes_sentence}});
    if (!one.draft_verb.empty()) fields.back()["draft_verb"] = one.draft_verb;
    if (one.wants_focus) fields.back()["focus"] = true;
  }
  return text(R"(,"subtitle":{},"fields":{},"gestures":{})",
              json_string(valid_utf8(picture.subtitle)), json_text(fields),
              json_text(nlohmann::json(picture.gestures)));
}

}  // namespace

std::string json_of(const scene::Picture& picture, bool moves) {
  std::string out = "{\"size\":[";
  add_numbers(out, picture.size.width(), picture.size.height());
  close_list(out);
  out += ",\"shapes\":[";
  for (const scene::Shape& one : picture.shapes) add_shape(out, one);
  close_list(out);
  out += ",\"items\":[";
  for (const scene::Item& one : picture.items) add_item(out, one);
  close_list(out);
  out += panel_members(picture);
  if (picture.is_empty()) out += ",\"empty\":true";
  return out + (moves ? ",\"moves\":true}" : "}");
}

nlohmann::json json_of(const scene::Ref& ref) {
  std::string out;
  add_ref(out, ref);
  return parse_json(out);
}

scene::Ref ref_of(const nlohmann::json& value) {
  if (!value.is_array() || value.size() != 4) return {};
  scene::Ref out;
  const auto kind = value[0].get<unsigned>();
  if (kind > static_cast<unsigned>(scene::Ref::Kind::Request)) return {};
  out.kind = static_cast<scene::Ref::Kind>(kind);
  out.member = value[1].get<std::uint32_t>();
  out.number = leading_number(value[2].get<std::string>());
  out.text = value[3].get<std::string>();
  return out;
}

}  // namespace orrery::browser
