// RevisionAxis places revisions from left to right for the Watcher groups view. If not all of them fit, each run of
// unwanted ones is folded into a narrow gap, so that a revision far in the past stays in sight beside the newest.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "gui/scene/base/canvas.h"

namespace orrery::scene {

class RevisionAxis {
 public:
  // `wanted` has the most important revisions first. `compacted` is 0 or less if there was no compaction.
  RevisionAxis(Canvas& canvas, const Rect& area, std::int64_t newest, std::int64_t compacted,
               const std::vector<std::int64_t>& wanted);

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
  // The names of those three parts.
  void draw_parts(const Rect& line) const;
  // `subject` is highlighted, in `color`.
  void draw_numbers(const Rect& line, std::uint32_t member, std::int64_t subject,
                    Color color) const;

 private:
  void choose(const std::vector<std::int64_t>& wanted);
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
