#include "gui/scene/views/slide_view.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <tuple>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/base/word_wrap.h"

namespace orrery::scene {
namespace {

// units: pixels at 100 %
constexpr double kSlideMargin = 14;
constexpr double kSlideGap = 10;
constexpr double kLeastViewWidth = 560;
constexpr double kLeastViewHeight = 240;
constexpr double kLeastColumnWidth = 200;
constexpr double kNumberChipWidth = 24;
constexpr double kLeastButtonWidth = 36;  // for a finger

constexpr std::size_t kMaxTitleLines = 2;

struct SlideFaces {
  Face strong;
  Face plain;
};
// A long text gets the first of these that fits.
constexpr std::array kSlideFaces{SlideFaces{Face::BodyStrong, Face::Body},
                                 SlideFaces{Face::LabelStrong, Face::Label},
                                 SlideFaces{Face::SmallStrong, Face::Small}};

// A view that needs little height moves toward the middle, and leaves its footer at the bottom. It moves by whole
// eighths of the height, so that a step seldom changes its place.
Picture lowered(Picture view) {
  std::vector<Rect> taken;
  taken.reserve(view.shapes.size());
  for (const Shape& shape : view.shapes) taken.push_back(shape.at.normalized());
  std::ranges::sort(taken, {}, &Rect::top);
  const double height = view.size.height();
  taken.emplace_back(0, height, 0, 0);
  double end = taken.front().bottom();
  double gap = 0;
  double end_of_drawing = 0;
  for (const Rect& one : taken) {
    if (one.top() - end > gap) std::tie(gap, end_of_drawing) = std::pair(one.top() - end, end);
    end = std::max(end, one.bottom());
  }
  const double eighth = height / 8;
  if (gap < 2 * eighth || end_of_drawing + gap < 6 * eighth) return view;
  const Point way(0, std::floor(std::floor(gap / 2 / eighth) * eighth));
  const auto is_drawing = [&](const Rect& at) { return at.centre().y() <= end_of_drawing; };
  for (Shape& shape : view.shapes) {
    if (is_drawing(shape.at)) shape.at.translate(way);
  }
  for (Item& item : view.items) {
    if (!item.area.empty() && is_drawing(item.area)) item.area.translate(way);
    if (item.along != Line()) item.along = item.along.translated(way);
  }
  return view;
}

void place_into(Picture& to, Picture part, Point corner) {
  to.parts = std::move(part.parts);
  for (ShapeGroup& group : to.parts) {
    if (group.elsewhere) *group.elsewhere += corner;
  }
  for (Shape& shape : part.shapes) {
    shape.at.translate(corner);
    to.shapes.push_back(std::move(shape));
  }
  for (Item& item : part.items) {
    if (!item.area.empty()) item.area.translate(corner);
    if (item.along != Line()) item.along = item.along.translated(corner);
    to.items.push_back(std::move(item));
  }
  to.framing = part.framing;
  to.end_part();
}

class SlideText {
 public:
  SlideText(const Slide& slide, const Metrics& metrics) : slide_(slide), metrics_(metrics) {}

  double px(double pixels) const { return pixels * metrics_.percent / 100; }

  // Returns the lower edge.
  double write_title(Picture& picture, Rect line, std::size_t max_lines) const {
    const double place = metrics_.measurer->width(slide_.place, Face::Label) + px(kSlideGap);
    const double width = line.width() - place;
    const Face face =
        lines_of(slide_.title, Face::Sentence, width).size() > 1 ? Face::Title : Face::Sentence;
    const double limit = line.top() + pitch(face) * static_cast<double>(max_lines);
    picture.text({line.right() - place, line.top(), place, pitch(face)}, slide_.place, Color::Muted,
                 Face::Label, Align::Right);
    return write(picture, {line.left(), line.top(), width, limit - line.top()}, slide_.title,
                 Color::Text, face);
  }

