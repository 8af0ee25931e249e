#include "gui/scene/debugger/range_rows.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/text.h"
#include "gui/scene/base/key_labels.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kRangeRowsHeader = 18;
constexpr double kTightRangeRow = 16;
constexpr double kRoomyRangeRow = 26;
constexpr double kVisitNumber = 20;

class RangeRowPainter {
 public:
  RangeRowPainter(Canvas& canvas, const Rect& area, std::vector<RangeRow> rows,
                  const std::vector<TreeNode>& nodes, const TreeLookup& lookup)
      : canvas_(canvas), area_(area), rows_(std::move(rows)), nodes_(nodes), lookup_(lookup) {}

  void draw(BytesView prefix) {
    choose_rows();
    if (rows_.empty()) return;
    lay_out_columns();
    rank_keys();
    for (std::size_t i = 0; i < rows_.size(); ++i) draw_row(rows_[i], line_of(i));
    draw_header(prefix);
    canvas_.picture().end_part();
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }
  bool has_lookup() const { return lookup_.source != TreeLookup::Source::None; }
  const Blob& max_of(const RangeRow& row) const { return nodes_[row.node].place.largest_end; }
  const RangeTree::Look* look_of(const RangeRow& row) const {
    const auto found = lookup_.looks.find(row.node);
    return found == lookup_.looks.end() ? nullptr : &found->second;
  }

  // A fold's bar spans all the ranges in it.
  Interval span_of(const RangeRow& row) const {
    const TreeNode& node = nodes_[row.node];
    return row.is_fold ? Interval{nodes_[node.first].entry->range.begin, max_of(row)}
                       : node.entry->range;
  }

  Rect line_of(std::size_t row) const {
    return {area_.left(), area_.top() + px(kRangeRowsHeader) + pitch_ * static_cast<double>(row),
            area_.width(), pitch_};
  }

  void choose_rows() {
    const double free = area_.height() - px(kRangeRowsHeader);
    const auto capacity = static_cast<std::size_t>(std::max(0.0, free / px(kTightRangeRow)));
    std::ranges::stable_sort(rows_, std::ranges::greater(), [&](const RangeRow& row) {
      const RangeTree::Look* look = look_of(row);
      return std::tuple(row.is_subject, look != nullptr && look->hit,
                        std::ranges::contains(lookup_.path, row.node));
    });
    rows_.resize(std::min(rows_.size(), capacity));
    std::ranges::sort(rows_, {}, &RangeRow::node);
    pitch_ = std::min(px(kRoomyRangeRow),
                      free / static_cast<double>(std::max<std::size_t>(1, rows_.size())));
  }

  void lay_out_columns() {
    double labels = 0;
    for (const RangeRow& row : rows_)
      labels = std::max(labels, canvas_.text_width(row.label, Face::MonoDense));
    const double left =
        area_.left() + px(kVisitNumber + 10) + std::min(labels, area_.width() * 0.36);
    const double right = area_.right() - std::min(px(230), area_.width() * 0.32);
    bars_ = Rect(Point(left, area_.top()), Point(right - px(10), area_.bottom()));
  }

  // Keys have an order but no distance, so they are spaced by rank. An empty end comes after all.
  void rank_keys() {
    for (const RangeRow& row : rows_) {
      const Interval span = span_of(row);
      for (const Blob& key : {span.end, max_of(row)}) {
        if (!key.empty()) ranks_.try_emplace(key);
      }
      ranks_.try_emplace(span.begin);
    }
    double rank = 1;
    for (auto& [key, place] : ranks_) place = rank++;
  }

  double x_at(double rank) const {
    return bars_.left() + bars_.width() * rank / static_cast<double>(ranks_.size() + 1);
  }
  double x_of_end(const Blob& end) const {
    return end.empty() ? bars_.right() : x_at(ranks_.at(end));
  }
  // Halfway to the next bound, so that it lies within a range that begins there, and beyond one that ends there.
  double x_of_key() const {
    const auto next = ranks_.upper_bound(lookup_.key);
    return x_at((next == ranks_.end() ? static_cast<double>(ranks_.size() + 1) : next->second) -
                0.5);
  }

  void draw_whisker(double from, double to, double y, Color color) {
    if (from < to) canvas_.picture().line({from, y}, {to, y}, color, 1, true);
    canvas_.picture().line({to, y - px(5)}, {to, y + px(5)}, color, 2);
  }

  // Longest first.
  std::vector<std::string> verdict_of(const RangeRow& row) const {
    const RangeTree::Look* look = look_of(row);
    if (look == nullptr) {
      const bool is_due = std::ranges::contains(lookup_.path, row.node);
      return {has_lookup() && !is_due ? "not visited" : "", ""};
    }
    const bool is_beyond_max = !before_end(lookup_.key, max_of(row));
    if (look->left_alone && is_beyond_max) {
      return {"max \u2264 key: its whole subtree is skipped", "max \u2264 key: skipped",
              "max \u2264 key", ""};
    }
    if (row.is_fold) return {"searched", ""};
    if (look->hit) return {"contains the key", "contains it", "match", ""};
    const Interval& range = nodes_[row.node].entry->range;
    if (lookup_.key < range.begin) {
      return {"begins after the key: nothing further right", "begins after the key", "start > key",
              ""};
    }
    if (range.holds(lookup_.key)) return {"not reported", ""};
    if (is_beyond_max) return {"ends before the key", ""};
    return {"ends before the key, but its max is beyond", "no match, but max > key", "max > key",
            ""};
  }

