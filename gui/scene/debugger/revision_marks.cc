#include "gui/scene/debugger/revision_marks.h"

#include <algorithm>

#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/changes/change_marks.h"
#include "gui/scene/changes/change_text.h"
#include "gui/scene/debugger/record_notes.h"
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
      : canvas_(canvas), window_(window), grid_(grid) {
    const double high = canvas.px(kRevisionTagLine);
    const double top = std::min(y_of(window.rows().size()), grid.bottom - high);
    tag_line_ = Rect(canvas.px(6), top, canvas.width() - canvas.px(12), high);
  }

  void draw() {
    canvas_.picture().begin({.name = "change mark", .quiet = true});
    if (const narration::CompareFailed* passed = window_.passed_compare()) {
      const std::string verdict = compare_verdict(*passed, true);
      labels_ = {"txn compare " + verdict, verdict, "compare holds"};
      draw_compare(*passed, Color::Accent);
    } else {
      const narration::StateChange& change = *window_.change();
      labels_ = change_labels(change);
      if (const auto* read = change.as<narration::RevisionRead>()) draw_read(*read);
      if (const auto* failed = change.as<narration::CompareFailed>())
        draw_compare(*failed, Color::Bad);
    }
    canvas_.picture().end_part();
  }

 private:
  double y_of(std::size_t row) const { return grid_.top + grid_.pitch * static_cast<double>(row); }
  double x_of(std::int64_t revision) const { return grid_.x_of(window_, revision); }
  bool has_column(std::int64_t revision) const {
    return revision >= window_.first() && revision <= window_.last();
  }

  void draw_label(double x, Color color) { draw_tag_near(canvas_, tag_line_, x, labels_, color); }

  Rect ring_record(std::size_t row, const KeyRecord& record, Color color) {
    const double high = std::min(canvas_.px(kRecordBox + 3), grid_.pitch);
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
      if (range.holds(window_.rows()[i].key)) draw_read_of_key(i, read.revision, x);
    }
  }

  void draw_read_of_key(std::size_t index, std::int64_t revision, double x) {
    const KeyLine& row = window_.rows()[index];
    const KeyRecord* seen = record_seen_at(row, revision);
    if (seen == nullptr || seen->tombstone) {
      if (seen != nullptr) ring_record(index, *seen, Color::Accent);
      if (seen != nullptr && seen->revision == revision) return;
      const Rect cell(x - grid_.step, y_of(index), grid_.step - canvas_.px(4), grid_.pitch);
      const std::vector<std::string> gone{"deleted by then", "gone", ""};
      const std::vector<std::string> unborn{"no record yet", "not yet", ""};
      canvas_.write(cell,
                    canvas_.fitting(seen == nullptr ? unborn : gone, cell.width() - 4, Face::Small),
                    Color::Accent, Face::Small, Align::Right);
      return;
    }
    const Rect at = ring_record(index, *seen, Color::Accent);
    canvas_.picture().line({at.right(), at.centre().y()}, {x, at.centre().y()}, Color::Accent, 2);
    canvas_.picture().circle({x, at.centre().y()}, canvas_.px(3.5), Color::Accent);
    canvas_.picture().item({.area = Rect::around({x, at.centre().y()}, canvas_.px(3)),
                            .name = text("The read sees the record of {} from revision {}",
                                         key_text(row.key), seen->revision)});
    // A note beside the record would hide the line to it, which says the same.
    if (grid_.pitch < canvas_.px(kRowWithNote)) return;
    draw_record_note(
        canvas_, window_, grid_, index, seen->revision,
        {seen->revision < window_.first()
             ? std::vector{text("revision {}", seen->revision), text("rev {}", seen->revision)}
             : std::vector{text("the last up to {}", revision), text("last by {}", revision)},
         Color::Accent});
  }

  void draw_compare(const narration::CompareFailed& failed, Color color) {
    const auto row = std::ranges::find(window_.rows(), failed.key, &KeyLine::key);
    const KeyRecord* found = row == window_.rows().end() || !failed.record
                                 ? nullptr
                                 : record_seen_at(*row, failed.record->mod_revision);
    if (found == nullptr || found->revision != failed.record->mod_revision)
      return draw_label(grid_.left, color);
    const Rect at =
        ring_record(static_cast<std::size_t>(row - window_.rows().begin()), *found, color);
    canvas_.picture().line(at.bottom_right(), {at.right(), tag_line_.centre().y()}, color, 1.5);
    draw_label(at.right(), color);
  }

  Canvas& canvas_;
  const RevisionWindow& window_;
  const RevisionGrid& grid_;
  std::vector<std::string> labels_;  // of the tag
  Rect tag_line_;
};

}  // namespace

void draw_revision_change(Canvas& canvas, const RevisionWindow& window, const RevisionGrid& grid) {
  RevisionMarker(canvas, window, grid).draw();
}

}  // namespace orrery::scene
