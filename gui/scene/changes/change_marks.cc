#include "gui/scene/changes/change_marks.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "gui/scene/base/utf8_text.h"
#include "gui/scene/changes/change_text.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kTagHeight = 18;
constexpr double kTagPadding = 7;
constexpr double kChangeFooterLine = 16;
constexpr double kChangeFooterMargin = 5;
constexpr double kHeightForChangeFooter = 230;
constexpr int kArrowSegments = 10;

struct FooterRun {
  std::string text;
  Face face = Face::Dense;
  double x = 0;
  std::size_t line = 0;
};

// Flows the sentence on from the end of the last run.
void flow_words(const Canvas& canvas, const std::string& sentence, Face face,
                std::vector<FooterRun>& runs) {
  const double width = canvas.line_at(0, 0).width() - 2;
  FooterRun run{.text = {}, .face = face};
  if (!runs.empty()) {
    run.x = runs.back().x + canvas.text_width(runs.back().text, runs.back().face) + canvas.px(5);
    run.line = runs.back().line;
  }
  for (const std::string& word : split_words(sentence)) {
    const std::string longer = run.text.empty() ? word : run.text + " " + word;
    const bool is_line_empty = run.text.empty() && run.x == 0;
    if (is_line_empty || run.x + canvas.text_width(longer, face) <= width) {
      run.text = longer;
      continue;
    }
    if (!run.text.empty()) runs.push_back(run);
    run = {.text = word, .face = face, .line = run.line + 1};
  }
  if (!run.text.empty()) runs.push_back(run);
}

// A sentence is never cut: the detail goes first, and then the title.
std::vector<FooterRun> footer_runs(const Canvas& canvas, const ChangeSentences& sentences) {
  if (canvas.height() < canvas.px(kHeightForChangeFooter)) return {};
  const std::size_t max_lines = canvas.height() >= canvas.px(300) ? 3 : 2;
  std::vector<FooterRun> title;
  flow_words(canvas, sentences.title, Face::DenseStrong, title);
  if (title.back().line >= max_lines) return {};
  std::vector<FooterRun> both = title;
  flow_words(canvas, sentences.detail, Face::Dense, both);
  return both.back().line < max_lines ? both : title;
}

}  // namespace

Size tag_size(const Canvas& canvas, const std::string& label) {
  return {canvas.text_width(label, Face::SmallStrong) + canvas.px(2 * kTagPadding),
          canvas.px(kTagHeight)};
}

void draw_tag(Canvas& canvas, const Rect& at, const std::string& label, Color color) {
  Color fill = Color::SelectedTint;
  if (color == Color::Bad) fill = Color::RemovedTint;
  if (color == Color::Good) fill = Color::AddedTint;
  canvas.picture().round(at, fill, color, 1, at.height() / 2);
  canvas.write(at, label, color, Face::SmallStrong, Align::Centre);
}

Rect draw_tag_near(Canvas& canvas, const Rect& line, double x,
                   const std::vector<std::string>& labels, Color color) {
  const std::string label =
      canvas.fitting(labels, line.width() - canvas.px(2 * kTagPadding), Face::SmallStrong);
  const Size size = tag_size(canvas, label);
  const double width = std::min(size.width(), line.width());
  const double height = std::min(size.height(), line.height());
  const Rect at(std::max(line.left(), std::min(x - width / 2, line.right() - width)),
                line.centre().y() - height / 2, width, height);
  draw_tag(canvas, at, label, color);
  canvas.picture().item({.area = at, .name = labels.front()});
  return at;
}

void strike_last_text(Canvas& canvas) {
  const Shape last = canvas.picture().shapes.back();
  if (last.kind != Shape::Kind::Text) return;
  const double y = last.at.centre().y();
  canvas.picture().line({last.at.left(), y}, {last.at.right(), y}, last.pen);
}

void draw_curved_arrow(Canvas& canvas, Point from, Point control, Point to) {
  const auto point_at = [&](int segment) {
    const double share = static_cast<double>(segment) / kArrowSegments;
    return Line(Line(from, control).point_at(share), Line(control, to).point_at(share))
        .point_at(share);
  };
  for (int i = 1; i < kArrowSegments; ++i)
    canvas.picture().line(point_at(i - 1), point_at(i), Color::Accent, 2);
  const Line last(point_at(kArrowSegments - 1), to);
  const double radius = canvas.px(5);
  const Point head = to - (to - last.p1()) * (radius / std::max(last.length(), 1.0));
  canvas.picture().line(last.p1(), head, Color::Accent, 2);
  canvas.picture().add({.kind = Shape::Kind::Icon,
                        .at = Rect::around(head, radius),
                        .pen = Color::Accent,
                        .icon = Icon::Arrow,
                        .angle = last.turn()});
}

Picture with_change_footer(const Scene& scene, ChangeView view, Picture (*draw)(const Scene&)) {
  const ShownChanges changes = shown_changes(scene, view);
  if (changes.empty()) return draw(scene);
  const ChangeSentences sentences = describe_change(*main_change(changes), changes);
  Canvas canvas(scene);
  const std::vector<FooterRun> runs = footer_runs(canvas, sentences);
  const double pitch = canvas.px(kChangeFooterLine);
  const double margin = canvas.px(kChangeFooterMargin);
  const double high =
      runs.empty() ? 0 : pitch * static_cast<double>(runs.back().line + 1) + 2 * margin;
  const double top = canvas.height() - high;
  Scene above = scene;
  above.viewport_size.set_height(top);
  canvas.picture() = draw(above);
  if (canvas.picture().is_empty()) return draw(scene);
  canvas.picture().size = scene.viewport_size;
  canvas.picture().begin({.name = "change: " + sentences.title, .quiet = true});
  if (!runs.empty()) canvas.rule(top);
  for (const FooterRun& run : runs) {
    const Rect line = canvas.line_at(top + margin + pitch * static_cast<double>(run.line), pitch);
    canvas.write(from_x(line, line.left() + run.x), run.text, Color::Text, run.face);
  }
  canvas.picture().item(
      {.area = canvas.line_at(top - 1, high + 1),
       .name = sentences.title + (sentences.detail.empty() ? "" : " " + sentences.detail)});
  return std::move(canvas.picture());
}

}  // namespace orrery::scene
