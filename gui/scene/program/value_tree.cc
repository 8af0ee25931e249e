#include "gui/scene/program/value_tree.h"

#include <algorithm>
#include <map>

#include "base/text.h"
#include "gui/scene/base/scroll_list.h"
#include "gui/scene/base/utf8_text.h"

namespace orrery::scene {
namespace {

using external_node::children_of;

// One member's value as JSON; empty where it does not exist.
struct ValueChange {
  std::string now;
  std::string before;

  bool has_changed() const { return now != before; }
};

struct ValueRow {
  std::string name;
  std::string path;
  std::size_t depth = 0;
  std::vector<ValueChange> cells;

  bool has_changed() const { return std::ranges::any_of(cells, &ValueChange::has_changed); }
  bool has_children() const {
    return std::ranges::any_of(cells, [](const ValueChange& one) {
      return one.now.size() > 2 && (one.now.front() == '{' || one.now.front() == '[');
    });
  }
};

void add_value_rows(const std::vector<ValueColumn>& columns, const ValueRow* parent,
                    const ViewState& view, std::vector<ValueRow>& rows) {
  std::map<std::string, std::vector<ValueChange>, decltype(&external_node::is_name_before)> named(
      external_node::is_name_before);
  for (std::size_t i = 0; i < columns.size(); ++i) {
    const auto cell = [&](const std::string& name) -> ValueChange& {
      return named.try_emplace(name, columns.size()).first->second[i];
    };
    for (const auto& [name, value] : columns[i].now) cell(name).now = value;
    for (const auto& [name, value] : columns[i].before) cell(name).before = value;
  }
  for (auto& [name, cells] : named) {
    const ValueRow row{.name = name,
                       .path = parent == nullptr ? name : parent->path + "." + name,
                       .depth = parent == nullptr ? 0 : parent->depth + 1,
                       .cells = std::move(cells)};
    rows.push_back(row);
    if (!view.opened.contains(row.path)) continue;
    std::vector<ValueColumn> inner;
    inner.reserve(columns.size());
    for (const ValueChange& one : row.cells) {
      inner.push_back(
          {.title = {}, .now = children_of(one.now), .before = children_of(one.before)});
    }
    add_value_rows(inner, &row, view, rows);
  }
}

// From the longest form of a value to the shortest.
std::vector<std::string> value_forms(const std::string& json) {
  constexpr std::size_t kLongest = 300;
  if (json.empty()) return {"\u2013"};
  std::vector<std::string> out{truncate_text(external_node::value_text(json), kLongest)};
  if (const std::size_t count = children_of(json).size(); count > 0) {
    out.push_back(counted(count, json.front() == '{' ? "key" : "item"));
  }
  return out;
}

// Until the reader scrolls, the list moves just far enough to show the selected value.
std::size_t first_row_for(const ValueCell* selected, const std::vector<ValueRow>& rows,
                          std::size_t visible) {
  if (selected == nullptr) return 0;
  const auto row = std::ranges::find(rows, selected->path, &ValueRow::path);
  const auto at = static_cast<std::size_t>(row - rows.begin());
  return row == rows.end() || at < visible ? 0 : at + 1 - visible;
}

class ValueTreePainter {
 public:
  ValueTreePainter(Canvas& canvas, const std::vector<ValueRow>& rows, std::size_t columns)
      : canvas_(canvas) {
    double widest = canvas.px(40);
    for (const ValueRow& row : rows) {
      widest = std::max(widest, canvas.text_width(row.name, Face::Dense) + indent_of(row));
    }
    left_ = std::min(widest + canvas.px(12), canvas.width() * 0.34);
    pitch_ = std::max(0.0, canvas.width() - left_ - canvas.px(10)) / static_cast<double>(columns);
  }

  double row_height() const { return canvas_.px(has_two_lines() ? 25 : 19); }

  void write(const Rect& at, const std::string& text, Color color, Face face) {
    if (has_two_lines()) return canvas_.write_compactly(at, text, color, face);
    canvas_.write(at, text, color, face);
  }

  Rect cell_at(const Rect& line, std::size_t column) const {
    return {left_ + pitch_ * static_cast<double>(column), line.top(),
            std::max(0.0, pitch_ - canvas_.px(6)), line.height()};
  }