  // Writes the headline, the loss and the note from the top of `area`, and returns their lower edge.
  double write_column(Picture& picture, const Rect& area, SlideFaces faces) const {
    const double pad = px(8);
    const auto below = [&](double y) {
      return Rect(area.left() + pad, y, area.width() - 2 * pad, area.bottom() - y);
    };
    double y = area.top();
    // A title that is the headline need not be said twice.
    const std::string headline = slide_.headline == slide_.title ? "" : slide_.headline;
    if (!headline.empty() || !slide_.rule.empty()) {
      const std::size_t box = picture.shapes.size();
      picture.round({}, slide_.is_alarming ? Color::RemovedTint : Color::SelectedTint, Color::None,
                    1, px(6));
      y = write(picture, below(y + pad), headline, Color::Text, faces.strong);
      y = write(picture, below(y), slide_.rule, Color::Text, faces.plain) + pad;
      picture.shapes[box].at = Rect(area.left(), area.top(), area.width(), y - area.top());
      y += pad;
    }
    if (!slide_.loss.empty())
      y = write(picture, below(y), slide_.loss, Color::Bad, faces.plain) + pad;
    for (const std::string_view paragraph : split_fields(slide_.note, "\r\n"))
      y = write(picture, below(y), std::string(paragraph), Color::Text, faces.plain) + pad;
    return y;
  }

  double column_height(double width, SlideFaces faces) const {
    constexpr double kEndless = 1e9;
    Picture scratch;
    return write_column(scratch, {0, 0, width, kEndless}, faces);
  }

  SlideFaces faces_for(double width, double height) const {
    const auto fits = std::ranges::find_if(
        kSlideFaces, [&](SlideFaces faces) { return column_height(width, faces) <= height; });
    return fits == kSlideFaces.end() ? kSlideFaces.back() : *fits;
  }

 private:
  double pitch(Face face) const { return std::ceil(metrics_.measurer->height(face) * 1.15); }

  std::vector<std::string> lines_of(const std::string& words, Face face, double width) const {
    return wrapped(*metrics_.measurer, words, face, width - 2);
  }

  // Returns the lower edge of the lines. The item has the whole text, even if they are cut.
  double write(Picture& picture, const Rect& area, const std::string& words, Color color,
               Face face) const {
    if (words.empty()) return area.top();
    const std::vector<std::string> lines = lines_of(words, face, area.width());
    double y = area.top();
    for (std::size_t i = 0; i < lines.size() && y + pitch(face) <= area.bottom() + 1; ++i) {
      const bool is_cut = i + 1 < lines.size() && y + 2 * pitch(face) > area.bottom() + 1;
      picture.text({area.left(), y, area.width(), pitch(face)},
                   is_cut ? lines[i] + " \u2026" : lines[i], color, face);
      y += pitch(face);
    }
    picture.item({.area = {area.left(), area.top(), area.width(), y - area.top()}, .name = words});
    return y;
  }

