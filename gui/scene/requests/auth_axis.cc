#include "gui/scene/requests/auth_axis.h"

#include <algorithm>

#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/debugger/selection_links.h"
#include "gui/scene/requests/request_rows.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kAxisLabelLine = 18;
constexpr double kAxisPointSpacing = 58;
constexpr double kTightPermissionRow = 19;
constexpr std::size_t kMaxProbes = 8;

bool is_one_key(const Interval& range) {
  return range == Interval::of_key(range.begin.view());
}

const char* permission_text(rpc::PermissionType type) {
  if (type == rpc::PermissionType::ReadWrite) return "read, write";
  return type == rpc::PermissionType::Write ? "write" : "read";
}

std::string permitted_keys_text(const Interval& range) {
  if (range == Interval()) return "every key";
  std::string label = range_label(range);
  if (range.end.empty() || !label.ends_with(')') || is_one_key(range)) return label;
  return text("[{0}, {1}), which excludes {1}", key_text(range.begin.view()),
              key_text(range.end.view()));
}

// From the longest to the shortest.
std::vector<std::string> bar_labels(const PermissionRow& row, const PermissionBar& bar) {
  if (row.kind == PermissionRow::Kind::Merged) {
    return {permitted_keys_text(bar.range), range_label(bar.range),
            range_label(bar.range, shared_prefix({bar.range})), ""};
  }
  if (bar.revoked_step != 0) {
    return {"revoked at step " + with_commas(bar.revoked_step), "revoked", ""};
  }
  const std::string what = permission_text(bar.type);
  const std::string brief = bar.type == rpc::PermissionType::ReadWrite ? "r, w" : what;
  if (row.kind == PermissionRow::Kind::Role) return {what, brief, ""};
  return {what + " (role not granted)", what, brief, ""};
}

class PermissionAxis {
 public:
  PermissionAxis(Canvas& canvas, const Scene& scene, const Rect& area, const AuthSubject& subject)
      : canvas_(canvas),
        scene_(scene),
        area_(area),
        subject_(subject),
        links_(link_selection(scene)) {}

  std::string draw() {
    double labels = px(60);
    for (const auto* rows : {&subject_.roles, &subject_.merged}) {
      for (std::size_t i = 0; i < std::min<std::size_t>(rows->size(), 16); ++i) {
        labels = std::max(labels, canvas_.text_width((*rows)[i].label, Face::DenseStrong));
      }
    }
    left_ = px(24) + std::min(labels, area_.width() * 0.3);
    right_ = area_.right() - px(12);
    choose_points();
    const double bottom = draw_rows();
    if (has_labels_) draw_point_labels();
    draw_probes(bottom);
    std::vector<std::string> hidden;
    if (shown_roles_ < subject_.roles.size()) {
      hidden.push_back(text("{} of {}", shown_roles_, counted(subject_.roles.size(), "role")));
    }
    if (end_ - first_ < points_.size()) {
      hidden.push_back(text("{} of {}", with_commas(shown_bars_), counted(all_bars_, "range")));
    }
    return joined(hidden, ", ");
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }
  std::size_t probe_count() const { return std::min(subject_.probes.size(), kMaxProbes); }

  std::size_t rank_of(BytesView key) const {
    return static_cast<std::size_t>(std::ranges::lower_bound(points_, key) - points_.begin());
  }

  // The key around which the axis is shown: the deciding one, or else the one that the last action was about.
  BytesView followed_key() const {
    return (subject_.probes.empty() ? subject_.touched_key : subject_.probes.front().range.begin)
        .view();
  }

  // For a row without a bar in the window.
  std::string absence_text(const PermissionRow& row) const {
    if (row.bars.empty())
      return row.kind == PermissionRow::Kind::Merged ? "nothing" : "no permissions";
    const auto before =
        static_cast<std::size_t>(std::ranges::count_if(row.bars, [&](const PermissionBar& bar) {
          return bar.range.begin.view() < points_[first_];
        }));
    std::vector<std::string> parts;
    if (before > 0) parts.push_back(counted(before, "range") + " to the left");
    if (before < row.bars.size())
      parts.push_back(counted(row.bars.size() - before, "range") + " to the right");
    return joined(parts, ", ");
  }

