#include "gui/scene/why/answer_picture.h"

#include <algorithm>
#include <cmath>
#include <tuple>

#include "base/text.h"
#include "gui/scene/why/why_view.h"
#include "why/answer_chart.h"

namespace orrery::scene {
namespace {

using explain::DrawnFact;
using explain::DrawnRun;
using explain::FactAxis;
using explain::FactGroup;
using explain::WhyLink;

// units: pixels at 100 %
constexpr double kRunHeading = 46;
constexpr double kLeastLane = 32;
constexpr double kLargestLane = 96;
constexpr double kLaneNames = 70;
constexpr double kFactRadius = 9;
constexpr double kDetailRadius = 4;
constexpr double kFactLabel = 15;

double radius_of(const DrawnFact& one) {
  return one.index ? kFactRadius : kDetailRadius;
}

bool is_timer_fact(const WhyLink& link) {
  return link.group != FactGroup::Fault && link.group != FactGroup::Stuck &&
         link.fact.until != Nanos(0);
}

class RunPainter {
 public:
  RunPainter(Picture& picture, const Canvas& canvas, const WhyModel& model, const FactAxis& axis)
      : picture_(picture), canvas_(canvas), model_(model), axis_(axis) {}

  void draw(const DrawnRun& run, const Rect& area) {
    area_ = area;
    lane_ = (area.height() - px(kRunHeading)) / static_cast<double>(run.parties.size());
    parties_ = run.parties;
    draw_heading(run);
    for (const DrawnFact& one : run.facts) draw_band(*one.link);
    for (const DrawnFact& one : run.facts) draw_timer(*one.link, run);
    for (const server::Address& party : parties_) draw_lane(party, run);
    for (const DrawnFact& one : run.facts) draw_wait(*one.link);
    for (const DrawnFact& one : run.facts) draw_message(*one.link);
    for (const DrawnFact& one : run.facts) draw_mark(one);
    std::vector<DrawnFact> by_weight = run.facts;
    std::ranges::stable_sort(by_weight, std::greater<>(), [](const DrawnFact& one) {
      return std::tuple(one.link->group == FactGroup::Fault, one.link->weight,
                        one.link->fact.until);
    });
    for (const DrawnFact& one : by_weight) draw_label(*one.link);
    for (const auto& [at, role] : role_changes_) draw_role_change(at, role);
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }

  template <class Moment>
  double x_of(const Moment& moment) const {
    return static_cast<double>(axis_.x_of(moment));
  }

  double y_of(const server::Address& party) const {
    const auto row = static_cast<double>(std::ranges::find(parties_, party) - parties_.begin());
    return area_.top() + px(kRunHeading) + (lane_ * (row + 0.5));
  }

  Point point_of(const WhyLink& link) const { return {x_of(link), y_of(place_of_fact(link))}; }

  static Color color_of_fact(const WhyLink& link) {
    return is_alarming(link) || link.group == FactGroup::Stuck ? Color::Bad : Color::Text;
  }

  void draw_heading(const DrawnRun& run) {
    const Rect line(area_.left(), area_.top() + px(4), area_.width(), px(20));
    const std::string title = with_quotes(run.title);
    const double width = std::min(line.width(), canvas_.text_width(title, Face::LabelStrong) + 2);
    picture_.say(Rect(line.left(), line.top(), width, line.height()), title, Color::Text,
                 Face::LabelStrong);
    if (run.result != nullptr && line.width() > width + px(60)) {
      picture_.text(from_x(line, line.left() + width + px(10)), with_quotes(run.result->sentence),
                    run.result->is_bad ? Color::Bad : Color::Good, Face::Label);
    }
    double free_from = area_.left();
    std::string last;
    for (auto [place, label] : axis_.ticks()) {
      const auto x = static_cast<double>(place);
      const double half = (canvas_.text_width(label, Face::Small) / 2) + 2;
      if (label == last || x - half < free_from || x + half > area_.right()) continue;
      picture_.text(Rect(x - half, line.bottom() + px(4), 2 * half, px(14)), label, Color::Muted,
                    Face::Small, Align::Centre);
      picture_.line({x, area_.top() + px(kRunHeading)}, {x, area_.bottom()}, Color::Faint);
      taken_.emplace_back(x - half, line.bottom() + px(4), 2 * half, px(14));
      free_from = x + half + px(6);
      last = std::move(label);
    }
  }

