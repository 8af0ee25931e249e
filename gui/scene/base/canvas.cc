#include "gui/scene/base/canvas.h"

#include <algorithm>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/base/word_wrap.h"

namespace orrery::scene {
namespace {

void add_scroll_gesture(Picture& picture, const char* gesture, const char* verb,
                        const ScrollRange& range, std::int64_t by) {
  if (range.max <= range.least) return;
  const std::int64_t to = std::clamp(range.position + by, range.least, range.max);
  if (to != range.position) picture.gestures[gesture] = text("{} {}", verb, to);
}

bool has_non_ascii(std::string_view text) {
  return std::ranges::any_of(text, [](char c) { return c < ' ' || c > '~'; });
}

Face small_face(Face face) {
  const Font font = type_of(face);
  if (font.mono) return Face::MonoSmall;
  return font.weight > type_of(Face::Small).weight ? Face::SmallStrong : Face::Small;
}

}  // namespace

Canvas::Canvas(const Scene& scene)
    : scene_(scene), scale_(scene.metrics.percent / 100.0), picture_{.size = scene.viewport_size} {
  picture_.framing = {
      .panel = scene.viewport_size, .text_percent = scene.metrics.percent, .member = scene.member};
  const int zoom = scene.view.zoom;
  if (zoom < kMaxZoom) picture_.gestures["zoom-in"] = text("zoom {}", zoom + 1);
  if (zoom > kMinZoom) picture_.gestures["zoom-out"] = text("zoom {}", zoom - 1);
  if (zoom != 0) picture_.gestures["zoom-reset"] = "zoom 0";
  if (scene.view.row || scene.view.column) picture_.gestures["home"] = "follow";
}

double Canvas::text_width(const std::string& text, Face face) const {
  return scene_.metrics.measurer->width(text, face);
}

Rect Canvas::line_at(double top, double height) const {
  return {px(12), top, width() - px(24), height};
}

double Canvas::write(const Rect& at, const std::string& text, Color color, Face face, Align align) {
  if (text.empty()) return at.left();
  // An escape is wider than the character that it stands for.
  if (has_non_ascii(text)) {
    if (const std::string escaped = with_escapes(text); escaped != text)
      return write(at, escaped, color, face, align);
  }
  const double natural_width = text_width(text, face);
  if (natural_width > at.width() + 0.5 && text_width(text, small_face(face)) <= at.width())
    return write(at, text, color, small_face(face), align);
  // An ellipsis with hardly a letter before it says nothing.
  if (at.width() < std::min(natural_width, px(18))) return at.left();
  const double used = std::min(natural_width + 1, at.width());
  const double spare = at.width() - used;
  const double left =
      at.left() + (align == Align::Left ? 0 : spare / (align == Align::Right ? 1 : 2));
  picture_.text(Rect(left, at.top(), used, at.height()), text, color, face, align);
  return left + used;
}

void Canvas::write_compactly(const Rect& at, const std::string& text, Color color, Face face,
                             Align align) {
  if (text_width(text, face) > at.width()) face = Face::Small;
  const std::vector<std::string> lines = wrapped(*scene_.metrics.measurer, text, face, at.width());
  if (lines.size() < 2) {
    write(at, text, color, face, align);
    return;
  }
  const std::size_t count = std::min<std::size_t>(lines.size(), at.height() >= px(36) ? 3 : 2);
  Rect line(at.left(), at.centre().y() - px(1.5 + 5.5 * static_cast<double>(count)), at.width(),
            px(14));
  std::string_view rest = trimmed(text);
  for (std::size_t i = 0; i + 1 < count; ++i, line.translate(0, px(11))) {
    write(line, lines[i], color, face, align);
    rest = trimmed(rest.substr(lines[i].size()));
  }
  write(line, std::string(rest), color, face, align);
}

std::string Canvas::fitting(const std::vector<std::string>& texts, double max_width,
                            Face face) const {
  const auto found = std::ranges::find_if(
      texts, [&](const std::string& one) { return text_width(one, face) <= max_width; });
  return found == texts.end() ? texts.back() : *found;
}

void Canvas::outline(const Rect& at, Color fill, Color pen, double pen_width, bool dashed) {
  picture_.add({.kind = Shape::Kind::Round,
                .at = at,
                .fill = fill,
                .pen = pen,
                .width = pen_width,
                .dashed = dashed,
                .radius = px(5)});
}

void Canvas::rule(double y) {
  picture_.box(Rect(0, y, width(), 1), Color::Line);
}

void Canvas::tools_rule(double y) {
  if (!is_at_rest()) rule(y);
}

void Canvas::arrow(Point from, Point to) {
  const bool is_down = to.y() > from.y();
  const Point head = to - (is_down ? Point(0, px(5)) : Point(px(5), 0));
  picture_.line(from, head, Color::Muted, 2);
  picture_.add({.kind = Shape::Kind::Icon,
                .at = Rect::around(head, px(5)),
                .pen = Color::Muted,
                .icon = Icon::Arrow,
                .angle = is_down ? 90.0 : 0.0});
}

// The shapes are the same in every state, so that one state can animate into another.
void Canvas::log_cell(const Rect& at, const LogCellLook& look, Face face) {
  picture_.add({.kind = Shape::Kind::Round,
                .at = at,
                .fill = term_color(look.term),
                .radius = px(5),
                .alpha = look.is_solid ? 1 : 0.35});
  const Color pen = look.is_solid ? Color::Line : Color::Muted;
  outline(at, Color::None, look.is_selected ? Color::Accent : pen, look.is_selected ? 2.6 : 1,
          !look.is_solid);
  picture_.text(at, look.label, Color::OnTerm, face, Align::Centre);
}

void Canvas::link(Rect& line, const std::string& label, Item item) {
  const double wide = std::min(text_width(label, Face::DenseStrong) + 1, line.width());
  item.area = from_x(line, line.right() - wide);
  item.is_button = !item.command.empty();
  write(item.area, label, Color::Accent, Face::DenseStrong, Align::Right);
  picture_.item(std::move(item));
  line.set_width(std::max(0.0, line.width() - wide - px(12)));
}

void Canvas::field(const TextField& field, const std::string& hint) {
  const Rect& at = field.area;
  const bool is_set = !field.text.empty();
  picture_.fields.push_back(field);
  if (is_at_rest() && !is_set && !field.takes_sentence) {
    const Rect line = at.adjusted(px(2), 0, 0, 0);
    write(line, elide_middle(hint, {*scene_.metrics.measurer, Face::MonoSmall, line.width()}),
          Color::Muted, Face::MonoSmall);
    return;
  }
  outline(at, Color::Page, is_set ? Color::Accent : Color::Line, 1, false);
  picture_.icon(Icon::Search, {at.left() + px(12), at.centre().y()}, px(11), Color::Muted, 1.4);
  const Rect inner = at.adjusted(px(23), 0, -px(4), 0);
  const std::string& prompt = hint.empty() ? field.placeholder : hint;
  const std::string shown = is_set ? field.text : prompt;
  const Face prose = field.takes_sentence ? Face::Label : Face::Small;
  const bool is_prompt = !is_set && hint.empty();
  const Face face = is_prompt || field.takes_sentence ? prose : Face::MonoSmall;
  write(inner,
        is_prompt ? fitting({shown, shown.substr(0, shown.find(',')),
                             shown.substr(0, shown.find_first_of(" ,")), ""},
                            inner.width(), face)
                  : elide_middle(shown, {*scene_.metrics.measurer, face, inner.width()}),
        is_set ? Color::Text : Color::Muted, face);
}

void Canvas::forbid_zoom() {
  for (const char* gesture : {"zoom-in", "zoom-out", "zoom-reset"})
    picture_.gestures.erase(gesture);
}

std::pair<std::size_t, std::size_t> Canvas::row_window(std::size_t count, std::size_t max_rows,
                                                       std::size_t followed) {
  const auto page = static_cast<std::int64_t>(max_rows);
  const auto max_first = static_cast<std::int64_t>(count - std::min(count, max_rows));
  const std::int64_t first = std::clamp<std::int64_t>(
      scene_.view.row.value_or(static_cast<std::int64_t>(followed) + 1 - page), 0, max_first);
  scroll_rows({first, 0, max_first, page});
  return {static_cast<std::size_t>(first),
          std::min(count, static_cast<std::size_t>(first) + max_rows)};
}

void Canvas::scroll_rows(const ScrollRange& range) {
  add_scroll_gesture(picture_, "up", "row", range, -1);
  add_scroll_gesture(picture_, "down", "row", range, 1);
  add_scroll_gesture(picture_, "page-up", "row", range, -range.page);
  add_scroll_gesture(picture_, "page-down", "row", range, range.page);
  add_scroll_gesture(picture_, "end", "row", range, range.max);
}

void Canvas::scroll_columns(const ScrollRange& range) {
  const bool has_rows = picture_.gestures.contains("up") || picture_.gestures.contains("down");
  const std::int64_t stride = std::max<std::int64_t>(1, range.page / 2);
  add_scroll_gesture(picture_, "left", "column", range, -stride);
  add_scroll_gesture(picture_, "right", "column", range, stride);
  if (has_rows) return;
  add_scroll_gesture(picture_, "up", "column", range, -1);
  add_scroll_gesture(picture_, "down", "column", range, 1);
  add_scroll_gesture(picture_, "end", "column", range, range.max);
}

bool Canvas::shows_controls() const {
  return !is_at_rest() || scene_.view.zoom != 0 || scene_.view.row || scene_.view.column;
}

void Canvas::button(Rect& line, Icon icon, const std::string& gesture, const std::string& name) {
  const Rect at = from_x(line, line.right() - px(18));
  const auto found = picture_.gestures.find(gesture);
  const bool works = found != picture_.gestures.end();
  if (shows_controls())
    picture_.icon(icon, at.centre(), px(11), works ? Color::Muted : Color::Line);
  if (works) picture_.item({.area = at, .name = name, .view_action = found->second});
  line.set_right(at.left());
}

void Canvas::controls(Rect& line) {
  const auto can = [&](const char* gesture) { return picture_.gestures.contains(gesture); };
  // Both buttons of a pair stay in place, so that repeated clicks keep hitting the same one.
  if (line.width() >= px(360) && (can("zoom-in") || can("zoom-out"))) {
    button(line, Icon::Plus, "zoom-in", "Zoom in");
    button(line, Icon::Minus, "zoom-out", "Zoom out");
  }
  if (can("left") || can("right")) {
    button(line, Icon::Forward, "right", "Show later columns");
    button(line, Icon::Back, "left", "Show earlier columns");
  }
  if (can("page-up") || can("page-down")) {
    button(line, Icon::Down, "page-down", kNextPage);
    button(line, Icon::Up, "page-up", kPreviousPage);
  }
  line.set_right(line.right() - px(6));
  if (can("home") && line.width() >= px(100)) {
    link(line, "Follow", {.name = "Show what the last step touched", .view_action = "follow"});
  }
}

void Canvas::empty_state(const Rect& area, const std::string& heading,
                         const std::string& explanation) {
  const double pitch = px(area.height() < px(72) ? 16 : 18);
  const Rect inner = area.adjusted(px(12), 0, -px(12), 0);
  const TextMeasurer& measurer = *scene_.metrics.measurer;
  std::vector<std::string> lines = wrapped(measurer, heading, Face::LabelStrong, inner.width() - 2);
  const std::size_t heading_lines = lines.size();
  std::ranges::move(
      wrapped(measurer, explanation, Face::Dense, std::min(inner.width(), px(420)) - 2),
      std::back_inserter(lines));
  lines.resize(
      std::min(lines.size(), static_cast<std::size_t>(std::max(0.0, inner.height() / pitch))));
  const double high = pitch * static_cast<double>(lines.size());
  Rect line(inner.left(), inner.centre().y() - high / 2, inner.width(), pitch);
  for (std::size_t i = 0; i < lines.size(); ++i, line.translate(0, pitch)) {
    const bool is_heading = i < heading_lines;
    write(line, lines[i], is_heading ? Color::Text : Color::Muted,
          is_heading ? Face::LabelStrong : Face::Dense, Align::Centre);
  }
  picture_.item({.area = inner, .name = heading + " " + explanation});
}

void Canvas::restart_link(Rect& line) {
  link(line, "Restart",
       {.name = text("Restart n{} from its disk", scene_.member),
        .command = text("restart n{}", scene_.member)});
}

void Canvas::member_link(Rect& line, double max_width) {
  if (scene_.offered_member == 0) return;
  const std::string brief = text("Show n{}", scene_.offered_member);
  const std::string whole = brief + ", where this happens";
  if (text_width(brief, Face::DenseStrong) >= line.width()) return;
  link(line, fitting({whole, brief}, std::min(max_width, line.width()) - 1, Face::DenseStrong),
       {.name = whole, .view_action = std::string(kFollowHeadline)});
}

Picture Canvas::finish(std::string subtitle) {
  picture_.subtitle = std::move(subtitle);
  // The arrow keys go through the items in order, and must reach the content before its scroll bar.
  std::ranges::stable_partition(picture_.items, [](const Item& one) {
    return one.name != kPreviousPage && one.name != kNextPage;
  });
  if (width() < px(kSmallestPanel.width()) || height() < px(kSmallestPanel.height())) {
    const Rect bounds(0, 0, width(), height());
    const auto is_outside = [&](const Rect& at) {
      return !bounds.contains(at.top_left()) || !bounds.contains(at.bottom_right());
    };
    std::erase_if(picture_.shapes, [&](const Shape& one) { return is_outside(one.at); });
    std::erase_if(picture_.items, [&](const Item& one) { return is_outside(one.area); });
    std::erase_if(picture_.fields, [&](const TextField& one) { return is_outside(one.area); });
  }
  return std::move(picture_);
}

Picture draw_empty_view(const Scene& scene, const std::string& heading,
                        const std::string& explanation, std::string subtitle) {
  Canvas canvas(scene);
  canvas.forbid_zoom();
  canvas.picture().mark_empty();
  canvas.empty_state(Rect(Point(), scene.viewport_size), heading, explanation);
  return canvas.finish(std::move(subtitle));
}

void draw_commit_bar(Canvas& canvas, const Rect& at) {
  canvas.picture().add(
      {.kind = Shape::Kind::Round, .at = at, .fill = Color::Good, .radius = 2, .alpha = 0.55});
}

std::string with_commas(std::uint64_t number) {
  std::string out = std::to_string(number);
  for (std::size_t at = out.size(); at > 3; at -= 3) out.insert(at - 3, ",");
  return out;
}

std::string counted(std::uint64_t count, const std::string& noun) {
  return with_commas(count) + " " + plural(count, noun);
}

}  // namespace orrery::scene
