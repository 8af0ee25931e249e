#include "gui/scene/base/row_list.h"

#include <algorithm>

#include "base/containers/counting.h"
#include "base/text.h"
#include "gui/scene/base/word_wrap.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kListLine = 16;
constexpr double kListFooter = 24;
constexpr double kListGap = 12;
constexpr double kPaintedColumn = 90;
// Later rows of a table do not widen its columns, and wrap if they must.
constexpr std::size_t kMeasuredRows = 200;

}  // namespace

void RowList::heading(const std::string& title, const std::string& detail, Ref ref) {
  ListRow row{
      .kind = ListRow::Kind::Heading,
      .cells = {{title, Color::Text, Face::DenseStrong}},
      .item = {.name = detail.empty() ? title : title + ": " + detail, .ref = std::move(ref)}};
  if (!detail.empty()) row.cells.push_back({detail, Color::Muted});
  rows_.push_back(std::move(row));
}

void RowList::note(const std::string& text, Color color) {
  rows_.push_back({.cells = {{text, color}}, .item = {.name = text}});
}

void RowList::link(const std::string& label, std::string view_action) {
  rows_.push_back({.cells = {{label, Color::Accent, Face::DenseStrong}},
                   .item = {.name = label, .view_action = std::move(view_action)}});
}

void RowList::columns(const std::vector<std::string>& titles) {
  tables_.push_back({titles, std::vector<double>(titles.size())});
  std::vector<ListCell> cells;
  cells.reserve(titles.size());
  for (const std::string& title : titles) cells.push_back({title, Color::Muted, Face::Small});
  row(std::move(cells));
  rows_.back().kind = ListRow::Kind::Titles;
}

void RowList::row(std::vector<ListCell> cells, Item item, bool is_touched) {
  ListTable& table = tables_.back();
  for (std::size_t i = 0; i < cells.size() && table.rows < kMeasuredRows; ++i) {
    if (cells[i].paint) table.painted_column = i;
    const double width = cells[i].paint ? canvas_.px(kPaintedColumn)
                                        : canvas_.text_width(cells[i].text, cells[i].face);
    table.widths[i] = std::max(table.widths[i], width + canvas_.px(kListGap));
  }
  ++table.rows;
  if (is_touched) followed_ = rows_.size();
  rows_.push_back({.kind = ListRow::Kind::Cells,
                   .cells = std::move(cells),
                   .item = std::move(item),
                   .table = tables_.size() - 1,
                   .is_touched = is_touched});
}

void RowList::drawing(double height, PaintArea paint) {
  rows_.push_back({.cells = {{.paint = std::move(paint)}}, .height = canvas_.px(height)});
}

std::size_t RowList::fold_earlier(const std::string& fold, std::size_t count, std::size_t shown,
                                  const std::string& noun) {
  if (count <= shown) return 0;
  const bool is_open = scene_.view.opened.contains(fold);
  link(is_open ? text("Hide the earlier {}s", noun) : counted(count - shown, "earlier " + noun),
       "toggle " + fold);
  return is_open ? 0 : count - shown;
}

// Narrow columns keep their width, and the wide ones share the rest equally.
void RowList::fit_columns(ListTable& table) const {
  std::vector<std::size_t> order = counting(table.widths.size());
  std::ranges::stable_sort(order, {}, [&](std::size_t column) { return table.widths[column]; });
  double rest = canvas_.width() - canvas_.px(18);
  for (std::size_t i = 0; i < order.size(); ++i) {
    double& width = table.widths[order[i]];
    width = std::min(width, rest / static_cast<double>(order.size() - i));
    rest -= width;
  }
  const double extra = std::min(canvas_.px(kListGap), rest / static_cast<double>(order.size()));
  for (double& width : table.widths) width += extra;
  table.widths[table.painted_column.value_or(order.size() - 1)] +=
      rest - extra * static_cast<double>(order.size());
}

// Includes the gap after the cell.
double RowList::cell_width(const ListRow& row, std::size_t column) const {
  if (row.kind == ListRow::Kind::Cells || row.kind == ListRow::Kind::Titles)
    return tables_[row.table].widths[column];
  const double whole = canvas_.width() - canvas_.px(18);
  if (row.cells.size() == 1) return whole;
  const double title = std::min(
      whole * 0.6, canvas_.text_width(row.cells[0].text, row.cells[0].face) + canvas_.px(kListGap));
  return column == 0 ? title : whole - title;
}