  void draw_name(const ValueRow& row, const Rect& line, bool is_open) {
    const Rect at(indent_of(row), line.top(), std::max(0.0, left_ - indent_of(row) - 4),
                  line.height());
    write(at, row.name, Color::Text, Face::Dense);
    Item item{.area = Rect(0, line.top(), left_, line.height()), .name = row.path};
    if (row.has_children()) {
      canvas_.write(Rect(at.left() - canvas_.px(13), at.top(), canvas_.px(12), at.height()),
                    is_open ? "\u2212" : "+", Color::Accent, Face::DenseStrong, Align::Centre);
      item.name += is_open ? "; a click closes it" : "; a click opens it";
      item.view_action = "toggle " + row.path;
    }
    canvas_.picture().item(std::move(item));
  }

  // Returns the whole value in words.
  std::string draw_value(const ValueChange& value, const Rect& at) {
    std::vector<std::string> forms = value_forms(value.now);
    if (value.has_changed()) {
      const std::vector<std::string> before = value_forms(value.before);
      const std::vector<std::string> now = forms;
      forms = {before.front() + " \u2192 " + now.front(), "\u2192 " + now.front()};
      if (before.back() != now.back()) forms.push_back(before.back() + " \u2192 " + now.back());
      forms.push_back(now.back());
    }
    const Face face = value.has_changed() ? Face::DenseStrong : Face::Dense;
    const Color default_color = value.now.empty() ? Color::Muted : Color::Text;
    write(at, canvas_.fitting(forms, at.width() - 1, face),
          value.has_changed() ? Color::Accent : default_color, face);
    return forms.front();
  }

 private:
  // Narrow columns have no room for a word such as "candidate" on one line.
  bool has_two_lines() const { return pitch_ < canvas_.px(66); }

  double indent_of(const ValueRow& row) const {
    return canvas_.px(21 + 12 * static_cast<double>(row.depth));
  }

  Canvas& canvas_;
  double left_ = 0;   // of the first member's column
  double pitch_ = 0;  // of the columns
};

}  // namespace

std::size_t draw_value_tree(Canvas& canvas, const Scene& scene, const Rect& area,
                            const std::vector<ValueColumn>& columns, const ValueCell* selected) {
  std::vector<ValueRow> rows;
  add_value_rows(columns, nullptr, scene.view, rows);
  ValueTreePainter painter(canvas, rows, columns.size());
  const double height = painter.row_height();
  Rect line(0, area.top(), area.width(), height);
  for (std::size_t i = 0; i < columns.size(); ++i) {
    painter.write(painter.cell_at(line, i), columns[i].title,
                  columns[i].is_active ? Color::Accent : Color::Text, Face::DenseStrong);
  }
  const Rect body = area.adjusted(0, height, 0, 0);
  const auto visible = static_cast<std::size_t>(std::max(1.0, body.height() / height));
  const std::size_t first =
      scroll_list(canvas, body, scene.view.row.value_or(first_row_for(selected, rows, visible)),
                  visible, rows.size());
  for (std::size_t at = first; at < std::min(rows.size(), first + visible); ++at) {
    const ValueRow& row = rows[at];
    line.translate(0, height);
    if (row.has_changed()) {
      canvas.picture().round(line.adjusted(canvas.px(4), 1, -canvas.px(10), -1), kTouchedTint);
    }
    painter.draw_name(row, line, scene.view.opened.contains(row.path));
    for (std::uint32_t no = 1; no <= columns.size(); ++no) {
      const Rect cell = painter.cell_at(line, no - 1);
      if (selected != nullptr && *selected == ValueCell{no, row.path}) {
        canvas.outline(cell.adjusted(-canvas.px(3), 0, canvas.px(2), 0), Color::None, Color::Accent,
                       1, false);
      }
      const std::string value_text = painter.draw_value(row.cells[no - 1], cell);
      canvas.picture().item(
          {.area = cell,
           .name = text("n{} {}: {}", no, row.path, value_text),
           .view_action = selected == nullptr ? "" : text("select {} {}", no, row.path)});
    }
  }
  return static_cast<std::size_t>(std::ranges::count_if(
      rows, [](const ValueRow& row) { return row.depth == 0 && row.has_changed(); }));
}

}  // namespace orrery::scene
