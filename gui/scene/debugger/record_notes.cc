#include "gui/scene/debugger/record_notes.h"

#include <algorithm>

#include "base/text.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kNoteLine = 13;

// The end of the free room to the right of a record: the key's next record, the compaction's line, or the last column.
double end_of_room(const RevisionWindow& window, const RevisionGrid& grid, const KeyLine& row,
                   std::int64_t revision) {
  std::int64_t end = window.last() + 1;
  if (const auto next = row.records.upper_bound(revision); next != row.records.end())
    end = next->first;
  if (window.compacted() > revision)
    end = std::min(end, std::max(window.compacted(), window.first()));
  return grid.x_of(window, end);
}

bool is_dropped(const KeyRecord& record) {
  return record.state == KeyRecord::State::Pending || record.state == KeyRecord::State::Gone;
}

}  // namespace

void draw_record_note(Canvas& canvas, const RevisionWindow& window, const RevisionGrid& grid,
                      std::size_t row, std::int64_t revision, RecordNote note) {
  auto& [labels, color] = note;
  labels.emplace_back();
  const double x = grid.x_of(window, revision);
  const double middle = grid.top + grid.pitch * (static_cast<double>(row) + 0.5);
  if (grid.pitch >= canvas.px(kRowWithNote)) {
    const Rect below(x + canvas.px(3), middle + canvas.px(kRecordBox / 2 + 1),
                     grid.step - canvas.px(6), canvas.px(kNoteLine));
    canvas.write(below, canvas.fitting(labels, below.width() - 1, Face::Small), color, Face::Small,
                 Align::Centre);
    return;
  }
  const double begin = x + grid.step + canvas.px(5);
  const double room =
      end_of_room(window, grid, window.rows()[row], revision) - begin - canvas.px(6);
  const std::string label = canvas.fitting(labels, room, Face::Small);
  if (label.empty()) return;
  // It lies on the line of the key's generation.
  const Rect beside(begin, middle - canvas.px(kNoteLine / 2),
                    canvas.text_width(label, Face::Small) + 2, canvas.px(kNoteLine));
  canvas.picture().round(beside.adjusted(-canvas.px(2), 0, canvas.px(2), 0), Color::Card);
  canvas.write(beside, label, color, Face::Small);
}

std::vector<std::string> compaction_note(const RevisionWindow& window, const KeyLine& row,
                                         const KeyRecord& record) {
  const std::int64_t at = window.compaction() ? window.compaction()->revision : 0;
  const bool is_decided = window.running() != nullptr || record.state == KeyRecord::State::Gone;
  if (record.revision > at || !is_decided || record.state == KeyRecord::State::Missing ||
      window.is_filtered())
    return {};
  const auto next = row.records.upper_bound(record.revision);
  const bool is_replaced = next != row.records.end() && next->first <= at;
  if (is_dropped(record) && record.tombstone) {
    if (record.revision == at) return {"dropped"};
    return {text("dropped: deleted before {}", at), text("deleted before {}", at),
            text("before {}", at)};
  }
  if (is_dropped(record)) {
    if (!is_replaced) return {"dropped"};
    const char* const verb = next->second.tombstone ? "deleted" : "replaced";
    return {text("dropped: {} at {}", verb, next->first), text("{} at {}", verb, next->first),
            verb};
  }
  if (is_replaced || (record.tombstone && record.revision < at)) return {"kept"};
  if (record.tombstone)
    return {text("kept: deleted at {} itself", at), text("kept: at {}", at), "kept"};
  return {text("kept: still the value at {}", at), text("kept: value at {}", at),
          text("value at {}", at), "kept"};
}

void draw_compaction_notes(Canvas& canvas, const RevisionWindow& window, const RevisionGrid& grid) {
  canvas.picture().begin({.name = "compaction notes", .quiet = true});
  for (std::size_t i = 0; i < window.rows().size(); ++i) {
    const KeyLine& row = window.rows()[i];
    const auto note = [&](const KeyRecord& record) {
      draw_record_note(
          canvas, window, grid, i, record.revision,
          {compaction_note(window, row, record), is_dropped(record) ? Color::Muted : Color::Good});
    };
    if (row.earlier && grid.first_left > grid.left) note(*row.earlier);
    for (const auto& [revision, record] : row.records) note(record);
  }
  canvas.picture().end_part();
}

}  // namespace orrery::scene
