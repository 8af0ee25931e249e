#include "gui/scene/stage/column_layout.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>

namespace orrery::scene {
namespace {

constexpr double kMargin = 10;  // above the first and below the last thing
constexpr double kCardGap = 8;
constexpr double kPanelEdge = 28;  // between a side's members and the edge of its panel
constexpr double kCutWidth = 96;   // between two panels: scissors and what is left of the link
constexpr std::size_t kLeastCells = 3;
constexpr double kCutHeight = 44;  // between two panels above each other
constexpr double kAir = 7;         // between what a member is and its log, where there is room

// The height of a member together with its labels and log.
double least_pitch(const StageSizes& sizes) {
  return std::max(height_beside(sizes) + 6, 2 * halo_of(sizes.least_radius) + 4);
}

// The member's side of a partition: 0 or 1.
std::size_t side_of(const StageCounts& counts, std::size_t member) {
  return std::ranges::find(counts.other_side, member) == counts.other_side.end() ? 0 : 1;
}

std::size_t clients_of_side(const StageCounts& counts, std::size_t side) {
  return static_cast<std::size_t>(std::ranges::count_if(
      counts.clients, [&](std::size_t member) { return side_of(counts, member) == side; }));
}

// Each client gets the next card of its member's side.
std::vector<Rect> deal_cards(const StageCounts& counts,
                             const std::array<std::vector<Rect>, 2>& cards) {
  std::vector<Rect> out;
  std::array<std::size_t, 2> next{};
  for (const std::size_t member : counts.clients) {
    const std::size_t side = side_of(counts, member);
    out.push_back(cards[side][next[side]++]);
  }
  return out;
}

class ColumnsPlanner {
 public:
  ColumnsPlanner(const StageCounts& counts, Size room, const StageSizes& sizes)
      : counts_(counts), sizes_(sizes), room_(room), has_panels_(!counts.other_side.empty()) {
    out_.sizes = sizes;
    out_.seats.resize(counts.members);
    assign();
    rows_ = std::max(left_.size(), right_.size());
    levels_ = static_cast<double>(rows_ + (top_ ? 1 : 0));
  }

  StageLayout plan() {
    top_edge_ = kMargin + (has_panels_ ? sizes_.title + 8 : 0);
    find_height();
    find_width();
    seat_all();
    if (has_panels_) add_panels();
    place_clients();
    return std::move(out_);
  }

 private:
  // Clockwise: the top, down the right, up the left.
  void assign() {
    if (has_panels_) {
      right_ = counts_.other_side;
      for (std::size_t i = 0; i < counts_.members; ++i) {
        if (side_of(counts_, i) == 0) left_.push_back(i);
      }
      return;
    }
    std::size_t next = 0;
    if (counts_.members % 2 == 1) {
      top_ = next++;
    } else {
      left_.push_back(next++);
    }
    const std::size_t each = counts_.members / 2;
    while (right_.size() < each) right_.push_back(next++);
    std::vector<std::size_t> up;
    while (next < counts_.members) up.push_back(next++);
    left_.insert(left_.end(), up.rbegin(), up.rend());
  }

  // One client goes to the left of the top member, or two if that member has a tall card.
  bool is_client_on_top() const {
    const std::size_t most = counts_.below == Below::Card ? 2 : 1;
    return top_ && !counts_.clients.empty() && counts_.clients.size() <= most;
  }

  double strip_height(Size card) const {
    if (counts_.clients.empty() || is_client_on_top()) return 0;
    const double width = has_panels_ ? room_.width() / 2 - kEdge - kCutWidth / 2 - 2 * kCardGap
                                     : room_.width() - 2 * kEdge;
    const std::size_t count =
        has_panels_ ? std::max(clients_of_side(counts_, 0), clients_of_side(counts_, 1))
                    : counts_.clients.size();
    return cards_in_rows(Rect(0, 0, width, 0), card, count).back().bottom() + kCardGap;
  }