std::vector<std::string> RowList::cell_lines(const ListRow& row, std::size_t column) const {
  const ListCell& cell = row.cells[column];
  return wrapped(*scene_.metrics.measurer, cell.text, cell.face,
                 cell_width(row, column) - canvas_.px(kListGap / 2) - 1);
}

double RowList::height_of(const ListRow& row) const {
  if (row.height > 0) return row.height;
  std::size_t lines = 1;
  for (std::size_t i = 0; i < row.cells.size(); ++i)
    lines = std::max(lines, cell_lines(row, i).size());
  return canvas_.px(kListLine * static_cast<double>(lines) +
                    (row.kind == ListRow::Kind::Heading ? 10 : 4));
}

// The first row of the page that ends with the row `last`.
std::size_t RowList::first_of_page(std::size_t last, double height) const {
  for (std::size_t end = std::min(last + 1, rows_.size()); end > 0; --end) {
    height -= height_of(rows_[end - 1]);
    if (height < 0) return std::min(end, last);
  }
  return 0;
}

std::string RowList::name_of(const ListRow& row) const {
  if (row.kind != ListRow::Kind::Cells || !row.item.name.empty()) return row.item.name;
  std::vector<std::string> parts;
  for (std::size_t i = 0; i < row.cells.size(); ++i) {
    if (!row.cells[i].text.empty())
      parts.push_back(text("{} {}", tables_[row.table].titles[i], row.cells[i].text));
  }
  return joined(parts, ", ");
}

void RowList::draw_row(const ListRow& row, const Rect& area) {
  const bool is_heading = row.kind == ListRow::Kind::Heading;
  const Highlight highlight{
      row.is_touched, row.item.ref.kind != Ref::Kind::Nothing && row.item.ref == scene_.selected};
  const Rect band =
      area.adjusted(-canvas_.px(6), is_heading ? canvas_.px(4) : 0, canvas_.px(6), -1);
  const Color fill = is_heading && !highlight.related ? Color::Faint : highlight.tint();
  if (fill != Color::None) canvas_.picture().round(band, fill);
  if (const std::string name = name_of(row); !name.empty()) {
    Item item = row.item;
    item.area = band;
    item.name = name + highlight.suffix();
    canvas_.picture().item(std::move(item));
  }
  double x = area.left();
  for (std::size_t i = 0; i < row.cells.size(); x += cell_width(row, i++)) {
    const ListCell& cell = row.cells[i];
    Rect line(x, band.top() + canvas_.px(2), cell_width(row, i) - canvas_.px(kListGap / 2),
              canvas_.px(kListLine));
    if (cell.paint) cell.paint(row.height > 0 ? area : line);
    for (const std::string& one : cell_lines(row, i)) {
      if (line.bottom() <= area.bottom()) canvas_.write(line, one, cell.color, cell.face);
      line.translate(0, line.height());
    }
  }
}

Rect RowList::draw() {
  canvas_.forbid_zoom();
  for (ListTable& table : tables_) fit_columns(table);
  const double bottom = canvas_.height() - canvas_.px(kListFooter);
  const auto max_first = static_cast<std::int64_t>(first_of_page(rows_.size() - 1, bottom));
  const std::int64_t first = std::min(
      max_first,
      scene_.view.row.value_or(static_cast<std::int64_t>(first_of_page(followed_, bottom))));
  std::int64_t end = first;
  for (double y = 0; end < std::ssize(rows_); ++end) {
    const ListRow& row = rows_[static_cast<std::size_t>(end)];
    const double height = std::min(height_of(row), bottom);
    if (height <= 0 || y + height > bottom + 1e-6) break;
    draw_row(row, canvas_.line_at(y, height));
    y += height;
  }
  canvas_.scroll_rows({first, 0, max_first, std::max<std::int64_t>(1, end - first)});
  canvas_.tools_rule(bottom);
  Rect footer = canvas_.line_at(bottom + 1, canvas_.px(kListFooter - 2));
  canvas_.controls(footer);
  return footer;
}

}  // namespace orrery::scene