  // A leader's line is strong, and that of a member which is down is dashed.
  void draw_lane(const server::Address& party, const DrawnRun& run) {
    const double y = y_of(party);
    const bool is_client = party.kind == server::Address::Kind::Client;
    Point from(area_.left() + px(kLaneNames - 12), y);
    std::optional<std::string_view> role;
    std::string roles = server::to_text(party);
    const auto draw_to = [&](double x) {
      const bool leads = role == "leader";
      picture_.line(from, {x, y}, leads ? Color::Muted : Color::Wire, leads ? px(2.5) : 1,
                    role == "down");
      from = {x, y};
    };
    const Rect name(area_.left(), y - px(15), px(kLaneNames - 12), px(16));
    picture_.text(name, server::to_text(party), Color::Text, Face::LabelStrong);
    const Rect below = name.adjusted(0, px(16), 0, px(13));
    if (is_client) picture_.text(below, "client", Color::Muted, Face::Small);
    for (const explain::MemberRole& one : run.roles) {
      if (is_client || one.member != party.no) continue;
      if (role) {
        draw_to(std::max(from.x(), x_of(one)));
        role_changes_.emplace_back(from, one.role);
      } else {
        picture_.text(below, std::string(one.role), Color::Muted, Face::Small);
      }
      if (!one.role.empty())
        roles += text("{} {}", role && !role->empty() ? ", then" : ":", one.role);
      role = one.role;
    }
    draw_to(area_.right());
    if (role) picture_.item({.area = name.adjusted(0, 0, 0, px(13)), .name = std::move(roles)});
  }

  // The labels of the facts come first. Without room for this one, the lane's line and tooltip have to do.
  void draw_role_change(Point at, std::string_view role) {
    const std::string label(role);
    const double width = canvas_.text_width(label, Face::Small) + 2;
    for (const double left : {at.x() + px(2), at.x() + px(kFactRadius + 2)}) {
      for (const double top : {at.y() + px(2), at.y() - px(15)}) {
        const Rect place(left, top, width, px(13));
        if (place.right() > area_.right() ||
            std::ranges::any_of(taken_, [&](const Rect& other) { return other.intersects(place); }))
          continue;
        taken_.push_back(place.adjusted(0, 0, px(4), 0));
        return picture_.text(place, label, Color::Muted, Face::Small);
      }
    }
  }

  // A fault that goes on has no right edge.
  void draw_band(const WhyLink& link) {
    if (link.group != FactGroup::Fault || link.fact.until == Nanos(0)) return;
    const Point start = point_of(link);
    const double end =
        link.fact.is_ongoing ? area_.right() : std::max(start.x(), x_of(link.fact.until));
    const Rect band(start.x(), start.y() - (lane_ / 2) + 2, end - start.x(), lane_ - 4);
    picture_.box(band, Color::RemovedTint);
    if (end < x_of(Nanos(INT64_MAX)))
      picture_.line(band.top_right(), band.bottom_right(), Color::Bad);
  }

  // A timer is a wedge that runs down, until the next one restarts it.
  void draw_timer(const WhyLink& link, const DrawnRun& run) {
    if (!is_timer_fact(link)) return;
    const Point start = point_of(link);
    const double deadline = x_of(link.fact.until);
    double end = deadline;
    for (const DrawnFact& one : run.facts) {
      const Point other = point_of(*one.link);
      if (is_timer_fact(*one.link) && other.y() == start.y() && other.x() > start.x())
        end = std::min(end, other.x());
    }
    const double slat = px(4);
    for (int i = 0; start.x() + (i * slat) < end; ++i) {
      const double x = start.x() + (i * slat);
      const double height = 0.45 * lane_ * (deadline - x) / (deadline - start.x());
      picture_.box(Rect(x, start.y() - height, std::min(slat + 1, end - x), height),
                   Color::SelectedTint);
      picture_.box(Rect(x, start.y() - height, std::min(slat, end - x) / 2, 1), Color::Accent);
    }
  }

  void draw_wait(const WhyLink& link) {
    if (link.group != FactGroup::Stuck || link.fact.until == Nanos(0)) return;
    const Point start = point_of(link);
    const Point end(std::max(start.x(), x_of(link.fact.until)), start.y());
    picture_.line(start, end, Color::Bad, px(4));
    if (!link.fact.is_ongoing)
      picture_.line(end - Point(0, px(6)), end + Point(0, px(6)), Color::Bad, 2);
  }

  void draw_message(const WhyLink& link) {
    const auto message = message_of_fact(link);
    if (!message) return;
    const double x = x_of(link);
    const double from = y_of(message->first);
    const double way = y_of(message->second) > from ? 1 : -1;
    const bool is_lost = link.group == FactGroup::Stuck;
    const double gap = is_lost ? lane_ / 3 : px(kFactRadius + 1);
    const Point tip(x, y_of(message->second) - (way * gap));
    picture_.line({x, from}, tip, color_of_fact(link), 1.4, is_lost);
    arrows_.emplace_back(x - px(2), std::min(from, tip.y()), px(4), std::abs(tip.y() - from));
    if (is_lost) taken_.push_back(Rect::around(tip, px(5)));
    if (is_lost) return picture_.icon(Icon::Cross, tip, px(13), Color::Bad, 2);
    taken_.push_back(Rect::around(tip - Point(0, way * px(3.5)), px(7)));
    for (const double side : {-1.0, 1.0})
      picture_.line(tip, tip + Point(side * px(4), -way * px(7)), color_of_fact(link), 1.4);
  }

