#include "gui/scene/debugger/record_notes.h"

#include <algorithm>

#include "base/text.h"
#include "gui/scene/base/word_wrap.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kNoteLine = 12;
constexpr double kRecordBox = 26;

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

// A note breaks between its verdict and its reason, if it can. Two short lines keep it apart from the next note.
std::vector<std::string> note_lines(const Canvas& canvas, const std::string& label, double width,
                                    bool has_two_lines) {
  const std::size_t colon = label.find(": ");
  const auto fits = [&](const std::string& words) {
    return canvas.text_width(words, Face::Small) <= width;
  };
  if (colon != std::string::npos && (has_two_lines || !fits(label)) &&
      fits(label.substr(colon + 2)))
    return {label.substr(0, colon + 1), label.substr(colon + 2)};
  return wrapped(canvas.measurer(), label, Face::Small, width);
}

// Writes the first label that fits below the record, if need be in two lines, or else beside it.
void draw_record_note(Canvas& canvas, const RevisionWindow& window, const RevisionGrid& grid,
                      std::size_t row, const KeyRecord& record) {
  const Color color = is_dropped(record) ? Color::Muted : Color::Good;
  const Rect box = record_box(canvas, window, grid, row, record.revision);
  const double end = end_of_room(window, grid, window.rows()[row], record.revision) - canvas.px(4);
  const double pitch = canvas.px(kNoteLine);
  const auto lines_below =
      static_cast<std::size_t>(std::min(2.0, (grid.pitch - box.height() - canvas.px(3)) / pitch));
  Rect line = lines_below > 0
                  ? Rect(Point(box.left() + canvas.px(2), box.bottom() + canvas.px(2)),
                         Point(end, box.bottom() + canvas.px(2) + pitch))
                  : Rect(Point(box.right() + canvas.px(7), box.centre().y() - pitch / 2),
                         Point(end, box.centre().y() + pitch / 2));
  for (const std::string& label : compaction_note(window, window.rows()[row], record)) {
    if (line.width() < canvas.px(20)) return;
    const auto lines = note_lines(canvas, label, line.width() - 2, lines_below > 1);
    if (lines.size() > std::max<std::size_t>(1, lines_below) || joined(lines, " ") != label)
      continue;
    for (const std::string& one : lines) {
      // The line of the key's generation and that of the next batch pass behind it.
      const Rect ground(line.left() - canvas.px(2), line.top(),
                        canvas.text_width(one, Face::Small) + canvas.px(5), pitch);
      canvas.picture().box(ground,
                           record.revision < window.compacted() ? Color::Faint : Color::Card);
      canvas.write(line, one, color, Face::Small);
      line.translate(0, pitch);
    }
    return;
  }
}

}  // namespace

double record_inset(const Canvas& canvas, const RevisionGrid& grid) {
  return std::clamp((grid.step - canvas.px(40)) / 8, canvas.px(1.5), canvas.px(6));
}

Rect record_box(const Canvas& canvas, const RevisionGrid& grid, std::size_t row, double x) {
  const double inset = record_inset(canvas, grid);
  const double high = std::clamp(
      grid.pitch * 0.72, std::min(canvas.px(17), grid.pitch - canvas.px(2)), canvas.px(kRecordBox));
  return {x + inset, grid.top + grid.pitch * (static_cast<double>(row) + 0.5) - high / 2,
          grid.step - 2 * inset, high};
}

Rect record_box(const Canvas& canvas, const RevisionWindow& window, const RevisionGrid& grid,
                std::size_t row, std::int64_t revision) {
  return record_box(canvas, grid, row, grid.x_of(window, revision));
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
  const char* const drop = record.state == KeyRecord::State::Pending ? "to drop" : "dropped";
  if (is_dropped(record) && record.tombstone) {
    if (record.revision == at) return {drop};
    return {text("{}: deleted before {}", drop, at), text("{}: before {}", drop, at), drop};
  }
  if (is_dropped(record)) {
    if (!is_replaced) return {drop};
    const char* const verb = next->second.tombstone ? "deleted" : "replaced";
    return {text("{}: {} at {}", drop, verb, next->first), text("{} at {}", verb, next->first),
            drop};
  }
  if (is_replaced || (record.tombstone && record.revision < at)) return {"kept"};
  if (record.tombstone)
    return {text("kept: deleted at {} itself", at), text("kept: at {}", at), "kept"};
  return {text("kept: still the value at {}", at), text("kept: value at {}", at), "kept"};
}

void draw_compaction_notes(Canvas& canvas, const RevisionWindow& window, const RevisionGrid& grid) {
  for (std::size_t i = 0; i < window.rows().size(); ++i) {
    const KeyLine& row = window.rows()[i];
    canvas.picture().begin({.name = "notes of " + key_text(row.key), .quiet = true});
    if (row.earlier && grid.first_left > grid.left)
      draw_record_note(canvas, window, grid, i, *row.earlier);
    for (const auto& [revision, record] : row.records)
      draw_record_note(canvas, window, grid, i, record);
  }
  canvas.picture().end_part();
}

}  // namespace orrery::scene
