// Draws the variables after the debugger's line as a tree, and below it the expressions that the user has typed.
#include <algorithm>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/source/code_view.h"
#include "gui/scene/source/tree_row.h"
#include "script/language/expression/evaluate.h"

namespace orrery::scene {
namespace {

struct VariableRow {
  const debugger::ShownValue* value =
      nullptr;  // null for a row that only says how much more there is
  std::string label;
  std::string fold;
  std::size_t depth = 0;
  bool is_open = false;
  std::string toggle = {};  // the fold that a click toggles, if any
};

class VariableRows {
 public:
  // `code` is that of the debugger's function.
  VariableRows(const std::set<std::string>& folds, std::span<const std::string_view> code)
      : folds_(folds), code_(code) {}

  // A small map opens by itself, and so does a value to show the parts that matter here.
  void add(VariableRow row) {
    constexpr std::size_t kSmallMap = 5;
    const debugger::ShownValue& value = *row.value;
    std::vector<VariableRow> notable;
    add_changed(row, "", row.depth + 1, notable);
    if (row.depth == 0) add_mentioned(row, notable);
    const bool is_small_map = row.depth == 0 && value.has_keys && value.parts.size() <= kSmallMap;
    const bool is_opened = folds_.contains(row.fold);
    const bool opens_by_itself = !is_opened && (is_small_map || !notable.empty());
    if (!value.parts.empty() || value.unread > 0) {
      row.toggle = opens_by_itself ? "-" + row.fold : row.fold;
      row.is_open = opens_by_itself != folds_.contains(row.toggle);
    }
    rows.push_back(row);
    if (!row.is_open) return;
    if (is_opened || is_small_map) return add_parts(row);
    std::size_t others = value.parts.size() + value.unread;
    for (const VariableRow& one : notable) {
      if (one.label == one.value->name) --others;
      add(one);
    }
    add_more(row, others, row.fold);
  }

  std::vector<VariableRow> rows;

 private:
  static VariableRow row_of_part(const VariableRow& owner, const debugger::ShownValue& part) {
    return {&part, part.name, text("{}/{}", owner.fold, debugger::fold_name(part)),
            owner.depth + 1};
  }

  // A change deep inside takes one row, as in "log.committed".
  static void add_changed(const VariableRow& owner, const std::string& path, std::size_t depth,
                          std::vector<VariableRow>& to) {
    constexpr std::size_t kMaxChanges = 6;
    for (const debugger::ShownValue& part : owner.value->parts) {
      if (to.size() == kMaxChanges || (part.was.empty() && part.parts.empty())) continue;
      VariableRow row = row_of_part(owner, part);
      row.label = debugger::path_of_part(path, *owner.value, part);
      row.depth = depth;
      part.was.empty() ? add_changed(row, row.label, depth, to) : to.push_back(row);
    }
  }

  void add_mentioned(const VariableRow& owner, std::vector<VariableRow>& to) const {
    constexpr std::ptrdiff_t kMaxMentioned = 3;
    std::ptrdiff_t count = 0;
    for (const debugger::ShownValue& part : owner.value->parts) {
      if (count == kMaxMentioned || !part.parts.empty() || !part.was.empty()) continue;
      if (mentions(owner.label + "." + part.name) || mentions(owner.label + "->" + part.name))
        to.insert(to.begin() + count++, row_of_part(owner, part));
    }
  }

  bool mentions(const std::string& path) const {
    return std::ranges::any_of(code_, [&](std::string_view line) {
      return line.contains(path) &&
             std::ranges::count(split_fields(line, " !&*()[]{},;+"), path) > 0;
    });
  }

  void add_parts(const VariableRow& owner) {
    for (const debugger::ShownValue& part : owner.value->parts) add(row_of_part(owner, part));
    const bool can_read_more = owner.value->parts.size() >= debugger::kItemsPerPage;
    add_more(owner, owner.value->unread,
             can_read_more ? debugger::next_page_fold(owner.fold, folds_) : "");
  }

  void add_more(const VariableRow& owner, std::size_t count, const std::string& toggle) {
    if (count == 0) return;
    rows.push_back({nullptr, text("{} more{}", count, toggle.empty() ? ", not recorded" : ""),
                    owner.fold, owner.depth + 1, false, toggle});
  }

