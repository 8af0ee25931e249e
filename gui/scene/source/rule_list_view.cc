// Lists the safety rules by area, each with the switch that turns it off.
#include <algorithm>
#include <vector>

#include "base/text.h"
#include "gui/scene/source/code_view.h"
#include "gui/scene/source/rule_views.h"
#include "script/labs/hidden_rule.h"

namespace orrery::scene {
namespace {

// An area's heading, or a rule.
struct RuleListRow {
  const server::SafetyRuleRow* rule = nullptr;
  bool is_heading = false;
};

std::vector<RuleListRow> rule_list_rows() {
  std::vector<RuleListRow> out;
  for (const server::SafetyRuleRow& row : server::safety_rule_table()) {
    if (out.empty() || out.back().rule->area != row.area) out.push_back({&row, true});
    out.push_back({&row, false});
  }
  return out;
}

std::vector<std::string> members_without(const sim::World& world, SafetyRule rule) {
  std::vector<std::string> out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (world.member(no).plan().omitted_rules.has(rule)) out.push_back(text("n{}", no));
  }
  return out;
}

void draw_switch_targets(Canvas& canvas, const RuleModel& model, Rect line) {
  line = from_x(line, canvas.write(line, "Switch for", Color::Muted) + canvas.px(6));
  const std::uint32_t members = model.run.world().member_count();
  const double wide = std::min(canvas.px(30), line.width() / (members + 1));
  for (std::uint32_t no = 0; no <= members; ++no) {
    const Rect chip(line.left() + wide * no, line.top(), wide - canvas.px(2), line.height());
    const bool is_chosen = no == model.member;
    const std::string label = no == 0 ? "all" : text("n{}", no);
    canvas.outline(chip, is_chosen ? Color::Accent : Color::Card,
                   is_chosen ? Color::Accent : Color::Line, 1, false);
    canvas.write(chip, label, is_chosen ? Color::OnAccent : Color::Text, Face::Small,
                 Align::Centre);
    canvas.picture().item(
        {.area = chip,
         .name = text("Switch safety rules on or off for {}{}", label, is_chosen ? "; chosen" : ""),
         .view_action = text("member {}", no)});
  }
}

void draw_rule_switch(Canvas& canvas, const RuleModel& model, const server::SafetyRuleRow& row,
                      const Rect& line) {
  const bool is_on = !is_rule_off(model, row.rule);
  const double high = canvas.px(14);
  const Rect track(line.left(), line.centre().y() - high / 2, canvas.px(26), high);
  canvas.picture().round(track, is_on ? Color::Good : Color::Bad, Color::None, 1, high / 2);
  const double knob = is_on ? track.right() - high / 2 : track.left() + high / 2;
  canvas.picture().circle({knob, track.centre().y()}, high / 2 - canvas.px(2), Color::Card);
  canvas.picture().item({.area = Rect(track.left(), line.top(), track.width(), line.height()),
                         .name = text("Switch {}: {}", is_on ? "off" : "on", row.title),
                         .command = switch_command(model, row),
                         .is_button = true});
}

void draw_rule_row(Canvas& canvas, const RuleModel& model, const server::SafetyRuleRow& row,
                   const Rect& line) {
  const bool is_chosen = row.rule == model.chosen.rule;
  if (is_chosen) {
    canvas.picture().round(line.adjusted(-canvas.px(7), 1, canvas.px(3), -1), kTouchedTint);
  }
  const bool is_hidden = script::hides_rules(model.run);
  if (!is_hidden) draw_rule_switch(canvas, model, row, line);
  const Rect label = is_hidden ? line : from_x(line, line.left() + canvas.px(34));
  const sim::World& world = model.run.world();
  const std::vector<std::string> off = members_without(world, row.rule);
  std::string state;
  if (!is_hidden && !off.empty()) {
    state = off.size() == world.member_count() ? "off" : "off on " + joined(off, ", ");
  }
  const double kept = std::min(canvas.text_width(state, Face::SmallStrong) + 2, label.width() / 2);
  canvas.write_compactly(label.adjusted(0, 0, -kept, 0), std::string(row.title), Color::Text,
                         is_chosen ? Face::DenseStrong : Face::Dense);
  canvas.write(from_x(label, label.right() - kept), state, Color::Bad, Face::SmallStrong,
               Align::Right);
  canvas.picture().item({.area = label,
                         .name = text("{}{}. Without it: {}", row.title,
                                      state.empty() ? "" : ", " + state, row.consequence),
                         .view_action = text("rule {}", row.name)});
}

}  // namespace

bool is_rule_off(const RuleModel& model, SafetyRule rule) {
  const sim::World& world = model.run.world();
  if (model.member == 0) return !members_without(world, rule).empty();
  return world.member(model.member).plan().omitted_rules.has(rule);
}

std::string switch_command(const RuleModel& model, const server::SafetyRuleRow& row) {
  const char* new_state = is_rule_off(model, row.rule) ? "on" : "off";
  if (model.loaded != nullptr && row.rule == model.chosen.rule && model.member == 0) {
    return text("counterexample {} {} at {}", row.name, new_state, model.run.timeline().position());
  }
  return text("rule {} {}{}", row.name, new_state,
              model.member == 0 ? "" : text(" n{}", model.member));
}

Picture draw_rule_list(const RuleModel& model, const Scene& scene) {
  Canvas canvas(scene);
  const Rect heading = canvas.line_at(canvas.px(6), canvas.px(20));
  if (script::hides_rules(model.run)) {
    canvas.write(heading, "This lab hides which rule is off.", Color::Muted);
  } else {
    draw_switch_targets(canvas, model, heading);
  }
  const std::vector<RuleListRow> rows = rule_list_rows();
  const double pitch = canvas.px(24);
  const double top = heading.bottom() + canvas.px(4);
  const Rect area(0, top, canvas.width(), std::max(0.0, canvas.height() - top - canvas.px(3)));
  const auto visible = static_cast<std::size_t>(std::max(1.0, area.height() / pitch));
  const auto chosen = std::ranges::find(rows, &model.chosen, &RuleListRow::rule) - rows.begin();
  const std::int64_t centered = chosen - static_cast<std::int64_t>(visible / 2);
  const std::size_t first =
      scroll_list(canvas, area, scene.view.row.value_or(centered), visible, rows.size());
  Rect line = canvas.line_at(top, pitch);
  for (std::size_t i = first; i < std::min(rows.size(), first + visible); ++i) {
    const server::SafetyRuleRow& row = *rows[i].rule;
    if (rows[i].is_heading) {
      canvas.write(line.adjusted(0, canvas.px(4), 0, 0), std::string(row.area), Color::Muted,
                   Face::SmallStrong);
    } else {
      draw_rule_row(canvas, model, row, line);
    }
    line.translate(0, pitch);
  }
  // Choosing a rule must not scroll the list from under the pointer.
  for (Item& item : canvas.picture().items) {
    if (item.view_action.starts_with("rule ")) item.view_action += text(" {}", first);
  }
  return canvas.finish({});
}

}  // namespace orrery::scene
