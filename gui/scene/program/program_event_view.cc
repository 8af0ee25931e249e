// Draws the event that an external program handles in a step, with its fields, and the effects in the reply.
#include <algorithm>

#include "base/json.h"
#include "base/text.h"
#include "gui/scene/base/scroll_list.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/base/word_wrap.h"
#include "gui/scene/program/program_views.h"
#include "sim/external_node/event_summary.h"

namespace orrery::scene {
namespace {

struct EventRow {
  std::string label;
  std::string text;
  bool is_effect = false;
  std::string command = {};
};

std::string field_text(const Json& object, std::string_view name) {
  const Json* field = json_member(object, name);
  return field == nullptr ? "" : external_node::value_text(json_text(*field));
}

// The label is empty for an effect that only reports state.
EventRow effect_row(const Json& effect) {
  const auto field = [&](std::string_view name) { return field_text(effect, name); };
  if (const Json* body = json_member(effect, "send")) {
    const std::string message = external_node::message_text(
        {.type = json_string_field(*body, "type"), .body = json_text(*body)});
    return {"sends", text("to {}: {}", field("to"), message)};
  }
  if (effect.contains("save")) return {"saves", field("save")};
  if (effect.contains("set") && field("ms") == "null") return {"cancels", "timer " + field("set")};
  if (effect.contains("set")) return {"sets", text("timer {} to {} ms", field("set"), field("ms"))};
  if (effect.contains("apply")) return {"applies", text("{}: {}", field("apply"), field("value"))};
  if (effect.contains("answer")) return {"answers", text("{} {}", field("answer"), field("value"))};
  if (effect.contains("refuse")) return {"refuses", text("{} {}", field("refuse"), field("why"))};
  return {};
}

std::vector<EventRow> event_rows(const ProgramStep& step, const MessageOrigin& origin) {
  const Json event = parse_json(step.event);
  const Json* body = json_member(event, "body");
  const bool has_fields = body != nullptr && body->is_object();
  std::vector<EventRow> rows;
  for (const auto& [name, value] :
       external_node::children_of(json_text(has_fields ? *body : event))) {
    const bool is_in_title = has_fields ? name == "type" : name == "on" || name == "now";
    if (!is_in_title) rows.push_back({name, external_node::value_text(value)});
  }
  if (origin.position != 0) {
    rows.push_back({.label = "sent",
                    .text = text("in step {}, {} ms earlier", with_commas(origin.position),
                                 origin.delay.value() / 1'000'000),
                    .command = text("jump {}", origin.position)});
  }
  const std::size_t first_effect = rows.size();
  const Json reply = parse_json(step.reply);
  for (const Json& effect : reply.is_array() ? reply : Json::array()) {
    if (EventRow row = effect_row(effect); !row.label.empty()) rows.push_back(std::move(row));
  }
  if (!step.trace.note.empty()) rows.push_back({"note", step.trace.note});
  if (!step.is_handled) rows.push_back({"reply", "comes in the next step"});
  if (rows.size() == first_effect) rows.push_back({"reply", "has no effects"});
  for (std::size_t i = first_effect; i < rows.size(); ++i) rows[i].is_effect = true;
  return rows;
}

std::string event_title(const ProgramStep& step) {
  const external_node::EventSummary summary = external_node::summarize_event(step.event);
  if (summary.on == "message")
    return text("{}, {} \u2192 n{}", summary.what, summary.source, step.member);
  if (summary.on == "timer") return text("n{}'s timer {}", step.member, summary.what);
  if (summary.on == "ask") return text("request {} at n{}", summary.source, step.member);
  return text("n{} starts", step.member);
}

}  // namespace

Picture draw_program_event(const ProgramStep& step, const MessageOrigin& origin,
                           const Scene& scene) {
  constexpr std::size_t kLongest = 2'000;
  if (step.member == 0) {
    return draw_notice(scene, "This step gives the program no event.",
                       "A message, timer or request appears here with the program's reply.");
  }
  Canvas canvas(scene);
  const double left = std::min(canvas.px(100), canvas.width() / 3);
  std::vector<EventRow> rows;
  for (EventRow& row : event_rows(step, origin)) {
    for (std::string& part : wrapped(*scene.metrics.measurer, truncate_text(row.text, kLongest),
                                     Face::MonoDense, canvas.width() - left - canvas.px(24))) {
      rows.push_back({std::exchange(row.label, {}), std::move(part), row.is_effect, row.command});
    }
  }
  const Rect area(0, canvas.px(3), canvas.width(), canvas.height() - canvas.px(5));
  Rect line = canvas.line_at(area.top(), canvas.px(18));
  const auto visible = static_cast<std::size_t>(std::max(1.0, area.height() / line.height()));
  const std::size_t first =
      scroll_list(canvas, area, scene.view.row.value_or(0), visible, rows.size());
  for (std::size_t i = first; i < std::min(rows.size(), first + visible); ++i) {
    const EventRow& row = rows[i];
    if (i > 0 && row.is_effect && !rows[i - 1].is_effect) canvas.rule(line.top());
    canvas.write(
        Rect(line.left(), line.top(), std::max(0.0, left - line.left() - 4), line.height()),
        row.label, Color::Muted, row.is_effect ? Face::DenseStrong : Face::Dense);
    canvas.write(from_x(line, left), row.text, row.command.empty() ? Color::Text : Color::Accent,
                 Face::MonoDense);
    canvas.picture().item({.area = line,
                           .name = row.label + " " + row.text,
                           .command = row.command,
                           .is_button = !row.command.empty()});
    line.translate(0, line.height());
  }
  return canvas.finish(event_title(step));
}

}  // namespace orrery::scene
