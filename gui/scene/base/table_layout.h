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
  double chars = 8;  // its width, or more where its title needs that
  bool right = false;
};

struct Cell {
  std::string words = {};
  Color color = Color::Text;
  Color fill = Color::None;
  Face face = Face::Normal;
};

class TableLayout {
 public:
  // Sentences are broken where the room ends, but have room for so many characters at least.
  explicit TableLayout(const Scene& scene, double least_chars = 24);

  // Words over the whole width, in as many lines as they need.
  void line(const std::string& words, Color color = Color::Text, Face face = Face::Normal);
  // Small and muted: what a reader should know.
  void hint(const std::string& words) { line(words, Color::Muted, Face::Small); }
  // So many characters from the left.
  void paragraph(const std::string& words, Color color, double indent);
  void gap() { y_ += scene_.metrics.gap * 2; }
  void head(std::vector<Column> columns);
  // requires: as many cells as columns, or fewer. `item.area` is set here; without a name the cells are it.
  void row(const std::vector<Cell>& cells, Item item = {});

  // For what is drawn by hand: from y() down, over room() from the left margin on; then skip() it.
  Picture& picture() { return picture_; }
  Writer writer() { return {picture_, scene_.metrics}; }
  double y() const { return y_; }
  double room() const { return room_; }
  void skip(double height) { y_ += height; }

  // As large as what was written, or as wide as that.
  Picture finish(double least_width = 0);

 private:
  bool seen(double height) const;

  const Scene& scene_;
  double room_;
  Picture picture_;
  std::vector<Column> columns_;
  std::vector<double> widths_;  // of the columns
  double y_ = 0;
  double width_ = 0;
};

// A member's number: it is marked where it has changed, as in every view, and where members don't have the same.
// requires: the member is up
Cell figure_cell(const Scene& scene, std::uint32_t member,
                 std::uint64_t (*of)(const server::VolatileState& run));
// The name of a row that may be new, or have changed.
Cell name_cell(const std::string& name, Change change);

}  // namespace orrery::scene
