// RevisionAxis places revisions from left to right for the Watcher groups view. If not all of them fit, each run of
// unwanted ones is folded into a narrow gap, so that a revision far in the past stays in sight beside the newest.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "gui/scene/base/canvas.h"

namespace orrery::scene {

inline constexpr std::int64_t kFirstWrite = 2;  // revision 1 is the empty store

// Names the axis at the right end of `line`, after the prefix that the rows' keys leave out.
void draw_axis_title(Canvas& canvas, const Rect& line, BytesView prefix);

// What the axis has to show.
struct AxisContent {
  std::int64_t newest = 0;
  std::int64_t compacted = 0;  // 0 or less if there was no compaction
  std::int64_t slots = 0;      // how many columns share the width, if they are not too narrow then
  std::vector<std::int64_t> wanted = {};  // the most important first
};

class RevisionAxis {
 public:
  RevisionAxis(Canvas& canvas, const Rect& area, const AxisContent& content);

  // The left edge of each revision's column.
  const std::map<std::int64_t, double>& columns() const { return columns_; }
  double step() const { return step_; }
  double left() const { return area_.left(); }
  // Where the revision begins. For a folded one, that is the middle of its gap.
  double x_of(std::int64_t revision) const;
  // The end of the newest revision.
  double now() const { return now_; }

  // The shade of the compacted revisions, and the lines at the compaction and at now.
  void draw_ground() const;
  // The two sides of the compaction's line, or else the key that each revision wrote.
  void draw_parts(const Rect& line, const backend::Backend& backend, BytesView prefix) const;
  // `colors` has the revisions to highlight.
  void draw_numbers(const Rect& line, std::uint32_t member,
                    const std::map<std::int64_t, Color>& colors) const;

 private:
  void choose(const std::vector<std::int64_t>& wanted);
  void draw_keys(const Rect& line, const backend::Backend& backend, BytesView prefix) const;
  double width_of_columns() const;
  bool has_line() const { return compacted_ > 0 && !columns_.empty(); }

  Canvas& canvas_;
  Rect area_;
  std::int64_t newest_;
  std::int64_t compacted_;
  std::map<std::int64_t, double> columns_;
  double step_ = 0;
  double gap_ = 0;
  double now_ = 0;
};

}  // namespace orrery::scene
