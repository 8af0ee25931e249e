// TextFlow lays out words, links and buttons from left to right, and wraps them. The Scenario panel and the map draw
// their text with it, each block into a picture of its own that is placed once its height is known.
#pragma once

#include <string>

#include "gui/scene/base/canvas.h"

namespace orrery::scene {

class TextFlow {
 public:
  TextFlow(const Scene& scene, const Canvas& canvas, double left, double right);

  Picture& picture() { return picture_; }
  double height() const { return y_ + line_height_; }
  void new_line(double gap = 0);

  // Continues the line if it fits there, and otherwise starts a paragraph. Returns its area.
  Rect words(const std::string& text, Color color, Face face = Face::Dense);
  // The same, and it is an item.
  void say(const std::string& text, Color color, Face face = Face::Dense);
  void struck(const std::string& text);
  // Without an action, it is dimmed and only keeps its place.
  void link(const std::string& label, const std::string& name, const std::string& action);
  void icon_link(Icon icon, const std::string& name, const std::string& action);
  // A link at the right edge.
  void last_link(const std::string& label, const std::string& name, const std::string& action);
  void button(const std::string& label, const std::string& action, bool is_on,
              bool opens_menu = false);
  void swatch(Color fill, Color pen, const std::string& label);
  // Takes a whole line.
  void field(TextField field, bool is_wrong);

  // Adds what lies above `bottom` to the canvas.
  void place(Canvas& canvas, double top, double bottom);

 private:
  double px(double pixels) const { return canvas_.px(pixels); }
  Rect take(double width, double height);

  const TextMeasurer& measurer_;
  const Canvas& canvas_;
  Picture picture_;
  double left_;
  double right_;
  double x_;
  double y_ = 0;
  double line_height_ = 0;
};

}  // namespace orrery::scene