  void choose_points() {
    const auto add = [&](const Interval& range) {
      if (!range.begin.empty()) points_.push_back(range.begin.view());
      if (!range.end.empty()) points_.push_back(range.end.view());
    };
    // The merged ranges begin and end where those of the roles do.
    for (const PermissionRow& row : subject_.roles) {
      for (const PermissionBar& bar : row.bars) add(bar.range);
    }
    for (std::size_t i = 0; i < probe_count(); ++i) {
      const Interval& range = subject_.probes[i].range;
      is_one_key(range) ? points_.push_back(range.begin.view()) : add(range);
    }
    std::ranges::sort(points_);
    points_.erase(std::ranges::unique(points_).begin(), points_.end());
    const double spacing = px(kAxisPointSpacing) * scene_.view.zoom_factor();
    const std::size_t page = std::min(
        points_.size(), static_cast<std::size_t>(std::max(3.0, (right_ - left_) / spacing)));
    const auto max_first = static_cast<std::int64_t>(points_.size() - page);
    const std::int64_t centred =
        static_cast<std::int64_t>(rank_of(followed_key())) - static_cast<std::int64_t>(page / 2);
    const std::int64_t first =
        std::clamp<std::int64_t>(scene_.view.column.value_or(centred), 0, max_first);
    first_ = static_cast<std::size_t>(first);
    end_ = first_ + page;
    columns_ = {first, 0, max_first, static_cast<std::int64_t>(page)};
  }

  // Keys outside the window are at its edges. There is half a step of room on the left, and a whole one on the right.
  double x_of(BytesView key) const {
    const std::size_t rank = rank_of(key);
    if (key.empty() || rank < first_) return left_;
    if (rank >= end_) return right_;
    const double step = (right_ - left_) / (static_cast<double>(end_ - first_) + 0.25);
    return left_ + step * (static_cast<double>(rank - first_) + 0.25);
  }

  double end_x_of(const Interval& range) const {
    return range.end.empty() ? right_ : x_of(range.end.view());
  }

  bool is_visible(const Interval& range) const {
    if (points_.empty()) return true;
    const bool ends_before = !range.end.empty() && range.end.view() < points_[first_];
    return !ends_before && range.begin.view() <= points_[end_ - 1];
  }

  // Roles that hold the deciding key come first, then changed ones, then those with a range in the window.
  std::vector<const PermissionRow*> ordered_roles(std::size_t capacity) {
    std::vector<std::pair<int, const PermissionRow*>> ranked;
    for (const PermissionRow& row : subject_.roles) {
      int rank = row.is_touched ? 1 : 3;
      for (const PermissionBar& bar : row.bars) {
        all_bars_ += bar.revoked_step == 0 ? 1U : 0U;
        if (!is_visible(bar.range)) continue;
        const bool decides = !subject_.probes.empty() && bar.range.holds(followed_key());
        rank = std::min(rank, decides ? 0 : 2);
      }
      const bool is_aside = row.kind == PermissionRow::Kind::OtherRole && !row.is_touched;
      ranked.emplace_back(is_aside ? rank + 4 : rank, &row);
    }
    if (ranked.size() > capacity)
      std::ranges::stable_sort(ranked, {}, [](const auto& one) { return one.first; });
    std::vector<const PermissionRow*> out;
    out.reserve(ranked.size());
    for (const auto& [rank, row] : ranked) out.push_back(row);
    return out;
  }

  // In a low panel the merged rows are kept, because they decide. Returns the bottom of the last row.
  double draw_rows() {
    const auto merged = static_cast<double>(subject_.merged.size());
    has_labels_ = area_.height() >= px(kTightPermissionRow) * 3 + px(kAxisLabelLine) * 2;
    const double top = area_.top() + (has_labels_ ? px(kAxisLabelLine) : 0);
    const double high = area_.bottom() - top -
                        (has_labels_ && !subject_.probes.empty() ? px(kAxisLabelLine) : 0) - px(4);
    const auto capacity =
        static_cast<std::size_t>(std::max(0.0, high / px(kTightPermissionRow) - merged));
    const std::vector<const PermissionRow*> roles = ordered_roles(capacity);
    shown_roles_ = std::min(capacity, roles.size());
    const auto max_first =
        static_cast<std::int64_t>(shown_roles_ == 0 ? 0 : roles.size() - shown_roles_);
    const std::int64_t first = std::min(scene_.view.row.value_or(0), max_first);
    canvas_.scroll_rows({first, 0, max_first, static_cast<std::int64_t>(shown_roles_)});
    canvas_.scroll_columns(columns_);
    const double pitch =
        std::min(px(38), high / std::max(1.0, static_cast<double>(shown_roles_) + merged));
    Rect band(px(5), top, area_.width() - px(10), pitch);
    for (std::size_t i = 0; i < shown_roles_; ++i, band.translate(0, pitch)) {
      draw_row(*roles[static_cast<std::size_t>(first) + i], band);
    }
    if (shown_roles_ > 0 && merged > 0) {
      canvas_.picture().box(Rect(px(12), band.top() + px(2), right_ - px(12), 1), Color::Line);
    }
    band.translate(0, px(4));
    for (const PermissionRow& row : subject_.merged) {
      draw_row(row, band);
      band.translate(0, pitch);
    }
    return band.top();
  }

