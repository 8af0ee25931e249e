#include "gui/scene/debugger/key_axis.h"

#include <algorithm>
#include <map>
#include <optional>

#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/queries/entry_effects.h"

namespace orrery::scene {
namespace {

constexpr double kAxisLane = 20;
constexpr double kTightAxisLane = 15;
constexpr double kLeastBar = 64;  // the width that a bar should have on average
constexpr double kGapShare = 0.12;

double axis_stretch_share(bool is_whole, bool is_covered) {
  if (is_whole) return 1;
  if (is_covered) return 0.5;
  return kGapShare;
}

// Keys have an order but no distance, so the bounds of the ranges are spaced by rank. Stretches that
// lie in no range, or that only separate nested ones, get little room.
class AxisScale {
 public:
  AxisScale(const std::vector<AxisRange>& ranges, const Rect& area) : area_(area) {
    for (const AxisRange& one : ranges) {
      positions_[one.range.begin] = 0;
      if (!one.range.end.empty()) positions_[one.range.end] = 0;
    }
    total_ = kGapShare;
    for (auto at = positions_.begin(); at != positions_.end(); ++at) {
      at->second = total_;
      const auto next = std::next(at);
      const Interval stretch{at->first, next == positions_.end() ? Blob() : next->first};
      const bool is_whole = std::ranges::find(ranges, stretch, &AxisRange::range) != ranges.end();
      const bool is_covered = std::ranges::any_of(
          ranges, [&](const AxisRange& one) { return one.range.holds(stretch.begin); });
      total_ += axis_stretch_share(is_whole, is_covered);
    }
  }

  double begin_of(const Interval& range) const { return x_at(positions_.at(range.begin)); }
  double end_of(const Interval& range) const {
    return x_at(range.end.empty() ? total_ : positions_.at(range.end));
  }
  // Inside the stretch that holds the key, toward its end, where a label is least in the way.
  double x_of(const Blob& key) const {
    const auto next = positions_.upper_bound(key);
    const double from = next == positions_.begin() ? 0 : std::prev(next)->second;
    const double to = next == positions_.end() ? total_ : next->second;
    return x_at(from + (to - from) * (to - from > 2 * kGapShare ? 0.86 : 0.5));
  }

 private:
  double x_at(double position) const { return area_.left() + area_.width() * position / total_; }

  Rect area_;
  std::map<Blob, double> positions_;
  double total_ = 0;
};

// Puts each range in the first lane where it overlaps no other, and drops those that fit in none.
std::vector<std::size_t> assign_lanes(std::vector<AxisRange>& ranges, std::size_t lane_count,
                                      std::size_t max_count) {
  std::vector<AxisRange> kept;
  std::vector<std::size_t> lanes;
  for (AxisRange& one : ranges) {
    std::vector<bool> taken(lane_count);
    for (std::size_t i = 0; i < kept.size(); ++i) {
      const Interval& other = kept[i].range;
      if (before_end(other.begin, one.range.end) && before_end(one.range.begin, other.end))
        taken[lanes[i]] = true;
    }
    const auto lane = static_cast<std::size_t>(std::ranges::find(taken, false) - taken.begin());
    if (lane == lane_count || kept.size() == max_count) continue;
    lanes.push_back(lane);
    kept.push_back(std::move(one));
  }
  ranges = std::move(kept);
  return lanes;
}

Color axis_bar_fill(const AxisRange& one) {
  if (one.is_removed) return Color::RemovedTint;
  if (one.matches) return kTouchedTint;
  if (one.highlight.tint() == Color::None) return Color::Faint;
  return one.highlight.tint();
}

Color axis_bar_pen(const AxisRange& one) {
  if (one.is_removed) return Color::Bad;
  return one.matches || one.highlight.tint() != Color::None ? Color::Accent : Color::None;
}

void draw_axis_bar(Canvas& canvas, const Rect& at, AxisRange& one) {
  const Color fill = axis_bar_fill(one);
  const Color pen = axis_bar_pen(one);
  canvas.outline(at, fill, pen, 1, one.is_removed);
  one.item.area = at;
  canvas.picture().item(one.item);
}

struct SingleKey {
  watch::WatcherKey watcher_key;
  const watch::Watcher* watcher = nullptr;
  bool matches = false;
  Highlight highlight = {};

