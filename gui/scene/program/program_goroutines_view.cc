// Draws what each goroutine of a Go Raft is waiting for, and at which line.
#include <algorithm>

#include "base/text.h"
#include "gui/scene/base/scroll_list.h"
#include "gui/scene/program/program_views.h"

namespace orrery::scene {
namespace {

struct GoroutineRow {
  std::uint32_t member = 0;
  script::ProgramGoroutine goroutine;
  std::size_t count = 1;  // of the member's goroutines that are alike
};

void add_goroutine_rows(const script::Interpreter& run, std::uint32_t no,
                        std::vector<GoroutineRow>& rows) {
  if (run.world().member(no).status() == server::Status::Down) return;
  for (const script::ProgramGoroutine& one : *run.tracer().last_event(run.world(), no).goroutines) {
    const auto alike = std::ranges::find_if(
        rows, [&](const GoroutineRow& row) { return row.member == no && row.goroutine == one; });
    if (alike == rows.end()) {
      rows.push_back({no, one});
    } else {
      ++alike->count;
    }
  }
}

void draw_goroutine_row(Canvas& canvas, const GoroutineRow& row, const Rect& line, bool is_active) {
  const auto& [function, state, at] = row.goroutine;
  const std::string name = row.count == 1 ? function : text("{} \u00d7{}", function, row.count);
  const std::string place = at.file.empty() ? "" : script::to_text(at);
  const auto cell = [&](double from, double to) {
    return Rect(line.left() + from * line.width(), line.top(),
                std::max(0.0, (to - from) * line.width() - canvas.px(4)), line.height());
  };
  canvas.write(cell(0, 0.05), text("n{}", row.member), is_active ? Color::Accent : Color::Muted,
               Face::DenseStrong);
  canvas.write(cell(0.05, 0.3), name, Color::Text, Face::Dense);
  canvas.write(cell(0.3, 0.85), state, Color::Text, Face::Dense);
  canvas.write(cell(0.85, 1), place, Color::Accent, Face::Dense, Align::Right);
  canvas.picture().item({.area = line,
                         .name = text("n{}: {} {} at {}", row.member, name, state, place),
                         .view_action = place.empty() ? "" : "open " + place});
}

}  // namespace

Picture draw_program_goroutines(const script::Interpreter& run, std::uint32_t active_member,
                                const Scene& scene) {
  std::vector<GoroutineRow> rows;
  if (active_member != 0) add_goroutine_rows(run, active_member, rows);
  for (std::uint32_t no = 1; no <= run.world().member_count(); ++no) {
    if (no != active_member) add_goroutine_rows(run, no, rows);
  }
  if (rows.empty()) {
    return draw_notice(scene, "The program has reported no goroutines.",
                       "A Raft that runs with --go-raft shows here what each one is waiting for.");
  }
  Canvas canvas(scene);
  const Rect area(0, canvas.px(3), canvas.width(), canvas.height() - canvas.px(5));
  Rect line = canvas.line_at(area.top(), canvas.px(19));
  const auto visible = static_cast<std::size_t>(std::max(1.0, area.height() / line.height()));
  const std::size_t first =
      scroll_list(canvas, area, scene.view.row.value_or(0), visible, rows.size());
  for (std::size_t i = first; i < std::min(rows.size(), first + visible); ++i) {
    if (i > first && rows[i].member != rows[i - 1].member) canvas.rule(line.top());
    draw_goroutine_row(canvas, rows[i], line, rows[i].member == active_member);
    line.translate(0, line.height());
  }
  return canvas.finish({});
}

}  // namespace orrery::scene