  void draw_row(const RangeRow& row, const Rect& line) {
    const RangeTree::Look* look = look_of(row);
    const bool is_hit = look != nullptr && look->hit && !row.is_fold;
    const bool is_idle = has_lookup() && look == nullptr;
    const Interval span = span_of(row);
    const auto cell = [&](double from, double to) {
      return Rect(from, line.top(), to - from, pitch_);
    };
    canvas_.picture().begin(
        {.name = "bar " + range_label(nodes_[row.node].entry->range), .quiet = true});
    canvas_.picture().round(line.adjusted(0, 1, 0, -1),
                            row.is_subject ? kTouchedTint : Color::None);
    if (look != nullptr) {
      const auto visit = std::ranges::find(lookup_.path, row.node) - lookup_.path.begin() + 1;
      canvas_.write(cell(line.left(), line.left() + px(kVisitNumber)), std::to_string(visit),
                    Color::Accent, Face::SmallStrong, Align::Centre);
    }
    const Rect name = cell(line.left() + px(kVisitNumber + 2), bars_.left() - px(4));
    const Face face = row.is_fold ? Face::Small : Face::MonoDense;
    canvas_.write(name, elide_middle(row.label, {canvas_.measurer(), face, name.width() - 1}),
                  is_idle || row.is_fold ? Color::Muted : Color::Text, face);
    const double y = line.centre().y();
    const double begin = x_at(ranks_.at(span.begin));
    const Color plain = is_idle ? Color::Wire : Color::Frame;
    draw_whisker(x_of_end(span.end), x_of_end(max_of(row)), y, is_idle ? Color::Wire : Color::Text);
    const Color pen = is_hit ? Color::Accent : plain;
    canvas_.outline(Rect(begin, y - px(4.5), x_of_end(span.end) - begin, px(9)),
                    row.is_fold ? Color::Card : pen, pen, 1, row.is_fold);
    const std::vector<std::string> verdict = verdict_of(row);
    const Rect words = cell(bars_.right() + px(10), line.right());
    canvas_.write(words, canvas_.fitting(verdict, words.width() - 1, Face::Small),
                  is_hit ? Color::Accent : Color::Muted, Face::Small);
    if (!verdict.front().empty()) {
      canvas_.picture().item(
          {.area = line, .name = text("The bar of {}: {}", row.label, verdict.front())});
    }
  }

  void draw_header(BytesView prefix) {
    const Rect line(area_.left(), area_.top(), area_.width(), px(kRangeRowsHeader - 2));
    canvas_.picture().begin({.name = "looked-up key", .quiet = true});
    Rect legend = from_x(line, bars_.right() + px(10));
    canvas_.picture().round(legend.adjusted(-px(4), 0, 0, 0), Color::Faint);
    canvas_.legend_item(
        legend,
        canvas_.fitting({"max: the last end in its subtree", "max"}, legend.width() - px(21),
                        Face::Small),
        [&](const Rect& at) { draw_whisker(at.left(), at.right(), at.centre().y(), Color::Text); });
    const double left = has_lookup()
                            ? canvas_.write(line, "visit", Color::Muted, Face::Small) + px(6)
                            : line.left();
    const Rect above(Point(left, line.top()), Point(bars_.right() + px(4), line.bottom()));
    if (!has_lookup()) {
      const Rect at = from_x(above, bars_.left());
      canvas_.write(at,
                    canvas_.fitting({"keys, in order", "keys", ""}, at.width() - 1, Face::Small),
                    Color::Muted, Face::Small);
      return;
    }
    const BytesView key = lookup_.key.view();
    const bool has_prefix = key.size() > prefix.size() && key.starts_with(prefix);
    const std::string label =
        "key " + elide_middle(key_text(key.substr(has_prefix ? prefix.size() : 0)),
                              {canvas_.measurer(), Face::MonoStrong, above.width() * 0.7});
    const double wide = std::min(above.width(), canvas_.text_width(label, Face::MonoStrong) + 2);
    const double x = x_of_key();
    canvas_.write(Rect(std::clamp(x - wide / 2, above.left(), above.right() - wide), line.top(),
                       wide, line.height()),
                  label, Color::Accent, Face::MonoStrong);
    canvas_.picture().line({x, line.bottom() + px(1)}, {x, line_of(rows_.size() - 1).bottom()},
                           Color::Accent, 1.6);
  }

  Canvas& canvas_;
  Rect area_;
  std::vector<RangeRow> rows_;
  const std::vector<TreeNode>& nodes_;
  const TreeLookup& lookup_;
  std::map<Blob, double> ranks_;
  Rect bars_;
  double pitch_ = 0;
};

}  // namespace

double range_rows_height(const Canvas& canvas, std::size_t count) {
  return canvas.px(kRangeRowsHeader + kTightRangeRow * static_cast<double>(count));
}

void draw_range_rows(Canvas& canvas, const Rect& area, std::vector<RangeRow> rows,
                     const std::vector<TreeNode>& nodes, const TreeLookup& lookup,
                     BytesView prefix) {
  RangeRowPainter(canvas, area, std::move(rows), nodes, lookup).draw(prefix);
}

}  // namespace orrery::scene
