#include "gui/scene/timeline/message_sequence_picture.h"

#include <algorithm>
#include <optional>

namespace orrery::scene {
namespace {

constexpr double kNameRoom = 72;  // units: pixels at 100 %

Color color_of_tie(Causality tie) {
  if (tie == Causality::Cause) return Color::Text;
  return tie == Causality::Effect ? Color::Accent : Color::Muted;
}

class TrafficArtist {
 public:
  TrafficArtist(const Traffic& traffic, std::size_t now, narration::Tone tone, const Scene& scene)
      : traffic_(traffic),
        now_(now),
        tone_(tone),
        measurer_(*scene.metrics.measurer),
        factor_(scene.metrics.percent / 100.0) {
    picture_.size = scene.room;
    left_ = kNameRoom * factor_;
    right_ = scene.room.width() - 24 * factor_;
    legend_ = scene.room.height() - 16 * factor_;
    const auto parties = static_cast<double>(std::max<std::size_t>(traffic.parties.size(), 1));
    apart_ = std::min(112 * factor_, (legend_ - 32 * factor_) / parties);
    for (const MessageArrow& one : traffic.letters) {
      places_.push_back(one.came);
      if (one.sent != 0) places_.push_back(one.sent);
    }
    for (const TrafficEvent& one : traffic.operations) places_.push_back(one.position);
    places_.push_back(now);
    std::ranges::sort(places_);
    const auto same = std::ranges::unique(places_);
    places_.erase(same.begin(), same.end());
  }

  Picture draw() {
    for (const server::Address& one : traffic_.parties) {
      const double y = y_of(one);
      picture_.words(Rect(0, y - 12 * factor_, left_ - 12, 24 * factor_), to_text(one), Color::Text,
                     Face::Name);
      picture_.line({left_, y}, {right_, y}, Color::Wire, 2);
    }
    const double now = x_of(now_);
    picture_.line({now, 0}, {now, legend_ - 16 * factor_}, Color::Accent, 1, true);
    for (const MessageArrow& one : traffic_.letters) draw_letter(one);
    for (const TrafficEvent& one : traffic_.operations) draw_operation(one);
    draw_now();
    for (const MessageArrow& one : traffic_.letters) write_letter(one);
    draw_legend();
    return std::move(picture_);
  }

 private:
  // Narrated steps are evenly spaced, however many minor steps lie between them.
  double x_of(std::size_t position) const {
    const auto at = std::ranges::lower_bound(places_, position) - places_.begin();
    const double most = std::max<double>(1, static_cast<double>(places_.size()) - 1);
    return left_ + 16 + (right_ - left_ - 32) * static_cast<double>(at) / most;
  }

  double y_of(const server::Address& party) const {
    const auto at = std::ranges::find(traffic_.parties, party) - traffic_.parties.begin();
    return (static_cast<double>(at) + 0.5) * apart_;
  }

  Line way_of(const MessageArrow& letter) const {
    const double from = letter.sent == 0 ? left_ : x_of(letter.sent);
    return {Point(from, y_of(letter.from)), Point(x_of(letter.came), y_of(letter.to))};
  }

  void dot(Point at, Color color) { picture_.circle(at, 4, color); }

  void draw_letter(const MessageArrow& letter) {
    const Line way = way_of(letter);
    const Color color = color_of_tie(letter.tie);
    picture_.line(way.p1(), way.p2(), color, letter.tie == Causality::None ? 1.4 : 2.4,
                  letter.tie == Causality::None);
    if (letter.sent != 0) dot(way.p1(), color);
    dot(way.p2(), color);
    picture_.item({.area = {},
                   .name = text("{} to {}: {}, delivered at step {}", to_text(letter.from),
                                to_text(letter.to), letter.words, letter.came),
                   .command = "jump " + std::to_string(letter.came),
                   .along = way});
  }

