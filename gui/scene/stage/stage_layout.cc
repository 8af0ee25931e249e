#include "gui/scene/stage/stage_layout.h"

#include <algorithm>
#include <cmath>

#include "gui/scene/stage/column_layout.h"

namespace orrery::scene {
namespace {

constexpr double kAbove = 12;      // between the room's upper edge and the first thing
constexpr double kBelow = 10;      // and below the last
constexpr double kApart = 24;      // between the logs of two members
constexpr double kLeastApart = 8;  // between things above each other
constexpr double kStep = 8;        // the step size of the search for a free position
constexpr double kWordGap = 10;

// One to three members: n1 on top, the others below it; or all in a row.
class FewPlanner {
 public:
  FewPlanner(const StageCounts& counts, Size room, const StageSizes& sizes)
      : counts_(counts), sizes_(sizes), halo_(halo_of(sizes.radius)) {
    out_.sizes = sizes;
    const bool words_below = counts.below == Below::Words;
    under_ = halo_ + (words_below ? 4 + sizes.body + sizes.label
                                  : 8 + sizes.label + sizes.cell_height + 10);
    const double beside = words_below ? sizes.role / 2 : sizes.role + kWordGap + halo_;
    aside_ = kEdge + std::max(beside, halo_);
    if (has_top()) {
      beside_top_ = (words_below ? sizes.body : height_beside(sizes)) / 2;
      above_ = std::max(halo_, beside_top_);
      descent_ = std::max(2 * halo_, beside_top_ + halo_) + kLeastApart;
    }
    const double least = kAbove + above() + descent_ + under_ + kBelow;
    const double half =
        std::max(aside_ + halo_ + kApart / 2, kEdge + sizes.least_log + kBesideGap + halo_);
    out_.size = room.expanded_to(Size(2 * half, least));
    spare_ = out_.size.height() - least;
  }

  StageLayout plan() {
    const double top = kAbove + above() + (has_top() ? 0.2 : 0.5) * spare_;
    const double y = has_top() ? out_.size.height() - kBelow - under_ - 0.16 * spare_ : top;
    descent_ = y - top;
    const double aside = find_aside();
    find_slots();
    if (has_top()) seat_on_top(top);
    if (counts_.members == 1) {
      seat_below(out_.size.width() / 2, y, true);
    } else {
      // Clockwise: the second member stands at the right.
      if (counts_.members == 2) seat_below(aside, y, false);
      seat_below(width() - aside, y, true);
      if (has_top()) seat_below(aside, y, false);
    }
    place_clients();
    place_legend();
    return std::move(out_);
  }

 private:
  double width() const { return out_.size.width(); }
  bool has_top() const { return counts_.members == 3; }
  double above() const { return has_top() ? above_ : halo_; }

  // n1's links must be steep enough to miss its labels, yet long enough for a message. If both are impossible, the
  // labels move away.
  double find_aside() {
    const double usual = std::max(aside_, 0.22 * width());
    if (!has_top()) return usual;
    const double bottom = beside_top_ + 4;
    const double steep = descent_ * (halo_ + kBesideGap) / bottom;
    const double aside = std::max(usual, width() / 2 - std::max(steep, halo_ + sizes_.pill));
    beside_ = std::max(halo_ + kBesideGap, (width() / 2 - aside) * bottom / descent_);
    beside_ = std::min(beside_, width() / 2 - kEdge - sizes_.least_log);
    return aside;
  }

  void find_slots() {
    const double half = width() / 2 - kEdge - kApart / 2;
    const double beside = width() / 2 - beside_ - kEdge;
    out_.slots = slots_in(has_top() ? std::min(half, beside) : half, 2, sizes_);
  }

  void seat_on_top(double y) {
    ClientPlacement seat{.centre = Point(width() / 2, y), .radius = sizes_.radius};
    const double left = seat.centre.x() + beside_;
    seat_beside(seat, left, Size(log_width(out_.slots, sizes_), 2 * halo_), sizes_, false);
    // There is no other member to the right.
    seat.words.set_right(width() - kEdge);
    out_.seats.push_back(seat);
  }

