// Draws a chart per metric with one line per member, showing the spread between members and where it would have
// raised an alert.
#include <algorithm>
#include <array>

#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/views/views.h"

namespace orrery::scene {
namespace {

struct Strip {
  const char* title;
  std::uint64_t Figures::* figure;
};

constexpr std::array<Strip, 3> kStrips{{
    {"keys", &Figures::keys},
    {"revision", &Figures::revision},
    {"auth rev", &Figures::auth_revision},
}};

// Members are colored, but are also named next to the chart, and every sample has a text description.
constexpr std::array kMemberColors{Color::Accent, Color::Good, Color::Warn, Color::Text,
                                   Color::Muted};

std::string value_words(const Sample& sample, std::uint64_t Figures::* figure) {
  std::vector<std::string> out;
  for (std::size_t i = 0; i < sample.members.size(); ++i) {
    const auto& member = sample.members[i];
    out.push_back(text("n{} {}", i + 1, member ? std::to_string((*member).*figure) : "down"));
  }
  return joined(out, ", ");
}

class SeriesPainter {
 public:
  SeriesPainter(const Scene& scene, const Series& series, Picture& picture, double top)
      : scene_(scene), series_(series), picture_(picture), y_(top) {
    const Metrics& m = scene.metrics;
    left_ = m.gap + 12 * m.ch;
    wide_ = std::max(60 * m.ch, std::min(scene.room.width(), 110 * m.ch) - left_ - 14 * m.ch);
    high_ = 2.5 * m.line;
  }

  void draw() {
    for (const Strip& strip : kStrips) draw_strip(strip);
    draw_times();
    const double right = left_ + wide_ + 14 * scene_.metrics.ch;
    picture_.size = Size(std::max(picture_.size.width(), right), y_ + scene_.metrics.gap);
  }

 private:
  double step() const { return wide_ / static_cast<double>(series_.samples.size()); }

  double x_of(std::size_t sample) const { return left_ + step() * static_cast<double>(sample); }

  void draw_strip(const Strip& strip) {
    const Metrics& m = scene_.metrics;
    std::uint64_t most = 0;
    for (const Sample& sample : series_.samples) {
      for (const auto& member : sample.members) {
        if (member) most = std::max(most, (*member).*strip.figure);
      }
    }
    picture_.words(Rect(m.gap, y_, left_ - 2 * m.gap, m.line), strip.title);
    picture_.words(Rect(left_ + wide_ + m.gap, y_, 12 * m.ch, m.small),
                   "most " + std::to_string(most), Color::Muted, Face::Small);
    picture_.box(Rect(left_, y_, wide_, high_), Color::Card, Color::Frame);
    draw_differences(strip);
    const double scale = (high_ - 6) / static_cast<double>(std::max<std::uint64_t>(most, 1));
    const std::size_t members = series_.samples.back().members.size();
    for (std::size_t no = 0; no < members; ++no) draw_member(strip, no, scale);
    y_ += high_ + m.gap;
  }

  // Shades the intervals in which members differ, more strongly where that raises an alert.
  void draw_differences(const Strip& strip) {
    const std::vector<bool> alarmed = alerts(series_, strip.figure);
    for (std::size_t i = 0; i < series_.samples.size(); ++i) {
      const Sample& sample = series_.samples[i];
      const std::uint64_t apart = spread(sample, strip.figure);
      const Rect at(x_of(i), y_ + 1, step(), high_ - 2);
      if (apart > 0) picture_.box(at, apart > kTolerance ? Color::RemovedTint : Color::ChangedTint);
      if (alarmed[i]) {
        picture_.line(at.bottom_left() + Point(0, 3), at.bottom_right() + Point(0, 3), Color::Bad,
                      3);
      }
      const std::string state = alarmed[i]           ? "alert"
                                : apart > kTolerance ? "above the tolerance"
                                : apart > 0          ? "within the tolerance"
                                                     : "all equal";
      picture_.item(
          {.area = at,
           .name = text("{} {}: {}; difference {}, {}", strip.title, time_words(sample.at),
                        value_words(sample, strip.figure), apart, state),
           .ref = {.kind = Ref::Kind::Step, .number = sample.position},
           .command = "jump " + std::to_string(sample.position)});
    }
  }

  // Draws a step chart with gaps for downtime. Members are slightly offset, so that equal lines stay visible.
  void draw_member(const Strip& strip, std::size_t no, double scale) {
    const Color color = kMemberColors.at(no % kMemberColors.size());
    const double offset = 1.5 * static_cast<double>(no);
    double last = 0;
    bool was_up = false;
    for (std::size_t i = 0; i < series_.samples.size(); ++i) {
      const auto& members = series_.samples[i].members;
      if (no >= members.size() || !members[no]) {
        was_up = false;
        continue;
      }
      const auto value = static_cast<double>((*members[no]).*strip.figure);
      const double y = y_ + high_ - 3 - value * scale - offset;
      if (was_up && last != y) picture_.line({x_of(i), last}, {x_of(i), y}, color, 2);
      picture_.line({x_of(i), y}, {x_of(i) + step(), y}, color, 2);
      last = y;
      was_up = true;
    }
    if (!was_up) return;
    const Metrics& m = scene_.metrics;
    const double x = left_ + wide_ + m.gap + static_cast<double>(no) * 4 * m.ch;
    picture_.words(Rect(x, y_ + m.line, 4 * m.ch, m.line), text("n{}", no + 1), color, Face::Small);
  }

  void draw_times() {
    const Metrics& m = scene_.metrics;
    const Rect at(left_, y_ - m.gap + 2, wide_, m.small);
    picture_.words(at, time_words(series_.samples.front().at), Color::Muted, Face::Small);
    picture_.words(at, time_words(series_.samples.back().at), Color::Muted, Face::Small,
                   Align::Right);
    y_ += m.small;
  }

  const Scene& scene_;
  const Series& series_;
  Picture& picture_;
  double y_ = 0;
  double left_ = 0;
  double wide_ = 1;
  double high_ = 1;
};

}  // namespace

void draw_series(const Scene& scene, const Series& series, Picture& picture, double top) {
  if (!series.samples.empty()) SeriesPainter(scene, series, picture, top).draw();
}

}  // namespace orrery::scene