  const Slide& slide_;
  const Metrics& metrics_;
};

void draw_chip(Picture& picture, const Rect& at, const SlideButton& button, bool is_current,
               double pad) {
  picture.round(at, is_current ? Color::Accent : Color::Card,
                is_current ? Color::Accent : Color::Frame);
  picture.text(at.adjusted(pad, 0, -pad, 0), button.label,
               is_current ? Color::OnAccent : Color::Text, Face::Small, Align::Centre);
  picture.item({.area = at,
                .name = button.help.empty() ? button.label : button.help,
                .view_action = button.action});
}

// The marks that get a chip: all, or as many around the current one as fit.
std::pair<std::size_t, std::size_t> chips_that_fit(const MarkRow& row, double room, double each) {
  const std::size_t count =
      std::min(row.marks.size(), static_cast<std::size_t>(std::max(1.0, room / each)));
  const std::size_t current = row.current.value_or(0);
  const std::size_t first =
      std::min(current - std::min(current, count / 2), row.marks.size() - count);
  return {first, first + count};
}

}  // namespace

Picture draw_slide(const Slide& slide, const DrawSlideView& draw_view, Size size,
                   const Metrics& metrics, SlideHeight height) {
  const SlideText words(slide, metrics);
  const double margin = words.px(kSlideMargin);
  const double gap = words.px(kSlideGap);
  const bool grows = height == SlideHeight::Grows;
  const double width = size.width() - 2 * margin;
  Picture texts;
  const double top = words.write_title(texts, {margin, gap, width, 0},
                                       grows ? slide.title.size() : kMaxTitleLines) +
                     gap / 2;
  const double least_height = words.px(kLeastViewHeight);
  Rect view(margin, top, width, std::max(size.height() - top - gap, least_height));
  Rect column;
  SlideFaces faces = kSlideFaces.front();
  if (width >= words.px(kLeastViewWidth + kLeastColumnWidth)) {
    const double column_width = std::max(words.px(kLeastColumnWidth), 0.26 * width);
    column = Rect(view.right() - column_width, top, column_width, view.height());
    faces = words.faces_for(column_width, column.height());
    if (grows)
      column.set_height(std::max(column.height(), words.column_height(column_width, faces)));
    view.set_width(width - column_width - gap);
  } else {
    const double room = std::min(0.3 * view.height(), view.height() - least_height);
    faces = words.faces_for(width, room);
    const double needed = std::min(words.column_height(width, faces), std::max(room, 3 * gap));
    column = Rect(margin, view.bottom() - needed + gap / 2, width, needed);
    view.set_height(view.height() - needed);
  }
  words.write_column(texts, column, faces);
  const double caption = metrics.measurer->height(Face::LabelStrong) + gap / 2;
  texts.say({view.left(), top, view.width(), caption}, slide.view_title, Color::Muted,
            Face::LabelStrong);
  Picture out{.size = {size.width(),
                       grows ? std::max(size.height(), column.bottom() + gap) : size.height()}};
  place_into(out, lowered(draw_view({view.width(), view.height() - caption})),
             {view.left(), top + caption});
  for (Shape& shape : texts.shapes) out.add(std::move(shape));
  out.items.insert(out.items.end(), texts.items.begin(), texts.items.end());
  return out;
}

Picture draw_mark_row(const MarkRow& row, Size size, const Metrics& metrics) {
  const auto px = [&](double pixels) { return pixels * metrics.percent / 100; };
  const double gap = px(5);
  const double pad = px(6);
  const auto width_of = [&](const std::string& label) {
    return metrics.measurer->width(label, Face::Small) + 2 * pad + 2;
  };
  Picture out{.size = size};
  out.line({0, 0}, {size.width(), 0}, Color::Line);
  const double top = px(7);
  const double height = size.height() - 2 * top;
  const auto button_width = [&](const SlideButton& button) {
    return std::max(width_of(button.label), px(kLeastButtonWidth));
  };
  double right = size.width() - px(kSlideMargin);
  for (const SlideButton& button : row.buttons) right -= button_width(button) + gap;
  double x = px(kSlideMargin);
  std::vector<SlideButton> buttons = row.buttons;
  while (right - x < px(kNumberChipWidth) + gap) {
    const auto dropped = std::ranges::max_element(buttons, {}, &SlideButton::spare);
    if (dropped == buttons.end() || dropped->spare == 0) break;
    right += button_width(*dropped) + gap;
    buttons.erase(dropped);
  }
  const auto [first, end] = chips_that_fit(row, right - x, px(kNumberChipWidth) + gap);
  const double each =
      (right - x) / static_cast<double>(std::max<std::size_t>(end - first, 1)) - gap;
  // A title that is cut to a few letters says less than its number.
  const bool has_titles = each >= px(64);
  for (std::size_t i = first; i < end; ++i) {
    SlideButton chip = row.marks[i];
    chip.help = text("Mark {}: {}", i + 1, chip.label);
    chip.label = has_titles ? text("{} {}", i + 1, chip.label) : text("{}", i + 1);
    const double width = std::min(std::max(width_of(chip.label), px(kNumberChipWidth)), each);
    draw_chip(out, {x, top, width, height}, chip, row.current == i, has_titles ? pad : 0);
    x += width + gap;
  }
  x = right + gap;
  for (const SlideButton& button : buttons) {
    draw_chip(out, {x, top, button_width(button), height}, button, false, pad);
    x += button_width(button) + gap;
  }
  return out;
}

}  // namespace orrery::scene
