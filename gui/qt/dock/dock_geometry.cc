#include "gui/qt/dock/dock_geometry.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace orrery::gui {
namespace {

class PlanSurveyor {
 public:
  PlanSurveyor(int gap, const Least& least) : gap_(gap), least_(least) {}

  void place(const Area& area, const QRect& at, std::vector<int>& way, DockGeometry& out) const {
    if (area.kind == Area::Kind::Stack) {
      out.stacks.push_back({&area, at});
      return;
    }
    const bool is_row = area.kind == Area::Kind::Row;
    const std::vector<int> lengths = lengths_of(area, is_row ? at.width() : at.height());
    int from = is_row ? at.left() : at.top();
    for (std::size_t i = 0; i < area.parts.size(); ++i) {
      const int length = lengths[i];
      way.push_back(static_cast<int>(i));
      place(area.parts[i], part_of(at, is_row, from, length), way, out);
      way.pop_back();
      from += length;
      if (i + 1 == area.parts.size()) break;
      out.seams.push_back({.way = way,
                           .before = static_cast<int>(i),
                           .is_upright = is_row,
                           .at = part_of(at, is_row, from, gap_)});
      from += gap_;
    }
  }

  // Divides by share, but no child gets less than its minimum while another has more than its own.
  std::vector<int> lengths_of(const Area& area, int available_length) const {
    const bool is_row = area.kind == Area::Kind::Row;
    const std::size_t count = area.parts.size();
    const int all = std::max(0, available_length - gap_ * static_cast<int>(count - 1));
    std::vector<int> needs;
    for (const Area& part : area.parts) {
      const QSize need = need_of(part);
      needs.push_back(is_row ? need.width() : need.height());
    }
    const int needed = std::accumulate(needs.begin(), needs.end(), 0);
    return whole_pixels(
        needed >= all ? shrunk_lengths(needs, needed, all) : shared_lengths(area, needs, all), all);
  }

  QSize need_of(const Area& area) const {
    if (area.kind == Area::Kind::Stack) return least_(area);
    const bool is_row = area.kind == Area::Kind::Row;
    const int gaps = gap_ * static_cast<int>(area.parts.size() - 1);
    QSize out(is_row ? gaps : 0, is_row ? 0 : gaps);
    for (const Area& part : area.parts) {
      const QSize need = need_of(part);
      out = is_row ? QSize(out.width() + need.width(), std::max(out.height(), need.height()))
                   : QSize(std::max(out.width(), need.width()), out.height() + need.height());
    }
    return out;
  }

  static QRect part_of(const QRect& whole, bool is_row, int from, int length) {
    return is_row ? QRect(from, whole.top(), length, whole.height())
                  : QRect(whole.left(), from, whole.width(), length);
  }

 private:
  // A thin strip has nothing to spare and keeps its size. The other children shrink in proportion.
  static std::vector<double> shrunk_lengths(const std::vector<int>& needs, int needed, int all) {
    const std::size_t count = needs.size();
    std::vector<double> lengths(count, 0);
    const int thin = all / static_cast<int>(2 * count);
    int kept = 0;
    for (const int need : needs) kept += need <= thin ? need : 0;
    const double shrink = static_cast<double>(all - kept) / std::max(1, needed - kept);
    for (std::size_t i = 0; i < count; ++i) {
      lengths[i] = needs[i] * (needs[i] <= thin ? 1.0 : shrink);
    }
    return lengths;
  }

  // Fixes each child whose share is too small at its minimum, and divides the rest among the others.
  static std::vector<double> shared_lengths(const Area& area, const std::vector<int>& needs,
                                            int all) {
    const std::size_t count = needs.size();
    std::vector<double> lengths(count, 0);
    std::vector<bool> is_fixed(count, false);
    for (bool changed = true; changed;) {
      changed = false;
      double left = all;
      double shares = 0;
      for (std::size_t i = 0; i < count; ++i) {
        if (is_fixed[i]) {
          left -= needs[i];
        } else {
          shares += area.parts[i].share;
        }
      }
      for (std::size_t i = 0; i < count; ++i) {
        lengths[i] = is_fixed[i] ? needs[i] : left * area.parts[i].share / shares;
        if (is_fixed[i] || lengths[i] >= needs[i]) continue;
        is_fixed[i] = true;
        changed = true;
      }
    }
    return lengths;
  }

  // Rounds so that the lengths add up to the total.
  static std::vector<int> whole_pixels(const std::vector<double>& lengths, int all) {
    std::vector<int> out;
    double end = 0;
    int given = 0;
    for (const double length : lengths) {
      end += length;
      const int to = std::min(all, static_cast<int>(std::lround(end)));
      out.push_back(to - given);
      given = to;
    }
    return out;
  }

  int gap_;
  const Least& least_;
};

}  // namespace

DockGeometry lay_out_plan(const Area& root, const QRect& bounds, int gap, const Least& least) {
  DockGeometry out;
  std::vector<int> way;
  PlanSurveyor(gap, least).place(root, bounds, way, out);
  return out;
}

void move_seam(Area& root, const Splitter& seam, int by, const QRect& bounds, int gap,
               const Least& least) {
  const PlanSurveyor surveyor(gap, least);
  Area* area = &root;
  QRect at = bounds;
  for (const int part : seam.way) {
    const bool is_row = area->kind == Area::Kind::Row;
    const std::vector<int> lengths = surveyor.lengths_of(*area, is_row ? at.width() : at.height());
    const int from = std::accumulate(lengths.begin(), lengths.begin() + part, 0) + part * gap;
    at = PlanSurveyor::part_of(at, is_row, (is_row ? at.left() : at.top()) + from,
                               lengths[static_cast<std::size_t>(part)]);
    area = &area->parts[static_cast<std::size_t>(part)];
  }
  const bool is_row = area->kind == Area::Kind::Row;
  std::vector<int> lengths = surveyor.lengths_of(*area, is_row ? at.width() : at.height());
  const auto need = [&](std::size_t part) {
    const QSize size = surveyor.need_of(area->parts[part]);
    return is_row ? size.width() : size.height();
  };
  const auto before = static_cast<std::size_t>(seam.before);
  const int least_by = std::min(0, need(before) - lengths[before]);
  const int max_delta = std::max(0, lengths[before + 1] - need(before + 1));
  const int moved = std::clamp(by, least_by, max_delta);
  lengths[before] += moved;
  lengths[before + 1] -= moved;
  // Start from the sizes that are currently displayed.
  for (std::size_t i = 0; i < lengths.size(); ++i) {
    area->parts[i].share = std::max(1, lengths[i]);
  }
}

}  // namespace orrery::gui