  void find_height() {
    const double least = least_pitch(sizes_);
    const double free = room_.height() - top_edge_ - kMargin;
    double strip = strip_height(sizes_.card);
    out_.is_slim = free - strip < levels_ * (least + 8) ||
                   (is_client_on_top() && free < levels_ * (sizes_.card.height() + kCardGap));
    if (out_.is_slim) strip = strip_height(sizes_.slim);
    const double line = sizes_.label + 6;
    const bool has_legend =
        !has_panels_ && counts_.below != Below::Card && free - strip - line >= levels_ * least;
    if (has_legend) strip += line;
    pitch_ = std::max(least, (free - strip) / levels_);
    const double height = top_edge_ + pitch_ * levels_ + strip + kMargin;
    out_.size.set_height(std::max(room_.height(), height));
    strip_top_ = top_edge_ + pitch_ * levels_;
    if (has_legend) {
      out_.legend = Rect(kEdge, out_.size.height() - kMargin - sizes_.label,
                         room_.width() - 2 * kEdge, sizes_.label);
    }
    radius_ = std::clamp((pitch_ - 4) / 2 * 32 / 47, sizes_.least_radius, sizes_.radius);
  }

  // The width of a member's log and role label.
  double beside() const { return std::max(log_width(out_.slots, sizes_), sizes_.role); }

  void find_width() {
    const double halo = halo_of(radius_);
    bend_ = rows_ >= 3 ? halo + 10 : 0;
    const double middle = 2 * bend_ + (has_panels_ ? 2 * kPanelEdge + kCutWidth : sizes_.pill + 30);
    const double members = 2 * (2 * halo + kBesideGap);
    const double inner_edge = has_panels_ ? 2 * kCardGap : 0;
    const double for_logs = room_.width() - 2 * kEdge - 2 * inner_edge - members - middle;
    out_.slots = slots_in(for_logs / 2, kLeastCells, sizes_);
    const double columns = 2 * kEdge + 2 * inner_edge + members + middle + 2 * beside();
    const double on_top = is_client_on_top() ? kEdge + sizes_.card.width() + halo + 16 : 0;
    const double needed = std::max(columns, 2 * on_top);
    out_.size.set_width(std::max(room_.width(), needed));
    // Spare width goes to the links first, up to half of the total, and then to the margins.
    const double spare = out_.size.width() - needed;
    const double links = has_panels_ ? 0 : std::min(spare, out_.size.width() / 2 - middle);
    edge_ = kEdge + inner_edge + (spare - std::max(0.0, links)) / 2;
  }

  void seat_all() {
    seat_column(left_, 1);
    seat_column(right_, -1);
    if (top_) {
      ClientPlacement& seat = out_.seats[*top_];
      seat.radius = radius_;
      seat.centre = Point(out_.size.width() / 2, top_edge_ + pitch_ / 2);
      double left = seat.centre.x() + seat.halo() + kBesideGap;
      // A tall card would hide the link to the first member on the right, so it goes above that member.
      if (counts_.below == Below::Card && !right_.empty()) {
        left = std::max(left, out_.seats[right_.front()].centre.x());
      }
      seat_beside(seat, left, Size(beside(), pitch_), sizes_, false);
      // There is no other member to the right.
      seat.words.set_right(out_.size.width() - kEdge);
    }
  }

  // `inwards`: 1 = the logs are at the left edge, -1 = at the right one.
  void seat_column(const std::vector<std::size_t>& column, double inwards) {
    const double first = top_edge_ + (top_ ? pitch_ : 0);
    const auto count = static_cast<double>(column.size());
    const double each = pitch_ * static_cast<double>(rows_) / count;
    for (std::size_t i = 0; i < column.size(); ++i) {
      ClientPlacement& seat = out_.seats[column[i]];
      seat.radius = radius_;
      const double turn =
          column.size() < 3 ? 0 : (static_cast<double>(i) - (count - 1) / 2) / ((count - 1) / 2);
      const double from_edge = edge_ + beside() + kBesideGap + seat.halo() +
                               (column.size() < 3 ? 0 : bend_ * turn * turn);
      const double x = inwards > 0 ? from_edge : out_.size.width() - from_edge;
      seat.centre = Point(x, first + each * (static_cast<double>(i) + 0.5));
      const double away = seat.halo() + kBesideGap;
      const double left = inwards > 0 ? x - away - beside() : x + away;
      seat_beside(seat, left, Size(beside(), each), sizes_, true);
    }
  }