  // Labels the message at a free place along its arrow.
  void write_letter(const MessageArrow& letter) {
    if (letter.words.empty()) return;
    const Line way = way_of(letter);
    const double width = measurer_.width(letter.words, Face::Label) + 8;
    const double height = measurer_.height(Face::Label) + 2;
    for (const double share : {0.5, 0.35, 0.65}) {
      const Point centre = way.point_at(share);
      const Rect area(centre.x() - width / 2, centre.y() - height / 2, width, height);
      if (area.right() > right_ + 16 || !is_free(area)) continue;
      picture_.box(area, Color::Card);
      picture_.words(area, letter.words, color_of_tie(letter.tie), Face::Label, Align::Centre);
      taken_.push_back(area);
      return;
    }
  }

  bool is_free(const Rect& area) const {
    return std::ranges::none_of(taken_, [&](const Rect& one) { return one.intersects(area); });
  }

  void draw_operation(const TrafficEvent& operation) {
    const Point at(x_of(operation.position), y_of(server::member_address(operation.member)));
    const Color color = color_of_tie(operation.tie);
    const double width = measurer_.width(operation.words, Face::Label) + 16 * factor_;
    const double height = 24 * factor_;
    const Rect area(at.x() - width / 2, at.y() - height / 2, width, height);
    if (operation.words.empty() || !is_free(area)) {
      dot(at, color);
    } else {
      picture_.round(area, Color::Card, color, operation.tie == Causality::None ? 1 : 2);
      picture_.words(area, operation.words, color, Face::Label, Align::Centre);
      taken_.push_back(area);
    }
    picture_.item({.area = Rect::around(at, 12).united(area),
                   .name = operation.full,
                   .command = "jump " + std::to_string(operation.position)});
  }

  // Where the step at the cursor happened, if that was at one party.
  void draw_now() {
    std::optional<server::Address> party;
    for (const MessageArrow& one : traffic_.letters) {
      if (one.came == now_) party = one.to;
    }
    for (const TrafficEvent& one : traffic_.operations) {
      if (one.position == now_) party = server::member_address(one.member);
    }
    if (!party) return;
    const Point at(x_of(now_), y_of(*party));
    const double side = 30 * factor_;
    const bool is_safe = tone_ == narration::Tone::Safe;
    const bool is_lost = tone_ == narration::Tone::Lost;
    picture_.circle(at, side / 2, Color::SelectedTint, Color::Accent, 2);
    picture_.circle(at, side / 2 - 6, is_safe ? Color::Good : is_lost ? Color::Bad : Color::Accent);
    if (is_safe || is_lost) {
      picture_.icon(is_safe ? Icon::Check : Icon::Cross, at, side * 0.4, Color::Card, 2);
    }
    taken_.push_back(Rect::around(at, side / 2));
  }

  void draw_legend() {
    double x = 0;
    const auto entry = [&](const std::string& words, Causality tie) {
      const double width = measurer_.width(words, Face::Label) + 4;
      picture_.line({x, legend_}, {x + 28, legend_}, color_of_tie(tie),
                    tie == Causality::None ? 1.4 : 2.4, tie == Causality::None);
      picture_.words(Rect(x + 38, legend_ - 10 * factor_, width, 20 * factor_), words,
                     color_of_tie(tie), Face::Label);
      x += 38 + width + 32;
    };
    entry(text("causes: {} steps", traffic_.causes), Causality::Cause);
    entry(text("effects: {} steps", traffic_.effects), Causality::Effect);
    entry("unrelated", Causality::None);
  }

  const Traffic& traffic_;
  std::size_t now_;
  narration::Tone tone_;
  Picture picture_;
  const TextMeasurer& measurer_;
  double factor_;
  double left_ = 0;
  double right_ = 0;
  double legend_ = 0;  // its height
  double apart_ = 0;   // two parties
  std::vector<std::size_t> places_;
  std::vector<Rect> taken_;
};

}  // namespace

StepRange stretch_around(const narration::BranchSummary& branch_summary, std::size_t position,
                         std::size_t told) {
  StepRange out{.from = position, .to = position};
  for (std::size_t i = 0; i < told * 2 / 3; ++i) out.from = branch_summary.stop_before(out.from);
  for (std::size_t i = 0; i < told - told * 2 / 3; ++i) out.to = branch_summary.stop_after(out.to);
  return out;
}

Picture draw_traffic(const Traffic& traffic, std::size_t now, const Scene& scene,
                     narration::Tone tone) {
  return TrafficArtist(traffic, now, tone, scene).draw();
}

}  // namespace orrery::scene
