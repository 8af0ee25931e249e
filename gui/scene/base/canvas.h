// Canvas holds what the debugger's views have in common: a picture exactly as large as its panel,
// measured text, links, the filter box, and the gestures and buttons for scrolling and zooming.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "gui/scene/base/scene.h"

namespace orrery::scene {

// The smallest panel that the views lay themselves out for, at a text size of 100 %. In a smaller
// one, whatever does not fit is left out.
inline constexpr Size kSmallestPanel{240, 120};

// The two highlights, which are the same in every view. Blue is now, and what is selected.
inline constexpr Color kTouchedTint = Color::SelectedTint;
inline constexpr Color kRelatedTint = Color::SelectedTint;
// Item names end with these, so that the highlights reach screen readers and copied text.
inline constexpr const char* kTouchedSuffix = "; touched by this step";
inline constexpr const char* kRelatedSuffix = "; in the selection";
// The names of the items that scroll by a page.
inline constexpr const char* kPreviousPage = "Previous page";
inline constexpr const char* kNextPage = "Next page";

struct Highlight {
  bool touched = false;  // by the last step
  bool related = false;  // it is selected, or a counterpart of what is

  Color tint() const {
    if (related) return kRelatedTint;
    return touched ? kTouchedTint : Color::None;
  }
  std::string suffix() const {
    return std::string(related ? kRelatedSuffix : "") + (touched ? kTouchedSuffix : "");
  }
};

// A position between two limits, and how much of the range is visible at once.
struct ScrollRange {
  std::int64_t position = 0;
  std::int64_t least = 0;
  std::int64_t max = 0;
  std::int64_t page = 1;
};

struct LogCellLook {
  std::string label;
  std::uint64_t term = 0;
  bool is_solid = true;  // otherwise pale and dashed
  bool is_selected = false;
};

// The part of `line` from `x` on.
inline Rect from_x(const Rect& line, double x) {
  return {x, line.top(), line.right() - x, line.height()};
}

class Canvas {
 public:
  explicit Canvas(const Scene& scene);

  Picture& picture() { return picture_; }
  double width() const { return picture_.size.width(); }
  double height() const { return picture_.size.height(); }
  // At rest, text boxes and the buttons of controls() are not painted, unless they are in use. They keep
  // their room and their items, so that nothing moves when they appear.
  bool is_at_rest() const { return scene_.is_at_rest; }
  // Scales a length that is given for a text size of 100 %.
  double px(double pixels) const { return pixels * scale_; }
  const TextMeasurer& measurer() const { return *scene_.metrics.measurer; }
  double text_width(const std::string& text, Face face) const;
  // The panel's width within its side margins.
  Rect line_at(double top, double height) const;

  // Writes one line and returns where it ends. Text that is too long gets a small face if it fits in that, and the
  // painter elides it otherwise.
  double write(const Rect& at, const std::string& text, Color color = Color::Text,
               Face face = Face::Dense, Align align = Align::Left);
  // Writes one line, or two small ones if the text is too long. They need a height of 22 pixels.
  void write_compactly(const Rect& at, const std::string& text, Color color,
                       Face face = Face::Dense, Align align = Align::Left);
  // Returns the first of the texts that fits, or else the last.
  std::string fitting(const std::vector<std::string>& texts, double max_width,
                      Face face = Face::Dense) const;
  void outline(const Rect& at, Color fill, Color pen, double pen_width, bool dashed);
  void rule(double y);
  // The rule above a line that has only tools, which a panel at rest leaves out with them.
  void tools_rule(double y);
  // A straight arrow that points down or to the right.
  void arrow(Point from, Point to);
  // A log entry as its label on its term's color.
  void log_cell(const Rect& at, const LogCellLook& look, Face face);
  // Draws one item of a legend at the left end of `line` and shortens `line`. An item that does not fit is left out.
  template <class DrawSample>
  void legend_item(Rect& line, const std::string& label, const DrawSample& draw_sample) {
    if (line.width() < px(20) + text_width(label, Face::Small)) return;
    draw_sample(Rect(line.left(), line.centre().y() - px(6), px(14), px(12)));
    line = from_x(
        line, write(from_x(line, line.left() + px(19)), label, Color::Muted, Face::Small) + px(11));
  }

  // At rest, what `draw` paints is left out, and its items stay.
  template <class Draw>
  void tools(const Draw& draw) {
    const std::size_t painted = picture_.shapes.size();
    draw();
    if (is_at_rest()) picture_.shapes.resize(painted);
  }
  // Draws a clickable text at the right end of `line` and shortens `line` to what is left.
  void link(Rect& line, const std::string& label, Item item);
  // Draws a text box. `hint` is shown while it is empty.
  void field(const TextField& field, const std::string& hint);

  // For a view that sizes its content itself.
  void forbid_zoom();
  // Scrolls through `count` rows, of which `max_rows` fit. Until the user scrolls, row `followed` is visible.
  // Returns the first row to draw and the one after the last.
  std::pair<std::size_t, std::size_t> row_window(std::size_t count, std::size_t max_rows,
                                                 std::size_t followed);
  void scroll_rows(const ScrollRange& range);
  // In a view without rows to scroll, the wheel moves the columns.
  void scroll_columns(const ScrollRange& range);
  // Draws a button for each possible gesture at the right end of `line` and shortens `line`.
  void controls(Rect& line);

  // Fills `area` with a heading and an explanation, for a view that has nothing to show.
  void empty_state(const Rect& area, const std::string& heading, const std::string& explanation);
  // Offers to restart the shown member, at the right end of `line`.
  void restart_link(Rect& line);
  // Says there that the headline is about another member, if it is, and offers to show that one.
  void member_link(Rect& line, double max_width);

  Picture finish(std::string subtitle);

 private:
  bool shows_controls() const;
  void button(Rect& line, Icon icon, const std::string& gesture, const std::string& name);

  const Scene& scene_;
  double scale_;
  Picture picture_;
};

// The picture of a view for which the run has nothing yet. See Picture::is_empty().
Picture draw_empty_view(const Scene& scene, const std::string& heading,
                        const std::string& explanation, std::string subtitle = "none yet");

// The bar below the entries that are committed.
void draw_commit_bar(Canvas& canvas, const Rect& at);

// Like count_text(), with commas: "1 key", "10,000 keys".
std::string counted(std::uint64_t count, const std::string& noun);
// "10,000".
std::string with_commas(std::uint64_t number);

}  // namespace orrery::scene
