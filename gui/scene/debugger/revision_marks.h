// Draws a step into the Revisions view: the revision that a read sees, the record that decided a compare, or the
// records that a catch-up scans. The result for each key stands in a column at the right.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "gui/scene/base/canvas.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/debugger/revision_window.h"
#include "narration/state_change.h"

namespace orrery::scene {

// The height of the line below the rows that the change's tag needs, at a text size of 100 %.
inline constexpr double kRevisionTagLine = 22;

// Where the view has put its rows and columns.
struct RevisionGrid {
  double left = 0;        // of the first column, which may be that of the earlier records
  double first_left = 0;  // of the column of RevisionWindow::first()
  double step = 0;
  double top = 0;
  double pitch = 0;
  double bottom = 0;
  double results = 0;  // the left edge of their column; 0 if there is none

  // The left edge of a revision's column. requires: the window is not filtered
  double x_of(const RevisionWindow& window, std::int64_t revision) const {
    if (revision < window.first()) return left;
    return first_left + step * static_cast<double>(revision - window.first());
  }
};

// What the step did with a record.
enum class RecordRole : std::uint8_t { Plain, Taken, Ignored };

// Whether a round of catching up has scanned the history, and is sending what it found.
bool is_scanning(const RevisionWindow& window);

// A value in quotes, so that it cannot be mistaken for a revision.
std::string quoted_value(BytesView value);
bool fits_only_without_quotes(BytesView value, const LabelSpace& space);
// As much of the value as fits, and preferably where it differs from `neighbor`.
std::string fitted_value(BytesView value, BytesView neighbor, const LabelSpace& space,
                         bool is_quoted);

class RevisionMarks {
 public:
  RevisionMarks(Canvas& canvas, const RevisionWindow& window, const RevisionGrid& grid);

  RecordRole role_of(const KeyLine& row, const KeyRecord& record) const;
  // Before and after the records.
  void draw_behind();
  void draw_on_top(const Scene& scene);

 private:
  double y_of(std::size_t row) const;
  double x_of(std::int64_t revision) const { return grid_.x_of(window_, revision); }
  Rect tag_line() const;
  void draw_read(const narration::RevisionRead& read);
  void draw_read_of_key(std::size_t index, std::int64_t revision, double x);
  void draw_compare(const narration::CompareFailed& finding, bool holds);
  void draw_scan(const Scene& scene);
  void write_result_heading(const std::string& heading);
  void write_exclusion(std::size_t row, const std::vector<std::string>& reasons);
  void write_result(std::size_t row, const std::string& result, Color color);

  Canvas& canvas_;
  const RevisionWindow& window_;
  const RevisionGrid& grid_;
  const narration::RevisionRead* read_ = nullptr;
  const watch::SyncRound* round_ = nullptr;        // that has scanned, and is sending
  std::map<Blob, std::set<std::int64_t>> events_;  // of that round, for the keys in sight
};

}  // namespace orrery::scene