  void draw_row(const PermissionRow& row, const Rect& band) {
    const bool is_merged = row.kind == PermissionRow::Kind::Merged;
    const bool is_other = row.kind == PermissionRow::Kind::OtherRole;
    const Highlight highlight{.touched = row.is_touched};
    canvas_.picture().begin({.name = row.label, .quiet = true});
    canvas_.picture().round(band.adjusted(0, 0.5, 0, -0.5), highlight.tint());
    const Face face = is_merged ? Face::DenseStrong : Face::Dense;
    const Rect title = cell_of(band, px(12), left_ - px(8));
    canvas_.write(title,
                  elide_middle(row.label, {*scene_.metrics.measurer, face, title.width() - 1}),
                  is_other ? Color::Muted : Color::Text, face);
    const std::string note =
        is_other ? text(", which {} does not have", key_text(subject_.user)) : "";
    canvas_.picture().item({.area = title, .name = row.label + note + highlight.suffix()});
    if (std::ranges::none_of(row.bars,
                             [&](const PermissionBar& bar) { return is_visible(bar.range); })) {
      canvas_.write(beside_probes(cell_of(band, left_, right_)), absence_text(row), Color::Muted,
                    Face::Small);
    }
    const double high = std::min(px(22), band.height() - px(3));
    for (const PermissionBar& bar : row.bars) {
      if (!is_visible(bar.range)) continue;
      const double x = x_of(bar.range.begin.view());
      draw_bar(
          row, bar,
          Rect(x, band.centre().y() - high / 2, std::max(px(4), end_x_of(bar.range) - x), high));
    }
  }

  // A key at the start of a range is in it, and one at its end is not, so the line stands just after its point.
  double probe_x(const KeyProbe& probe) const {
    return std::min(x_of(probe.range.begin.view()) + px(7), right_);
  }

  // The wider part of `area` on either side of each line that crosses it.
  Rect beside_probes(Rect area) const {
    for (std::size_t i = 0; i < probe_count(); ++i) {
      const double x = probe_x(subject_.probes[i]);
      if (x < area.left() - px(3) || x > area.right()) continue;
      area = x > area.centre().x() ? cell_of(area, area.left(), x - px(3))
                                   : cell_of(area, x + px(5), area.right());
    }
    return area;
  }

  void draw_bar(const PermissionRow& row, const PermissionBar& bar, Rect at) {
    const bool is_merged = row.kind == PermissionRow::Kind::Merged;
    const bool is_in_force = bar.revoked_step == 0 && row.kind != PermissionRow::Kind::OtherRole;
    if (!is_merged && bar.revoked_step == 0) ++shown_bars_;
    const Highlight highlight{.related = std::ranges::any_of(links_.keys, [&](const Blob& key) {
                                return bar.range.holds(key.view());
                              })};
    const Color fill = bar.type == rpc::PermissionType::Read ? Color::Card : Color::Faint;
    at.set_right(std::min(at.right(), right_));
    const Color shown_fill = highlight.related ? kRelatedTint : fill;
    canvas_.outline(at, is_in_force ? shown_fill : Color::None, Color::Frame, 1, !is_in_force);
    const std::string range = permitted_keys_text(bar.range);
    const std::vector<std::string> texts = bar_labels(row, bar);
    const Rect inner = beside_probes(at.adjusted(px(6), 0, -px(2), 0));
    const bool is_granted_again =
        bar.revoked_step != 0 && std::ranges::any_of(row.bars, [&](const PermissionBar& other) {
          return other.revoked_step == 0 && other.range.holds(bar.range.begin.view());
        });
    canvas_.write(inner,
                  is_granted_again ? "" : canvas_.fitting(texts, inner.width() - 1, Face::Small),
                  is_in_force ? Color::Text : Color::Muted, Face::Small);
    canvas_.picture().item(
        {.area = at,
         .name = (is_merged ? text("{} {}", row.label, range)
                            : text("{}: {} {}", row.label, texts.front(), range)) +
                 highlight.suffix(),
         .view_action =
             bar.range.begin.empty() ? "" : "lookup " + key_text(bar.range.begin.view())});
  }