  const std::set<std::string>& folds_;
  std::span<const std::string_view> code_;
};

// Returns its name and its whole value.
std::string draw_named_value(Canvas& canvas, const Rect& label, const VariableRow& row) {
  const debugger::ShownValue& value = *row.value;
  const bool has_changed = !value.was.empty();
  const std::string now = row.is_open && !has_changed ? value.text : debugger::summary_of(value);
  const std::string whole = has_changed ? text("{} \u2192 {}", value.was, now) : now;
  const Face face = has_changed ? Face::DenseStrong : Face::Dense;
  const double value_width =
      value.parts.empty() ? canvas.text_width(whole, face) + canvas.px(10) : 0;
  const double room = std::max(label.width() * 0.6, label.width() - value_width);
  const Rect name(label.left(), label.top(), room, label.height());
  double end = name.right();
  if (canvas.text_width(row.label, Face::MonoSmall) + 2 <= room) {
    end = canvas.write(name, row.label, Color::Text, Face::MonoDense);
  } else {
    canvas.write_compactly(name, row.label, Color::Text, Face::Small);
  }
  const Rect rest = from_x(label, std::min(label.right(), end + canvas.px(8)));
  const Color plain = row.is_open || value.is_unknown() ? Color::Muted : Color::Text;
  std::vector<std::string> texts{whole, now};
  if (value.is_unknown()) texts.push_back(value.text);
  // A struct's summary gives way to a shorter one, and then to none, since its parts can be opened.
  if (!value.parts.empty()) {
    texts.insert(texts.end(),
                 {debugger::summary_of(value, 20), debugger::summary_of(value, 0), ""});
  }
  canvas.write(rest, canvas.fitting(texts, rest.width(), face), has_changed ? Color::Accent : plain,
               face, Align::Right);
  return whole.empty() ? row.label : text("{} = {}", row.label, whole);
}

void draw_variable(Canvas& canvas, const Rect& line, const VariableRow& row) {
  const Rect label = tree_row_label(canvas, line);
  std::string name = text("{} in {}", row.label, row.fold);
  std::string action = row.toggle.empty() ? "" : "toggle " + row.toggle;
  if (!row.toggle.empty()) {
    draw_tree_toggle(
        canvas, line,
        {row.is_open, row.value == nullptr ? name : "the parts of " + row.label, row.toggle});
  }
  if (row.value == nullptr) {
    canvas.write(label, row.label, Color::Muted, Face::Dense);
  } else {
    name = draw_named_value(canvas, label, row);
    if (action.empty()) action = "origin " + row.fold;
  }
  canvas.picture().item({.area = label, .name = name, .view_action = action});
}

// A term of the script language wins over a variable, as in `print`.
Result<debugger::ShownValue> value_of_typed(const CodeModel& model, std::string_view typed) {
  static const probes::ValueCopy term;
  const auto parsed = script::parse_filling(typed);
  if (!parsed) return model.debugger.variable_at(typed);
  const auto value = script::evaluate(parsed->expression, model.run.terms(parsed->expression));
  if (!value) return fail(value.error());
  return debugger::ShownValue{.name = {}, .text = script::to_text(*value), .recorded = &term};
}

void draw_typed_expression(Canvas& canvas, const Rect& line, const CodeModel& model,
                           std::string_view typed) {
  const Result<debugger::ShownValue> value = value_of_typed(model, typed);
  if (value) {
    canvas.picture().item(
        {.area = line, .name = draw_named_value(canvas, line, {&*value, std::string(typed), ""})});
    return;
  }
  const bool is_absent = value.error().code == Errc::NotFound;
  const std::string why = (is_absent ? text("{} is not here; ", typed) : "") + value.error().detail;
  canvas.write(line, why, Color::Muted, Face::Dense);
  canvas.picture().item({.area = line, .name = why});
}

// At the bottom of `area`, which it shortens.
void draw_typed_expressions(Canvas& canvas, Rect& area, const CodeModel& model,
                            const std::string& typed) {
  const double pitch = canvas.px(24);
  if (area.height() < 3 * pitch) return;
  std::vector<std::string_view> expressions = split_fields(typed, ";");
  std::erase_if(expressions, [](std::string_view one) { return trimmed(one).empty(); });
  expressions.resize(
      std::min(expressions.size(), static_cast<std::size_t>(area.height() / pitch / 2)));
  area =
      area.adjusted(0, 0, 0, -pitch * static_cast<double>(expressions.size() + 1) - canvas.px(6));
  canvas.rule(area.bottom());
  Rect line = canvas.line_at(area.bottom() + canvas.px(4), pitch);
  for (const std::string_view one : expressions) {
    draw_typed_expression(canvas, line, model, trimmed(one));
    line.translate(0, pitch);
  }
  canvas.field({.area = line, .verb = "filter", .text = typed, .placeholder = "Add an expression"},
               {});
}

std::span<const std::string_view> code_of_function_at(const debugger::SourcePlace& place) {
  const debugger::SourceFunction* function =
      place.file == nullptr ? nullptr : place.file->function_at(place.line);
  if (function == nullptr) return {};
  return place.file->lines().first(function->last_line).subspan(function->first_line - 1);
}

}  // namespace

Picture draw_values(const CodeModel& model, const Scene& scene) {
  Canvas canvas(scene);
  Rect area(0, canvas.px(5), canvas.width(), canvas.height() - canvas.px(8));
  if (const auto& other = model.run.lines().goroutine()) {
    canvas.empty_state(area, to_text(*other) + " is not running.",
                       "Line back shows its last values.");
    return canvas.finish({});
  }
  const std::optional<debugger::StopIndex> cursor = model.debugger.cursor();
  if (!cursor) {
    canvas.empty_state(area, "No code has run here.", "Take a step to see its values.");
    return canvas.finish({});
  }
  const std::vector<debugger::ShownValue> values = model.debugger.variables(scene.view.opened);
  VariableRows tree(scene.view.opened,
                    code_of_function_at(model.debugger.trace().place_of(*cursor)));
  for (const debugger::ShownValue& one : values)
    tree.add({&one, one.name, debugger::fold_name(one)});
  const std::vector<VariableRow>& rows = tree.rows;
  draw_typed_expressions(canvas, area, model, scene.view.filter);
  if (rows.empty()) {
    canvas.empty_state(area, "No variables yet.", "Step over this line, or into it.");
  } else {
    const auto changed = std::ranges::find_if(rows, [](const VariableRow& row) {
      return row.value != nullptr && !row.value->was.empty();
    });
    draw_tree_rows(
        canvas, scene, area, rows.size(), changed == rows.end() ? 0 : changed - rows.begin(),
        [&](std::size_t i, const Rect& line) {
          draw_variable(canvas,
                        indented(line, canvas.px(kTreeIndent) * static_cast<double>(rows[i].depth)),
                        rows[i]);
        });
  }
  const debugger::LineStop& stop = model.debugger.trace().stops()[*cursor];
  const std::string_view name = model.debugger.trace().recording().calls[stop.call].name;
  return canvas.finish(text("{}, after line {}", name.substr(name.rfind(':') + 1), stop.line));
}

}  // namespace orrery::scene
