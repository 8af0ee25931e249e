#include "gui/scene/debugger/revision_marks.h"

#include <algorithm>

#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/changes/change_marks.h"
#include "gui/scene/changes/change_text.h"
#include "gui/scene/queries/entry_effects.h"

namespace orrery::scene {
namespace {

// The key's newest record up to the revision, if the view shows it.
const KeyRecord* record_seen_at(const KeyLine& row, std::int64_t revision) {
  const KeyRecord* out = row.earlier && row.earlier->revision <= revision ? &*row.earlier : nullptr;
  for (const auto& [at, record] : row.records) {
    if (at <= revision && record.state != KeyRecord::State::Missing) out = &record;
  }
  return out;
}

class RevisionMarker {
 public:
  RevisionMarker(Canvas& canvas, const RevisionWindow& window, const RevisionGrid& grid)
      : canvas_(canvas), window_(window), grid_(grid), change_(*window.change()) {
    const double high = canvas.px(kRevisionTagLine);
    const double top = std::min(y_of(window.rows().size()), grid.bottom - high);
    tag_line_ = Rect(canvas.px(6), top, canvas.width() - canvas.px(12), high);
  }

  void draw() {
    canvas_.picture().begin({.name = "change mark", .quiet = true});
    if (const auto* read = change_.as<narration::RevisionRead>()) draw_read(*read);
    if (const auto* failed = change_.as<narration::CompareFailed>()) draw_compare(*failed);
    canvas_.picture().end_part();
  }

 private:
  double y_of(std::size_t row) const { return grid_.top + grid_.pitch * static_cast<double>(row); }
  double x_of(std::int64_t revision) const {
    if (revision < window_.first()) return grid_.left;
    return grid_.first_left + grid_.step * static_cast<double>(revision - window_.first());
  }
  bool has_column(std::int64_t revision) const {
    return revision >= window_.first() && revision <= window_.last();
  }

  void draw_label(double x, Color color) {
    draw_tag_near(canvas_, tag_line_, x, change_labels(change_), color);
  }

  Rect ring_record(std::size_t row, const KeyRecord& record, Color color) {
    const double high = std::min(canvas_.px(34), grid_.pitch);
    const Rect at(x_of(record.revision), y_of(row) + (grid_.pitch - high) / 2, grid_.step, high);
    canvas_.outline(at, Color::None, color, 2, false);
    return at;
  }

  // The line is at the right edge of the revision's column, so the read sees what is left of it.
  void draw_read(const narration::RevisionRead& read) {
    const Color color = read.error ? Color::Bad : Color::Accent;
    if (!has_column(read.revision))
      return draw_label(read.revision < window_.first() ? grid_.left : canvas_.width(), color);
    const double x = x_of(read.revision) + grid_.step;
    canvas_.picture().line({x, canvas_.px(6)}, {x, tag_line_.centre().y()}, color, 2,
                           read.error.has_value());
    canvas_.outline(Rect(x - grid_.step, canvas_.px(3), grid_.step, canvas_.px(20)), Color::None,
                    color, 2, false);
    draw_label(x, color);
    if (read.error) return;
    const Interval range = interval_of(read.key, read.range_end);
    for (std::size_t i = 0; i < window_.rows().size(); ++i) {
      const KeyLine& row = window_.rows()[i];
      const KeyRecord* seen = range.holds(row.key) ? record_seen_at(row, read.revision) : nullptr;
      if (seen == nullptr) continue;
      const Rect at = ring_record(i, *seen, color);
      canvas_.picture().line({at.right(), at.centre().y()}, {x, at.centre().y()}, color, 2);
      canvas_.picture().item({.area = Rect::around({x, at.centre().y()}, canvas_.px(3)),
                              .name = text("The read sees the record of {} from revision {}",
                                           key_text(row.key), seen->revision)});
    }
  }

  void draw_compare(const narration::CompareFailed& failed) {
    const auto row = std::ranges::find(window_.rows(), failed.key, &KeyLine::key);
    const KeyRecord* found = row == window_.rows().end() || !failed.record
                                 ? nullptr
                                 : record_seen_at(*row, failed.record->mod_revision);
    if (found == nullptr || found->revision != failed.record->mod_revision)
      return draw_label(grid_.left, Color::Bad);
    const Rect at =
        ring_record(static_cast<std::size_t>(row - window_.rows().begin()), *found, Color::Bad);
    canvas_.picture().line(at.bottom_right(), {at.right(), tag_line_.centre().y()}, Color::Bad,
                           1.5);
    draw_label(at.right(), Color::Bad);
  }

  Canvas& canvas_;
  const RevisionWindow& window_;
  const RevisionGrid& grid_;
  const narration::StateChange& change_;
  Rect tag_line_;
};

}  // namespace

void draw_revision_change(Canvas& canvas, const RevisionWindow& window, const RevisionGrid& grid) {
  RevisionMarker(canvas, window, grid).draw();
}

}  // namespace orrery::scene