  // Labels the points at which a role's range begins. Each label has room up to the next one.
  void draw_point_labels() {
    std::vector<BytesView> keys;
    for (const PermissionRow& row : subject_.roles) {
      for (const PermissionBar& bar : row.bars) {
        const BytesView key = bar.range.begin.view();
        if (!key.empty() && key >= points_[first_] && key <= points_[end_ - 1]) keys.push_back(key);
      }
    }
    std::ranges::sort(keys);
    keys.erase(std::ranges::unique(keys).begin(), keys.end());
    const Bytes prefix = keys.size() > 1 ? shared_prefix(keys) : Bytes();
    const Rect line(0, area_.top(), area_.width(), px(kAxisLabelLine - 2));
    const LabelSpace title{*scene_.metrics.measurer, Face::MonoSmall, left_ - px(21)};
    canvas_.picture().begin({.name = "axis", .quiet = true});
    if (!prefix.empty()) {
      canvas_.write(cell_of(line, px(12), left_ - px(8)), elide_middle(key_text(prefix), title),
                    Color::Muted, Face::MonoSmall);
    }
    for (std::size_t i = 0; i < keys.size(); ++i) {
      const Rect at =
          cell_of(line, x_of(keys[i]), i + 1 < keys.size() ? x_of(keys[i + 1]) - px(5) : right_);
      canvas_.write(at,
                    elide_middle(key_text(keys[i].substr(prefix.size())),
                                 {*scene_.metrics.measurer, Face::MonoSmall, at.width() - 1}),
                    Color::Muted, Face::MonoSmall);
    }
  }

  void draw_probes(double bottom) {
    std::vector<Rect> labels;
    std::vector<double> lines;
    const double top = area_.top() + (has_labels_ ? px(kAxisLabelLine - 2) : 0);
    canvas_.picture().begin({.name = "lookups", .quiet = true});
    for (std::size_t i = 0; i < probe_count(); ++i) {
      const KeyProbe& probe = subject_.probes[i];
      if (!is_visible(probe.range)) continue;
      const Color color = probe.is_allowed ? Color::Accent : Color::Bad;
      const double x = probe_x(probe);
      const double end = is_one_key(probe.range) ? x : std::max(x, end_x_of(probe.range));
      const Rect area(x - px(3), top, end - x + px(6), bottom - top);
      canvas_.picture().item(
          {.area = cell_of(area, x - px(3), x + px(3)), .name = "Lookup to " + probe.name});
      if (std::ranges::count(lines, x) > 0) continue;
      lines.push_back(x);
      canvas_.picture().line({x, top}, {x, bottom}, color, 2);
      if (end > x) {
        canvas_.picture().line({x, bottom}, {end, bottom}, color, 2);
        canvas_.picture().line({end, top}, {end, bottom}, color, 1, true);
      }
      if (has_labels_) label_probe(probe, Point(x, bottom + px(1)), labels);
    }
  }

  void label_probe(const KeyProbe& probe, Point top, std::vector<Rect>& taken) {
    const std::string label = elide_middle(
        range_label(probe.range), {*scene_.metrics.measurer, Face::MonoStrong, area_.width() / 2});
    const double wide = canvas_.text_width(label, Face::MonoStrong) + px(16);
    const Rect at(std::max(px(12), std::min(top.x() - wide / 2, right_ - wide)), top.y(), wide,
                  px(kAxisLabelLine - 2));
    const auto overlaps = [&](const Rect& other) {
      return other.left() < at.right() && at.left() < other.right();
    };
    if (std::ranges::any_of(taken, overlaps)) return;
    taken.push_back(at);
    const Color color = probe.is_allowed ? Color::Accent : Color::Bad;
    canvas_.picture().icon(probe.is_allowed ? Icon::Check : Icon::Cross,
                           {at.left() + px(5), at.centre().y()}, px(9), color);
    canvas_.write(from_x(at, at.left() + px(13)), label, color, Face::MonoStrong);
  }

  Canvas& canvas_;
  const Scene& scene_;
  Rect area_;
  const AuthSubject& subject_;
  SelectionLinks links_;
  std::vector<BytesView> points_;  // the ends of all ranges, ascending
  // The points in the window.
  std::size_t first_ = 0;
  std::size_t end_ = 0;
  ScrollRange columns_;
  double left_ = 0;
  double right_ = 0;
  bool has_labels_ = false;
  std::size_t shown_roles_ = 0;
  std::size_t shown_bars_ = 0;
  std::size_t all_bars_ = 0;
};

}  // namespace

std::string draw_permission_axis(Canvas& canvas, const Scene& scene, const Rect& area,
                                 const AuthSubject& subject) {
  return PermissionAxis(canvas, scene, area, subject).draw();
}

}  // namespace orrery::scene