  // The log goes below the member, and the role label on its outer side or below the log.
  void seat_below(double x, double y, bool words_right) {
    ClientPlacement seat{
        .centre = Point(x, y),
        .radius = sizes_.radius,
        .side = words_right ? ClientPlacement::Words::Right : ClientPlacement::Words::Left};
    if (counts_.below == Below::Words) {
      const double half = std::min(x, width() - x) - kEdge / 2;
      seat.side = ClientPlacement::Words::Below;
      seat.words = Rect(x - half, y + halo_ + 4, 2 * half, sizes_.body + sizes_.label);
      out_.seats.push_back(seat);
      return;
    }
    const double wide = log_width(out_.slots, sizes_);
    const bool alone = counts_.members == 1;
    const double least = !alone && words_right ? (width() + kApart) / 2 : kEdge;
    const double most = !alone && !words_right ? (width() - kApart) / 2 : width() - kEdge;
    const double left =
        std::clamp(x - 3 * (sizes_.cell + sizes_.gap), least, std::max(least, most - wide));
    seat.log = Rect(left, y + halo_ + 8 + sizes_.label, wide, sizes_.cell_height);
    const double inner = x + (words_right ? 1 : -1) * (halo_ + kWordGap);
    const double outer = words_right ? width() - kEdge / 2 : kEdge / 2;
    seat.words = Rect(std::min(inner, outer), y - halo_, std::abs(outer - inner), 2 * halo_ - 4);
    out_.seats.push_back(seat);
  }

  // Between the logs of the lower two; else in a corner, or nowhere.
  void place_legend() {
    const Rect& last = out_.seats.back().log;
    if (last.empty()) return;
    const double wide = sizes_.legend.width();
    const double bottom =
        std::max(last.bottom() + 10, out_.seats.back().centre.y() + halo_ + sizes_.legend.height());
    double middle = last.right() + kApart;
    if (counts_.members > 1) {
      const ClientPlacement& right = out_.seats[1];
      const ClientPlacement& left = out_.seats[counts_.members == 2 ? 0 : 2];
      middle = (left.log.right() + right.log.left() - wide) / 2;
    }
    for (const double x : {middle, width() - kEdge - wide, kEdge}) {
      const Rect legend(Point(x, bottom - sizes_.legend.height()), sizes_.legend);
      const bool is_inside =
          x >= kEdge && legend.right() <= width() - kEdge && legend.bottom() < out_.size.height();
      const Rect around = legend.adjusted(0, -kLeastApart, 0, kLeastApart);
      const bool is_at_card = std::ranges::any_of(
          out_.clients, [&](const Rect& card) { return card.intersects(around); });
      if (!is_inside || is_at_card || !is_free(legend.adjusted(-12, 0, 12, 0))) continue;
      out_.legend = legend;
      return;
    }
  }

  bool is_free(const Rect& box) const {
    for (const ClientPlacement& seat : out_.seats) {
      for (const Rect& taken : seat.boxes(sizes_)) {
        if (taken.intersects(box)) return false;
      }
    }
    for (std::size_t i = 0; i < out_.seats.size(); ++i) {
      for (std::size_t j = i + 1; j < out_.seats.size(); ++j) {
        const Line link(out_.seats[i].centre, out_.seats[j].centre);
        if (meets(box.adjusted(-8, -8, 8, 8), link)) return false;
      }
    }
    const auto over = [&](const Rect& other) { return other.intersects(box); };
    return !over(out_.legend) && std::ranges::none_of(out_.clients, over);
  }

  // Down the left edge, then down the right one: one or two from n1's height on, more from the top.
  bool place_card(Size size) {
    const double beside = out_.seats.front().centre.y() - size.height() / 2;
    const bool from_top = counts_.clients.size() > (counts_.below == Below::Card ? 1U : 2U);
    const double first = from_top ? kAbove : std::max(kAbove, beside);
    const double last = out_.size.height() - size.height() - kBelow;
    for (const double x : {kEdge, width() - kEdge - size.width()}) {
      for (const double from : {first, kAbove}) {
        for (int step = 0; from + step * kStep <= last; ++step) {
          const Rect box(Point(x, from + step * kStep), size);
          if (!is_free(box.adjusted(-4, -4, 4, 4))) continue;
          out_.clients.push_back(box);
          return true;
        }
      }
    }
    return false;
  }

