// Draws the connectivity matrix, with senders as rows and receivers as columns. Painting a cell cuts or heals one
// direction.
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/base/word_wrap.h"
#include "gui/scene/views/views.h"

namespace orrery::scene {
namespace {

struct Grid {
  double left = 0;
  double top = 0;
  double side = 0;

  Rect cell(std::uint32_t row, std::uint32_t column) const {
    return {left + side * (column - 1), top + side * (row - 1), side - 3, side - 3};
  }
};

void draw_cell(Picture& picture, const Scene& scene, const Grid& grid, std::uint32_t from,
               std::uint32_t to) {
  const Rect at = grid.cell(from, to);
  if (from == to) {
    picture.box(at, Color::Faint);
    return;
  }
  const auto cut_in = [&](const sim::World& world) {
    return world.network().is_cut(server::member_address(from), server::member_address(to));
  };
  const bool cut = cut_in(scene.now);
  const bool changed = cut != cut_in(scene.before);
  picture.add({.kind = Shape::Kind::Round,
               .at = at,
               .fill = cut ? Color::RemovedTint : Color::Card,
               .pen = changed ? Color::Text : Color::Frame,
               .width = changed ? 2.2 : 1.2,
               .dashed = cut});
  picture.words(
      at,
      (changed ? "~ " : std::string()) +
          (cut ? (at.width() > scene.metrics.ch * 5 ? "\u2715 cut" : "\u2715") : "\u2713"),
      Color::Text, Face::Small, Align::Centre);
  const std::string link = text("n{}->n{}", from, to);
  picture.item({.area = at,
                .name = link + (cut ? " is cut; press to heal it" : " is open; press to cut it"),
                .ref = {.kind = Ref::Kind::Link, .text = link},
                .command = (cut ? "heal " : "cut ") + link,
                .with_shift = (cut ? "heal " : "cut ") + text("n{}<->n{}", from, to),
                .on_press = true});
}

}  // namespace

Picture draw_partition(const Scene& scene) {
  const Metrics& m = scene.metrics;
  const std::uint32_t count = scene.now.member_count();
  const std::string hint =
      "Rows are senders, columns receivers. Click to cut or heal; Shift: both ways.";
  const double wide = std::max(scene.room.width() - 2 * m.gap, m.ch * 20);
  Picture picture;
  WordWrapper writer(picture, m);
  const double words = writer.height(hint, Face::Small, wide) + m.gap;
  Grid grid{.left = m.ch * 4.5, .top = m.line + 2};
  const double fitting = std::min((scene.room.width() - grid.left - m.gap) / count,
                                  (scene.room.height() - grid.top - words) / count);
  grid.side = std::clamp(fitting, 27.0, m.ch * 9);
  const double below = grid.top + grid.side * count;
  picture.size = Size(grid.left + grid.side * count + m.gap, below + words);
  for (std::uint32_t no = 1; no <= count; ++no) {
    const Rect row = grid.cell(no, 1);
    const Rect column = grid.cell(1, no);
    picture.words(Rect(0, row.top(), grid.left - m.gap, row.height()), "n" + std::to_string(no),
                  Color::Text, Face::Bold, Align::Right);
    picture.words(Rect(column.left(), 0, column.width(), grid.top), "n" + std::to_string(no),
                  Color::Text, Face::Bold, Align::Centre);
  }
  for (std::uint32_t from = 1; from <= count; ++from) {
    for (std::uint32_t to = 1; to <= count; ++to) draw_cell(picture, scene, grid, from, to);
  }
  writer.write({m.gap, below}, wide, hint, Color::Muted, Face::Small);
  return picture;
}

}  // namespace orrery::scene
