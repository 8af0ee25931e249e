// TableLayout lays out sentences and table rows from top to bottom for the tabular views. Each row is an item, so it
// can be selected and read by a screen reader. Rows outside the viewport are skipped.
#pragma once

#include <string>
#include <vector>

#include "gui/scene/base/scene.h"
#include "gui/scene/base/word_wrap.h"

namespace orrery::scene {

struct Column {
  std::string title;
  double chars = 8;  // width in characters, widened for the title
  bool right = false;
};

struct Cell {
  std::string text = {};
  Color color = Color::Text;
  Color fill = Color::None;
  Face face = Face::Normal;
};

class TableLayout {
 public:
  // Text wraps at the available width, but at no fewer than `least_chars` characters.
  explicit TableLayout(const Scene& scene, double least_chars = 24);

  // Adds a full-width line of text, wrapped as needed.
  void line(const std::string& text, Color color = Color::Text, Face face = Face::Normal);
  // Adds a hint in small muted text.
  void hint(const std::string& text) { line(text, Color::Muted, Face::Small); }
  // `indent` is in characters.
  void paragraph(const std::string& text, Color color, double indent);
  void gap() { y_ += scene_.metrics.gap * 2; }
  void head(std::vector<Column> columns);
  // Sets `item.area`. An item without a name is named after its cells.
  // requires: no more cells than columns
  void row(const std::vector<Cell>& cells, Item item = {});

  // For custom drawing: draw below y(), within available_width() of the left margin, and then call skip().
  Picture& picture() { return picture_; }
  WordWrapper writer() { return {picture_, scene_.metrics}; }
  double y() const { return y_; }
  double available_width() const { return available_width_; }
  void skip(double height) { y_ += height; }

  // Returns the picture, sized to its contents and at least `least_width` wide.
  Picture finish(double least_width = 0);

 private:
  bool seen(double height) const;

  const Scene& scene_;
  double available_width_;
  Picture picture_;
  std::vector<Column> columns_;
  std::vector<double> widths_;  // of the columns
  double y_ = 0;
  double width_ = 0;
};

}  // namespace orrery::scene
