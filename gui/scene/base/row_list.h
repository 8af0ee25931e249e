// RowList lays out a view that consists of sections with tables. Columns are as wide as their contents, text wraps
// where the panel is too narrow, and the rows scroll above a footer. Only the rows on screen are drawn.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "gui/scene/base/canvas.h"

namespace orrery::scene {

using PaintArea = std::function<void(const Rect& area)>;

struct ListCell {
  std::string text = {};
  Color color = Color::Text;
  Face face = Face::Dense;
  PaintArea paint = {};  // a gauge or a bar, in place of text; its column gets the spare width
};

class RowList {
 public:
  explicit RowList(const Scene& scene) : scene_(scene), canvas_(scene) {}

  Canvas& canvas() { return canvas_; }

  void heading(const std::string& title, const std::string& detail = {}, Ref ref = {});
  void note(const std::string& text, Color color = Color::Muted);
  // Starts a table, which continues across headings and notes.
  void columns(const std::vector<std::string>& titles);
  // An item without a name is named after its cells. requires: at most one cell for each column
  void row(std::vector<ListCell> cells, Item item = {}, bool is_touched = false);
  // `height` is for a text size of 100 %.
  void drawing(double height, PaintArea paint);
  // Adds a link that stands for all but the last `shown` of `count` rows. Returns how many rows to skip.
  std::size_t fold_earlier(const std::string& fold, std::size_t count, std::size_t shown,
                           const std::string& noun);
  void link(const std::string& label, std::string view_action);

  // Until the user scrolls, the last touched row is on screen. Returns the free part of the footer.
  Rect draw();

 private:
  struct ListRow {
    enum class Kind : std::uint8_t { Heading, Wide, Titles, Cells };
    Kind kind = Kind::Wide;
    std::vector<ListCell> cells = {};
    Item item = {};
    std::size_t table = 0;
    double height = 0;  // of a drawing
    bool is_touched = false;
  };

  struct ListTable {
    std::vector<std::string> titles;
    std::vector<double> widths;
    std::size_t rows = 0;
    std::optional<std::size_t> painted_column = {};
  };

  void fit_columns(ListTable& table) const;
  double cell_width(const ListRow& row, std::size_t column) const;
  std::vector<std::string> cell_lines(const ListRow& row, std::size_t column) const;
  double height_of(const ListRow& row) const;
  std::size_t first_of_page(std::size_t last, double height) const;
  std::string name_of(const ListRow& row) const;
  void draw_row(const ListRow& row, const Rect& area);

  const Scene& scene_;
  Canvas canvas_;
  std::vector<ListRow> rows_;
  std::vector<ListTable> tables_;
  std::size_t followed_ = 0;
};

}  // namespace orrery::scene