  void add_panels() {
    const double height = out_.size.height() - kMargin;
    const double middle = out_.size.width() / 2;
    out_.panels = {
        Rect(kEdge / 2, kMargin / 2, middle - kCutWidth / 2 - kEdge / 2, height),
        Rect(middle + kCutWidth / 2, kMargin / 2, middle - kCutWidth / 2 - kEdge / 2, height)};
  }

  void place_clients() {
    const Size card = out_.is_slim ? sizes_.slim : sizes_.card;
    if (is_client_on_top()) {
      const auto count = static_cast<double>(counts_.clients.size());
      const double high =
          count > 1 ? std::min(card.height(), (pitch_ - kCardGap) / 2) : card.height();
      const double y = out_.seats[*top_].centre.y() - (count * (high + kCardGap) - kCardGap) / 2;
      out_.clients =
          cards_in_rows(Rect(kEdge, y, 0, 0), Size(card.width(), high), counts_.clients.size());
      return;
    }
    if (!has_panels_) {
      out_.clients =
          cards_in_rows(Rect(kEdge, strip_top_ + kCardGap / 2, out_.size.width() - 2 * kEdge, 0),
                        card, counts_.clients.size());
      return;
    }
    const auto cards_of = [&](std::size_t side) {
      const Rect& panel = out_.panels[side];
      return cards_in_rows(
          Rect(panel.left() + kCardGap, strip_top_ + kCardGap / 2, panel.width() - 2 * kCardGap, 0),
          card, clients_of_side(counts_, side));
    };
    out_.clients = deal_cards(counts_, {cards_of(0), cards_of(1)});
  }

  const StageCounts& counts_;
  const StageSizes& sizes_;
  Size room_;
  bool has_panels_;
  std::optional<std::size_t> top_;
  std::vector<std::size_t> left_;   // from the top down
  std::vector<std::size_t> right_;  // likewise
  std::size_t rows_ = 0;
  double levels_ = 1;
  double top_edge_ = 0;
  double pitch_ = 0;
  double radius_ = 32;
  double bend_ = 0;  // how far a column's ends are indented
  double edge_ = 0;  // from the room's side to the logs
  double strip_top_ = 0;
  StageLayout out_;
};

// Stacks the two sides of a partition vertically on a narrow screen. Clients go above the upper side and below the
// lower one, so that the links between the sides do not cross them.
class SidesAbovePlanner {
 public:
  static constexpr std::size_t kMostMembers = 3;

  SidesAbovePlanner(const StageCounts& counts, Size room, const StageSizes& sizes)
      : counts_(counts), sizes_(sizes), room_(room), halo_(halo_of(sizes.radius)) {
    out_.sizes = sizes;
    out_.is_slim = true;
    out_.seats.resize(counts.members);
  }

  StageLayout plan() {
    find_width();
    const double panels = 2 * (kMargin + sizes_.title + 2 * kCardGap) + kCutHeight;
    const double fixed = panels + cards_height(0) + cards_height(1);
    const auto members = static_cast<double>(counts_.members);
    pitch_ =
        std::max({height_beside(sizes_) + 6, 2 * halo_ + 4, (room_.height() - fixed) / members});
    add_panel(0, kMargin / 2);
    add_panel(1, out_.panels[0].bottom() + kCutHeight);
    out_.size.set_height(std::max(room_.height(), out_.panels[1].bottom() + kMargin / 2));
    out_.clients = deal_cards(counts_, cards_);
    return std::move(out_);
  }

 private:
  // A member between two others is shifted sideways to let their link pass.
  double shift() const { return counts_.members > 2 ? halo_ + 24 : 0; }

  void find_width() {
    const double left = kEdge + kCardGap + 2 * halo_ + shift() + kBesideGap;
    const double least = std::max(log_width(kLeastCells, sizes_), sizes_.role);
    const double beside = std::max(least, room_.width() - left - kEdge);
    out_.size.set_width(left + beside + kEdge);
    out_.slots = slots_in(beside, kLeastCells, sizes_);
  }

  std::vector<Rect> cards_at(std::size_t side, double top) const {
    const double left = kEdge / 2 + kCardGap;
    return cards_in_rows(Rect(left, top, out_.size.width() - 2 * left, 0), sizes_.slim,
                         clients_of_side(counts_, side));
  }