  int rank() const {
    if (matches) return 0;
    if (highlight.touched) return 1;
    if (highlight.related) return 2;
    return 3;
  }
};

// The first `max_count` single-key watchers of the group by rank.
std::vector<SingleKey> single_keys(const Scene& scene, const TreeLookup& lookup,
                                   const SelectionLinks& links, std::size_t max_count) {
  const watch::WatcherMap& watchers = scene.running(scene.member)->watches.watchers();
  const server::VolatileState* before = scene.running_before(scene.member);
  const watch::Place place = lookup.is_unsynced ? watch::Place::Unsynced : watch::Place::Synced;
  const bool has_lookup = lookup.source != TreeLookup::Source::None;
  std::vector<SingleKey> out;
  const auto offer = [&](watch::WatcherKey watcher_key, const watch::Watcher* old,
                         const watch::Watcher* now) {
    if (now == nullptr || now->place != place || !now->is_single()) return;
    if (std::ranges::find(out, watcher_key, &SingleKey::watcher_key) != out.end()) return;
    const SingleKey one{watcher_key,
                        now,
                        has_lookup && now->key == lookup.key,
                        {.touched = old == nullptr || old->place != place,
                         .related = links.has_watcher(watcher_key, *now)}};
    out.insert(std::ranges::upper_bound(out, one.rank(), {}, &SingleKey::rank), one);
    if (out.size() > max_count) out.pop_back();
  };
  const auto offer_unchanged = [&](watch::WatcherKey watcher_key) {
    offer(watcher_key, watchers.find(watcher_key), watchers.find(watcher_key));
  };
  const watch::WatcherMap none;
  difference(before == nullptr ? none : before->watches.watchers(), watchers, offer);
  if (has_lookup) lookup.group->watchers_for(lookup.key, offer_unchanged);
  if (links.watcher) offer_unchanged(*links.watcher);
  for (const Blob& key : links.keys) lookup.group->watchers_for(key, offer_unchanged);
  for (const auto& [watcher_key, watcher] : watchers) {
    if (out.size() == max_count) break;
    offer(watcher_key, &watcher, &watcher);
  }
  return out;
}

}  // namespace

std::size_t draw_key_axis(Canvas& canvas, const Scene& scene, const Rect& area,
                          std::vector<AxisRange> ranges, const TreeLookup& lookup,
                          BytesView prefix) {
  const auto lane_count =
      static_cast<std::size_t>(std::max(1.0, area.height() / canvas.px(kTightAxisLane)));
  const auto max_count =
      static_cast<std::size_t>(std::max(1.0, area.width() / canvas.px(kLeastBar)));
  // In key order, the bars need the fewest lanes and keep theirs whichever key is looked up.
  std::vector<AxisRange> ordered = ranges;
  std::ranges::sort(ordered, std::less<>(), &AxisRange::range);
  std::vector<std::size_t> lanes = assign_lanes(ordered, lane_count, max_count);
  if (ordered.size() == ranges.size()) {
    ranges = std::move(ordered);
  } else {
    lanes = assign_lanes(ranges, lane_count, max_count);
  }
  if (ranges.empty()) return 0;
  const double pitch = std::min(canvas.px(kAxisLane),
                                area.height() / static_cast<double>(std::ranges::max(lanes) + 1));
  const AxisScale scale(ranges, area);
  std::vector<std::string> texts;
  texts.reserve(ranges.size());
  for (const AxisRange& one : ranges) texts.push_back(range_label(one.range, prefix));
  std::vector<Rect> bars;
  for (std::size_t i = 0; i < ranges.size(); ++i) {
    const double left = scale.begin_of(ranges[i].range);
    bars.emplace_back(left, area.top() + pitch * static_cast<double>(lanes[i]),
                      scale.end_of(ranges[i].range) - left - 1, pitch - canvas.px(2));
    canvas.picture().begin({.name = "bar " + range_label(ranges[i].range), .quiet = true});
    draw_axis_bar(canvas, bars.back(), ranges[i]);
  }
  if (lookup.source != TreeLookup::Source::None) {
    const double x = scale.x_of(lookup.key);
    canvas.picture().begin({.name = "looked-up key", .quiet = true});
    canvas.picture().line({x, area.top() - canvas.px(3)}, {x, area.bottom()}, Color::Accent, 2);
  }
  std::vector<std::string> written;
  for (std::size_t i = 0; i < ranges.size(); ++i) {
    const Rect inner = bars[i].adjusted(canvas.px(4), 0, -1, 0);
    const std::string label =
        distinct_labels(texts, {*scene.metrics.measurer, Face::Small, inner.width() - 3})[i];
    // Bars differ in width, so their labels are shortened separately and could still coincide.
    if (std::ranges::find(written, label) != written.end()) continue;
    canvas.picture().begin({.name = "bar " + range_label(ranges[i].range), .quiet = true});
    // The line of the looked-up key passes behind the label.
    Rect ground = inner.adjusted(-1, 1.5, 0, -1.5);
    ground.set_width(std::min(ground.width(), canvas.text_width(label, Face::Small) + 2.5));
    canvas.picture().box(ground, axis_bar_fill(ranges[i]));
    canvas.write(inner, written.emplace_back(label), Color::Text, Face::Small);
  }
  canvas.picture().end_part();
  return ranges.size();
}

void draw_single_key_map(Canvas& canvas, const Scene& scene, const Rect& area,
                         const TreeLookup& lookup, const SelectionLinks& links,
                         BytesView tree_prefix) {
  const double pitch = canvas.px(16);
  const auto max_count = static_cast<std::size_t>(std::max(1.0, area.height() / pitch - 1));
  std::uint64_t total = lookup.group->size();
  for (const RangeTree::Entry& entry : *lookup.tree) total -= entry.value.size();
  const std::vector<SingleKey> singles =
      single_keys(scene, lookup, links, std::min<std::uint64_t>(max_count, total));
  Rect line(area.left(), area.top(), area.width(), pitch);
  const std::string title = text("single-key map: {}", with_commas(total));
  canvas.write(line, title, Color::Muted, Face::SmallStrong);
  canvas.picture().item(
      {.area = line, .name = title + ". Watchers of one key are in a hash map, not in the tree."});
  std::vector<BytesView> keys;
  keys.reserve(singles.size());
  for (const SingleKey& one : singles) keys.push_back(one.watcher->key.view());
  // The footer names the tree's prefix, so no other may be left out without a sign.
  const bool is_under = std::ranges::all_of(keys, [&](BytesView key) {
    return key.size() > tree_prefix.size() && key.starts_with(tree_prefix);
  });
  const BytesView prefix = is_under ? tree_prefix : BytesView();
  std::vector<std::string> texts;
  texts.reserve(keys.size());
  for (const BytesView key : keys) texts.push_back(key_text(key.substr(prefix.size())));
  WatcherOwners owners(scene.now, scene.member);
  double names = 0;
  for (const SingleKey& one : singles) {
    names =
        std::max(names, canvas.text_width(owners.find(one.watcher_key).name, Face::SmallStrong));
  }
  names = std::min(names + canvas.px(4), area.width() / 2);
  texts = distinct_labels(
      texts, {*scene.metrics.measurer, Face::MonoSmall, area.width() - names - canvas.px(6)});
  for (std::size_t i = 0; i < singles.size(); ++i) {
    const SingleKey& one = singles[i];
    const std::string name = owners.find(one.watcher_key).name;
    line.translate(0, pitch);
    canvas.picture().round(line.adjusted(-canvas.px(3), 0, 0, -1),
                           one.matches ? kTouchedTint : one.highlight.tint());
    canvas.write(line.adjusted(0, 0, -names, 0), texts[i], Color::Text, Face::MonoSmall);
    canvas.write(Rect(line.right() - names, line.top(), names - canvas.px(2), pitch), name,
                 one.matches ? Color::Accent : Color::Muted, Face::SmallStrong, Align::Right);
    canvas.picture().item(
        {.area = line.adjusted(-canvas.px(3), 1, 0, -1),
         .name = text("{} watches the single key {}{}{}", name, key_text(one.watcher->key),
                      one.matches ? "; it matches" : "", one.highlight.suffix()),
         .ref = {.kind = Ref::Kind::Watcher,
                 .member = scene.member,
                 .text = watch::to_text(one.watcher_key)}});
  }
}

}  // namespace orrery::scene