  bool place_cards(Size size) {
    out_.clients.clear();
    return std::ranges::all_of(counts_.clients, [&](std::size_t) { return place_card(size); });
  }

  void place_clients() {
    if (place_cards(sizes_.card)) return;
    out_.is_slim = true;
    if (place_cards(sizes_.slim)) return;
    // Below everything; the picture grows by it.
    out_.clients = cards_in_rows(Rect(kEdge, out_.size.height(), width() - 2 * kEdge, 0),
                                 sizes_.slim, counts_.clients.size());
    out_.size.set_height(out_.clients.back().bottom() + kBelow);
  }

  const StageCounts& counts_;
  const StageSizes& sizes_;
  double halo_;
  double under_ = 0;       // from a centre to the end of what stands below it
  double aside_ = 0;       // from the room's side to the nearest centre
  double beside_top_ = 0;  // half the height of what stands beside n1
  double above_ = 0;       // from n1's centre to the upper end of what is there
  double descent_ = 0;     // from n1's centre to the others'
  double beside_ = 0;      // from n1's centre to what stands beside it
  double spare_ = 0;       // unused height
  StageLayout out_;
};

// Interpolates circle and cell sizes between the preferred size (0) and the minimum for their text (1).
StageSizes tightened(const StageSizes& sizes, double by) {
  const auto between = [by](double most, double least) {
    return most - std::max(0.0, most - least) * by;
  };
  StageSizes out = sizes;
  out.radius = between(sizes.radius, sizes.least_radius);
  out.cell_height = between(sizes.cell_height, sizes.least_cell_height);
  return out;
}

}  // namespace

double halo_of(double radius) {
  return radius * 47 / 32;
}

double log_width(std::size_t cells, const StageSizes& sizes) {
  return std::max(static_cast<double>(cells) * (sizes.cell + sizes.gap) - sizes.gap,
                  sizes.least_log);
}

Rect ClientPlacement::circle() const {
  return Rect::around(centre, halo());
}

std::vector<Rect> ClientPlacement::boxes(const StageSizes& sizes) const {
  std::vector<Rect> out{circle(), words, log.adjusted(0, -sizes.label - 4, 0, 10)};
  if (!votes.empty()) out.push_back(votes);
  return out;
}

Line link_between(const ClientPlacement& a, const ClientPlacement& b) {
  const Line line(a.centre, b.centre);
  if (line.length() < 1) return line;
  const Point along(line.dx() / line.length(), line.dy() / line.length());
  return {a.centre + along * (a.ring() + 10), b.centre - along * (b.ring() + 10)};
}

Line until_box(const Line& line, const Rect& box) {
  const std::vector<Line> sides{{box.top_left(), box.top_right()},
                                {box.bottom_left(), box.bottom_right()},
                                {box.top_left(), box.bottom_left()},
                                {box.top_right(), box.bottom_right()}};
  for (const Line& side : sides) {
    if (const auto at = line.crossing(side)) return {line.p1(), *at};
  }
  return line;
}

bool meets(const Rect& box, const Line& line) {
  return box.contains(line.p1()) || box.contains(line.p2()) || until_box(line, box) != line;
}

StageLayout plan_stage(const StageCounts& counts, Size room, const StageSizes& sizes) {
  const bool are_few = counts.members <= 3 && counts.other_side.empty();
  StageLayout least;
  for (const double by : {0.0, 0.25, 0.5, 0.75, 1.0}) {
    const StageSizes tight = tightened(sizes, by);
    StageLayout plan =
        are_few ? FewPlanner(counts, room, tight).plan() : plan_columns(counts, room, tight);
    if (plan.size.height() <= room.height()) return plan;
    if (least.seats.empty() || plan.size.height() < least.size.height()) least = std::move(plan);
  }
  if (!are_few || counts.below == Below::Words) return least;
  StageLayout columns = plan_columns(counts, room, tightened(sizes, 1));
  // A card that is clipped at its side is unreadable.
  if (counts.below == Below::Card && columns.size.width() > room.width()) return least;
  return columns.size.height() < least.size.height() ? columns : least;
}

}  // namespace orrery::scene