  double cards_height(std::size_t side) const {
    return clients_of_side(counts_, side) == 0 ? 0 : cards_at(side, 0).back().bottom() + kCardGap;
  }

  void add_panel(std::size_t side, double top) {
    const bool is_upper = side == 0;
    double y = top + sizes_.title + 2 * kCardGap;
    if (is_upper) cards_[side] = cards_at(side, y);
    if (is_upper) y += cards_height(side);
    for (std::size_t member = 0; member < counts_.members; ++member) {
      if (side_of(counts_, member) != side) continue;
      seat(member, y + pitch_ / 2);
      y += pitch_;
    }
    if (!is_upper) cards_[side] = cards_at(side, y);
    if (!is_upper) y += cards_height(side);
    out_.panels.emplace_back(kEdge / 2, top, out_.size.width() - kEdge, y - top);
  }

  void seat(std::size_t member, double y) {
    ClientPlacement& seat = out_.seats[member];
    seat.radius = sizes_.radius;
    const double aside = row_++ == 1 ? shift() : 0;
    seat.centre = Point(kEdge + kCardGap + halo_ + aside, y);
    const double left = seat.centre.x() + halo_ + kBesideGap;
    seat_beside(seat, left, Size(out_.size.width() - kEdge - left, pitch_), sizes_, true);
  }

  const StageCounts& counts_;
  const StageSizes& sizes_;
  Size room_;
  double halo_;
  double pitch_ = 0;     // from one member to the next
  std::size_t row_ = 0;  // of the next member
  std::array<std::vector<Rect>, 2> cards_;
  StageLayout out_;
};

}  // namespace

std::size_t slots_in(double width, std::size_t least, const StageSizes& sizes) {
  const double fitting = std::max(0.0, (width + sizes.gap) / (sizes.cell + sizes.gap));
  return std::clamp(static_cast<std::size_t>(fitting), least, kMostCells);
}

double height_beside(const StageSizes& sizes) {
  return sizes.body + sizes.label + sizes.cell_height + 14;
}

void seat_beside(ClientPlacement& seat, double left, Size room, const StageSizes& sizes,
                 bool is_free_below) {
  const double least = height_beside(sizes);
  const double air = std::clamp((room.height() - least) / 3, 0.0, kAir);
  const double high = least + air;
  const double votes = sizes.votes.height() + 8;
  const bool has_votes =
      is_free_below && room.height() >= high + votes && room.width() >= sizes.votes.width();
  // The log keeps its place when votes come and go.
  const double raised = has_votes ? std::max(0.0, votes - (room.height() - high) / 2) : 0;
  const double top = seat.centre.y() - high / 2 - raised;
  seat.words = Rect(left, top, room.width(), sizes.body);
  seat.log = Rect(left, top + sizes.body + air + sizes.label + 4, room.width(), sizes.cell_height);
  if (has_votes) seat.votes = Rect(Point(left, seat.log.bottom() + 14), sizes.votes);
}

std::vector<Rect> cards_in_rows(const Rect& area, Size size, std::size_t count) {
  const double fitting = (area.width() + kCardGap) / (size.width() + kCardGap);
  const std::size_t columns =
      std::max<std::size_t>(1, static_cast<std::size_t>(std::max(0.0, fitting)));
  std::vector<Rect> out;
  out.reserve(count);
  for (std::size_t i = 0; i < count; ++i) {
    const std::size_t row = i / columns;
    out.emplace_back(
        Point(area.left() + static_cast<double>(i % columns) * (size.width() + kCardGap),
              area.top() + static_cast<double>(row) * (size.height() + kCardGap)),
        size);
  }
  return out;
}

StageLayout plan_columns(const StageCounts& counts, Size room, const StageSizes& sizes) {
  StageLayout plan = ColumnsPlanner(counts, room, sizes).plan();
  const bool are_few = counts.members <= SidesAbovePlanner::kMostMembers;
  if (plan.panels.empty() || plan.size.width() <= room.width() || !are_few) return plan;
  return SidesAbovePlanner(counts, room, sizes).plan();
}

}  // namespace orrery::scene