  void draw_mark(const DrawnFact& one) {
    const Point centre = point_of(*one.link);
    const Rect area = Rect::around(centre, px(radius_of(one)));
    taken_.push_back(area);
    if (!one.index) {
      picture_.circle(centre, px(kDetailRadius), color_of_fact(*one.link));
      picture_.item({.area = area, .name = with_quotes(one.link->sentence)});
      return;
    }
    draw_link_number(picture_, model_, *one.index, centre, px(kFactRadius));
    picture_.item({.area = area,
                   .name = with_quotes(
                       text("Fact {} in the picture: {}", *one.index + 1, one.link->sentence)),
                   .view_action = text("why link {}", *one.index + 1)});
  }

  // The free corner of a mark that the fewest arrows cross. At an edge of the picture, the label moves inward.
  std::optional<Rect> room_for_label(Point centre, double width) const {
    const double least = area_.left() + px(kLaneNames - 12);
    std::optional<Rect> out;
    std::ptrdiff_t fewest = PTRDIFF_MAX;
    for (const double left :
         {centre.x() + px(5), centre.x() - px(5) - width, centre.x() - (width / 2)}) {
      for (const double top :
           {centre.y() - px(kFactRadius + kFactLabel), centre.y() + px(kFactRadius)}) {
        const Rect at(std::max(least, std::min(left, area_.right() - width)), top, width,
                      px(kFactLabel));
        const auto is_hit = [&](const Rect& other) { return other.intersects(at); };
        if (at.right() > area_.right() + 1 || at.bottom() > area_.bottom() + px(8) ||
            std::ranges::any_of(taken_, is_hit))
          continue;
        const std::ptrdiff_t crossings = std::ranges::count_if(arrows_, is_hit);
        if (crossings < fewest) out = at;
        fewest = std::min(fewest, crossings);
      }
    }
    return out;
  }

  // Without room for it, the mark's tooltip has to do.
  void draw_label(const WhyLink& link) {
    const std::string label = label_of_fact(link);
    const Face face =
        link.weight == explain::FactWeight::InOpening ? Face::DenseStrong : Face::Dense;
    const std::optional<Rect> at =
        room_for_label(point_of(link), canvas_.text_width(label, face) + 2);
    if (label.empty() || !at) return;
    taken_.push_back(at->adjusted(-px(4), 0, px(4), 0));
    picture_.text(*at, label, color_of_fact(link), face);
  }

  Picture& picture_;       // not state
  const Canvas& canvas_;   // not state
  const WhyModel& model_;  // not state
  const FactAxis& axis_;   // not state
  Rect area_;
  double lane_ = 0;
  std::vector<server::Address> parties_;
  std::vector<Rect> taken_;  // by marks and labels
  std::vector<Rect> arrows_;
  std::vector<std::pair<Point, std::string_view>> role_changes_;
};

double lanes_in(const std::vector<DrawnRun>& runs) {
  std::size_t count = 0;
  for (const DrawnRun& run : runs) count += run.parties.size();
  return static_cast<double>(count);
}

}  // namespace

double answer_picture_height(const WhyModel& model) {
  const std::vector<DrawnRun> runs = explain::runs_to_draw(model.answer, model.story);
  return (static_cast<double>(runs.size()) * kRunHeading) + (lanes_in(runs) * kLeastLane);
}

void draw_answer_picture(Picture& picture, const Canvas& canvas, const WhyModel& model,
                         const Rect& area) {
  const std::vector<DrawnRun> runs = explain::runs_to_draw(model.answer, model.story);
  if (runs.empty()) return;
  const auto width_of_mark = [&](double radius) {
    return static_cast<std::int64_t>(std::ceil(canvas.px((2 * radius) + 2)));
  };
  const FactAxis axis(runs, {width_of_mark(kFactRadius), width_of_mark(kDetailRadius)},
                      std::llround(area.left() + canvas.px(kLaneNames - kFactRadius)),
                      static_cast<std::int64_t>(area.right()));
  const double headings = static_cast<double>(runs.size()) * canvas.px(kRunHeading);
  const double lane =
      std::min(canvas.px(kLargestLane), (area.height() - headings) / lanes_in(runs));
  double top = area.top();
  for (const DrawnRun& run : runs) {
    const double height = canvas.px(kRunHeading) + (lane * static_cast<double>(run.parties.size()));
    if (top > area.top()) picture.box(Rect(area.left(), top, area.width(), 1), Color::Line);
    RunPainter(picture, canvas, model, axis)
        .draw(run, Rect(area.left(), top, area.width(), height));
    top += height;
  }
}

}  // namespace orrery::scene
