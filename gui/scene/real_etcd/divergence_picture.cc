#include "gui/scene/real_etcd/divergence_picture.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/text.h"

namespace orrery::scene {
namespace {

// units: pixels at 100 %
constexpr double kRowHeight = 54;
constexpr double kCellSide = 36;
constexpr double kCellGap = 20;
constexpr double kMaxLabelWidth = 220;  // of an entry that differs
constexpr double kHeaderHeight = 44;    // above the rows
constexpr double kDivergenceMargin = 12;

// The last `parts` of a path: "backup/infra0" of "/var/backup/infra0/".
std::string tail_of(std::string path, std::size_t parts) {
  while (path.size() > 1 && path.ends_with('/')) path.pop_back();
  std::size_t from = path.size();
  for (; parts > 0; --parts) {
    const std::size_t slash = from == 0 ? std::string::npos : path.rfind('/', from - 1);
    if (slash == std::string::npos) return path;
    from = slash;
  }
  return path.substr(from + 1);
}

// As much of each path as tells the members apart.
std::vector<std::string> short_paths(const std::vector<diagnose::ComparedLog>& members) {
  constexpr std::size_t kMaxParts = 8;
  for (std::size_t parts = 1;; ++parts) {
    std::vector<std::string> out;
    out.reserve(members.size());
    for (const diagnose::ComparedLog& one : members) out.push_back(tail_of(one.path, parts));
    const bool all_differ = std::set(out.begin(), out.end()).size() == out.size();
    if (all_differ || parts == kMaxParts) return out;
  }
}

class DivergencePainter {
 public:
  DivergencePainter(const diagnose::LogComparison& logs, const Metrics& metrics, Size viewport_size)
      : logs_(logs),
        measurer_(*metrics.measurer),
        factor_(metrics.percent / 100.0),
        right_(viewport_size.width()),
        places_(short_paths(logs.members)) {
    for (const diagnose::ComparedLog& one : logs.members) {
      names_ =
          std::max(names_, measurer_.width(one.name, Face::Name) + 2 * kDivergenceMargin * factor_);
    }
    for (const std::string& place : places_) {
      paths_ = std::max(paths_, measurer_.width(place, Face::Body) + 24 * factor_);
    }
    paths_ = std::min(paths_, viewport_size.width() / 4);
    place_columns();
    picture_.size = Size(
        viewport_size.width(),
        head() + static_cast<double>(logs.members.size()) * kRowHeight * factor_ + 8 * factor_);
  }

  Picture draw() {
    if (logs_.parting != Index(0)) draw_ground();
    for (std::size_t i = 0; i < logs_.members.size(); ++i) draw_row(logs_.members[i], i);
    return std::move(picture_);
  }

 private:
  struct PlacedColumn {
    double left = 0;
    double width = 0;
  };

  double head() const { return logs_.parting == Index(0) ? 8 * factor_ : kHeaderHeight * factor_; }

  // The differing entry's column is wide enough for its request.
  void place_columns() {
    double text_width = kCellSide * factor_;
    for (const diagnose::ComparedLog& one : logs_.members) {
      for (const diagnose::ComparedEntry& cell : one.cells) {
        columns_[cell.entry] = {};
        text_width =
            std::max(text_width, measurer_.width(cell.summary, Face::LabelStrong) + 20 * factor_);
      }
    }
    double left = names_ + paths_;
    for (auto& [entry, column] : columns_) {
      const double width = entry == logs_.parting ? std::min(text_width, kMaxLabelWidth * factor_)
                                                  : kCellSide * factor_;
      column = {.left = left, .width = width};
      left += width + kCellGap * factor_;
    }
  }

  void draw_ground() {
    const auto first = columns_.find(logs_.parting);
    if (first == columns_.end()) return;
    const PlacedColumn& last = columns_.rbegin()->second;
    const double left = first->second.left - kCellGap / 2 * factor_;
    const double height = static_cast<double>(logs_.members.size()) * kRowHeight * factor_;
    const double title = measurer_.width(kTitle, Face::LabelStrong) + 24 * factor_;
    const double width = std::max(title, last.left + last.width + kCellGap / 2 * factor_ - left);
    const Rect ground(left, 8 * factor_, width, head() - 8 * factor_ + height);
    picture_.round(ground, Color::RemovedTint);
    picture_.text(Rect(left + 12 * factor_, 12 * factor_, width - 12 * factor_, 24 * factor_),
                  kTitle, Color::Bad, Face::LabelStrong);
  }

  void draw_row(const diagnose::ComparedLog& one, std::size_t row) {
    const double top = head() + static_cast<double>(row) * kRowHeight * factor_;
    const double height = kRowHeight * factor_;
    picture_.text(Rect(kDivergenceMargin * factor_, top, names_, height), one.name, Color::Text,
                  Face::Name);
    picture_.text(Rect(names_, top, paths_ - 12 * factor_, height), places_[row], Color::Muted,
                  Face::Body);
    for (const diagnose::ComparedEntry& cell : one.cells) draw_cell(one, cell, top);
    const double free = columns_.empty()
                            ? names_ + paths_
                            : columns_.rbegin()->second.left + columns_.rbegin()->second.width;
    // If it does not fit, it appears only in the row's item name.
    const double available_width = right_ - free - 2 * kDivergenceMargin * factor_;
    if (measurer_.width(one.end, Face::Body) <= available_width) {
      picture_.text(Rect(free + kDivergenceMargin * factor_, top, available_width, height), one.end,
                    Color::Muted, Face::Body, Align::Right);
    }
    picture_.item({.area = Rect(0, top, names_ + paths_, height),
                   .name = text("{}, {}: {}", one.name, one.path, one.end)});
  }

  void draw_cell(const diagnose::ComparedLog& one, const diagnose::ComparedEntry& cell,
                 double top) {
    const PlacedColumn& column = columns_.at(cell.entry);
    const double side = kCellSide * factor_;
    const Rect at(column.left, top + (kRowHeight * factor_ - side) / 2, column.width, side);
    const bool is_first = cell.entry == logs_.parting;
    picture_.round(at, term_color(cell.term.value()), is_first ? Color::Bad : Color::Frame,
                   is_first ? 2 : 1);
    const std::string label = cell.summary.empty() ? text("{}", cell.entry.value()) : cell.summary;
    picture_.text(at.adjusted(4 * factor_, 0, -4 * factor_, 0), label, Color::OnTerm,
                  Face::LabelStrong, Align::Centre);
    picture_.item({.area = at,
                   .name = text("{}: entry {} of term {}{}{}", one.name, cell.entry.value(),
                                cell.term.value(), cell.summary.empty() ? "" : " ", cell.summary)});
  }

  static constexpr const char* kTitle = "the logs diverge here";

  const diagnose::LogComparison& logs_;
  Picture picture_;
  const TextMeasurer& measurer_;
  double factor_;
  double right_;
  std::vector<std::string> places_;  // where each lies, as short as can be
  double names_ = 0;
  double paths_ = 0;
  std::map<Index, PlacedColumn> columns_;
};

}  // namespace

Picture draw_diverged(const diagnose::LogComparison& logs, const Metrics& metrics,
                      Size viewport_size) {
  return DivergencePainter(logs, metrics, viewport_size).draw();
}

}  // namespace orrery::scene
