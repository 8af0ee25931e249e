#include "gui/scene/base/table_layout.h"

#include <algorithm>

#include "gui/scene/base/utf8_text.h"

namespace orrery::scene {

TableLayout::TableLayout(const Scene& scene, double least_chars)
    : scene_(scene),
      available_width_(std::max(scene.viewport_size.width() - 2 * scene.metrics.gap,
                                scene.metrics.ch * least_chars)),
      y_(scene.metrics.gap) {}

bool TableLayout::seen(double height) const {
  return y_ <= scene_.visible.bottom() && y_ + height >= scene_.visible.top();
}

void TableLayout::line(const std::string& text, Color color, Face face) {
  y_ += writer().write({scene_.metrics.gap, y_}, available_width_, text, color, face) + 2;
  width_ = std::max(width_, std::min(available_width_, scene_.metrics.measurer->width(text, face)));
}

void TableLayout::paragraph(const std::string& text, Color color, double indent) {
  const Metrics& m = scene_.metrics;
  const double left = m.gap + indent * m.ch;
  const double available_width = std::max(scene_.viewport_size.width() - left - m.gap, m.ch * 24);
  y_ += writer().write({left, y_}, available_width, text, color) + 2;
}

void TableLayout::head(std::vector<Column> columns) {
  columns_ = std::move(columns);
  std::vector<Cell> cells;
  std::vector<std::string> titles;
  widths_.clear();
  double wide = 0;
  for (const Column& column : columns_) {
    cells.push_back({.text = column.title, .color = Color::Muted, .face = Face::Small});
    titles.push_back(column.title);
    widths_.push_back(std::max(column.chars * scene_.metrics.ch,
                               scene_.metrics.measurer->width(column.title, Face::Small) + 2));
    wide += widths_.back() + 2 * scene_.metrics.gap;
  }
  // The last column, which holds lists, gets the spare width.
  const double spare = scene_.viewport_size.width() - wide - 2 * scene_.metrics.gap;
  if (spare > 0 && !columns_.back().right) {
    widths_.back() += spare;
    wide += spare;
  }
  row(cells, {.area = {}, .name = joined(titles, ", ")});
  picture_.line(Point(scene_.metrics.gap, y_ - 1), Point(scene_.metrics.gap + wide, y_ - 1),
                Color::Frame);
  width_ = std::max(width_, wide);
}

void TableLayout::row(const std::vector<Cell>& cells, Item item) {
  const Metrics& m = scene_.metrics;
  const double high = m.line + 3;
  if (!seen(high)) {
    y_ += high;
    return;
  }
  double x = m.gap;
  std::vector<std::string> cell_texts;
  for (std::size_t i = 0; i < cells.size() && i < columns_.size(); ++i) {
    const double wide = widths_[i];
    const Rect at(x, y_ + 1, wide, m.line);
    if (cells[i].fill != Color::None) picture_.box(at, cells[i].fill);
    picture_.text(at, cells[i].text, cells[i].color, cells[i].face,
                  columns_[i].right ? Align::Right : Align::Left);
    if (!cells[i].text.empty()) cell_texts.push_back(columns_[i].title + " " + cells[i].text);
    x += wide + 2 * m.gap;
  }
  item.area = Rect(m.gap, y_, x - m.gap, high);
  if (item.name.empty()) item.name = joined(cell_texts, ", ");
  picture_.item(std::move(item));
  y_ += high;
}

Picture TableLayout::finish(double least_width) {
  const double gap = scene_.metrics.gap;
  picture_.size = Size(std::max(width_, least_width) + 2 * gap, y_ + gap);
  return std::move(picture_);
}

}  // namespace orrery::scene
