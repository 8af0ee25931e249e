// Draws an external program's state: its variables and what it has saved.
#include <algorithm>

#include "base/json_string.h"
#include "base/text.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/program/program_views.h"
#include "sim/invariants/program_diagnostics.h"

namespace orrery::scene {
namespace {

using external_node::NamedValues;

std::string column_title(const server::Member& member) {
  if (member.up()) return text("n{}", member.no());
  return text("n{} ({})", member.no(), member.panic_text().empty() ? "down" : "failed");
}

// A member that failed keeps its variables, because they explain the failure.
NamedValues variables_of(const script::Interpreter& run, const sim::World& world,
                         std::uint32_t no) {
  if (no > world.member_count() || world.member(no).status() == server::Status::Down) return {};
  return run.tracer().last_event(world, no).named_values();
}

void draw_variable_actions(Canvas& canvas, const Rect& area, const ValueCell& selected,
                           const ValueColumn& column) {
  constexpr std::size_t kLongest = 400;
  const auto value = external_node::value_at(column.now, selected.path);
  const std::string description =
      truncate_text(text("n{} {} = {}", selected.member, selected.path,
                         value ? external_node::value_text(*value) : "unknown"),
                    kLongest);
  Rect line = canvas.line_at(area.top() + canvas.px(3), canvas.px(19));
  canvas.write(line, description, Color::Text, Face::MonoDense);
  canvas.picture().item({.area = line, .name = description});
  line.translate(0, canvas.px(19));
  const std::string term = text("n{}.var({})", selected.member, json_string(selected.path));
  const auto action = [&](const char* label, const char* command) {
    canvas.link(line, label,
                {.name = text("{}: {}", label, term), .command = text("{} {}", command, term)});
  };
  action("Go to last change", "last-change");
  action("Break when this changes", "break change");
  action("Pin", "pin");
}

NamedValues saved_values(const sim::World& world, std::uint32_t no) {
  NamedValues out;
  if (no > world.member_count() || world.member(no).program() == nullptr) return out;
  for (const auto& [key, value] : world.member(no).program()->disk) out.emplace_back(key, value);
  return out;
}

// Empty if nothing is being written.
std::string pending_saves_text(const server::Member& member) {
  constexpr std::size_t kLongest = 300;
  std::vector<std::string> saves;
  for (const server::ProgramOperation& operation : member.program()->waiting) {
    for (const server::ProgramSave& save : operation.saves) {
      saves.push_back(save.value.empty()
                          ? "delete " + save.key
                          : text("{} = {}", save.key, external_node::value_text(save.value)));
    }
  }
  if (saves.empty() || !member.up()) return {};
  return truncate_text(
      text("n{} is still writing, so a crash loses: {}", member.no(), joined(saves, "; ")),
      kLongest);
}

void draw_variables_hint(Canvas& canvas, double top, const std::string& error) {
  const Rect line = canvas.line_at(top + canvas.px(2), canvas.px(20));
  const std::string hint =
      canvas.fitting({"Click a value to pin it, break on it or go to its last change.",
                      "Click a value to pin it or break on it."},
                     line.width(), Face::Small);
  canvas.picture().say(line, error.empty() ? hint : error,
                       error.empty() ? Color::Muted : Color::Bad, Face::Small);
}

}  // namespace

Picture draw_notice(const Scene& scene, const std::string& heading,
                    const std::string& explanation) {
  Canvas canvas(scene);
  canvas.empty_state(Rect(Point(), scene.viewport_size), heading, explanation);
  return canvas.finish({});
}

Picture draw_program_variables(const script::Interpreter& run, std::uint32_t active_member,
                               const ValueCell& selected, const Scene& scene) {
  std::vector<ValueColumn> columns;
  std::string error;
  // A run that was just opened has nothing to compare with but its last step.
  const std::size_t position = run.timeline().position();
  const bool is_opened = position > 0 && scene.before.steps() == scene.now.steps();
  const sim::World before =
      is_opened ? sim::Timeline(run.timeline()).world_at(position - 1) : scene.before;
  for (std::uint32_t no = 1; no <= scene.now.member_count(); ++no) {
    columns.push_back({.title = column_title(scene.now.member(no)),
                       .now = variables_of(run, scene.now, no),
                       .before = variables_of(run, before, no),
                       .is_active = no == active_member});
    // A first report is not a change of every variable.
    if (columns.back().before.empty()) columns.back().before = columns.back().now;
    if (error.empty()) error = run.tracer().last_event(scene.now, no).error;
  }
  if (std::ranges::all_of(columns, [](const ValueColumn& one) { return one.before.empty(); })) {
    return draw_notice(scene, "The program has reported no variables.",
                       error.empty() ? "Take a step. Any field of a `show` effect appears here."
                                     : "It cannot be traced: " + error);
  }
  Canvas canvas(scene);
  const bool has_selection = selected.member >= 1 && selected.member <= columns.size();
  const double foot = std::max(0.0, canvas.height() - canvas.px(has_selection ? 44 : 24));
  const std::size_t changed =
      draw_value_tree(canvas, scene, Rect(0, canvas.px(3), canvas.width(), foot - canvas.px(3)),
                      columns, &selected);
  canvas.rule(foot);
  if (has_selection) {
    draw_variable_actions(canvas, Rect(0, foot, canvas.width(), canvas.height() - foot), selected,
                          columns[selected.member - 1]);
  } else {
    const std::string error_message = error.empty() ? invariants::misnamed_field_hint(scene.now)
                                                    : "Only the fields of `show`, because " + error;
    draw_variables_hint(canvas, foot, error_message);
  }
  return canvas.finish(changed == 0 ? "" : text("{} changed", changed));
}

Picture draw_program_storage(const Scene& scene) {
  Canvas canvas(scene);
  std::vector<ValueColumn> columns;
  double bottom = canvas.height() - canvas.px(4);
  for (std::uint32_t no = scene.now.member_count(); no >= 1; --no) {
    columns.insert(columns.begin(), {.title = column_title(scene.now.member(no)),
                                     .now = saved_values(scene.now, no),
                                     .before = saved_values(scene.before, no)});
    const std::string pending = pending_saves_text(scene.now.member(no));
    if (pending.empty() || bottom < canvas.height() / 2) continue;
    bottom -= canvas.px(19);
    canvas.picture().say(canvas.line_at(bottom, canvas.px(19)), pending, Color::Warn, Face::Dense);
  }
  const Rect area(0, canvas.px(3), canvas.width(), std::max(0.0, bottom - canvas.px(3)));
  if (std::ranges::all_of(columns, [](const ValueColumn& one) { return one.now.empty(); })) {
    canvas.empty_state(area, "The program has saved nothing.",
                       "Only the keys of its `save` effects survive a crash.");
  } else {
    (void)draw_value_tree(canvas, scene, area, columns);
  }
  return canvas.finish("what your program has saved");
}

}  // namespace orrery::scene
