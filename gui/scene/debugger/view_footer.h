// ViewFooter is the bottom of each of the four views: a caption that states the fact that the picture shows, and
// below it a line with the tools and the legend. A low panel has only that line, which the caption may then take.
#pragma once

#include <string>

#include "gui/scene/base/canvas.h"
#include "gui/scene/base/fitting.h"
#include "gui/scene/changes/shown_changes.h"

namespace orrery::scene {

// At a text size of 100 %.
inline constexpr double kToolsLine = 24;
inline constexpr double kCaptionBand = 38;

struct ViewCaption {
  std::string text = {};
  Color color = Color::Muted;

  bool empty() const { return text.empty(); }
};

// Bad for what was refused or lost, and otherwise Accent.
Color comparison_color(const Comparison& comparison);
// The sentence that the headline has too. Empty if `comparison` is null.
ViewCaption comparison_caption(const Comparison* comparison);
// Empty if the view shows no change.
ViewCaption change_caption(const Scene& scene, ChangeView view);

class ViewFooter {
 public:
  explicit ViewFooter(Canvas& canvas) : canvas_(canvas) {}

  void take_tools(ViewRoom& room);
  // It stays the same from step to step, so that a caption moves nothing.
  void take_caption(ViewRoom& room);
  double top() const;
  bool has_tools() const { return has_tools_; }
  bool has_band() const { return has_band_; }

  // What is left of the line of tools, which fill it from the right. It has no width if there is no such line.
  Rect& line() { return line_; }
  void draw_filter(const std::string& typed, const std::string& placeholder);
  // Gives screen readers a sentence, whether or not it is the one that is written. It comes after the tools.
  void name(const std::string& sentence);
  // Wraps the caption, and leaves out whole sentences from its end rather than cut one.
  void write(const ViewCaption& caption);
  // The same in the line of tools, of which nothing is left then. Returns false if not even one sentence fits.
  bool write_in_line(const ViewCaption& caption);

 private:
  Rect band() const;

  Canvas& canvas_;
  Rect line_;
  Rect named_;  // the part of the line that the caption has taken
  bool has_tools_ = false;
  bool has_band_ = false;
};

}  // namespace orrery::scene
