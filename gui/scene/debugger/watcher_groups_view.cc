// The Watcher groups view: one member's synced, unsynced and victim watchers, each as a row on the axis of revisions.
// A row shows what the watcher's client has seen and what it is owed, so the line of a compaction tells which can catch
// up. Below the groups are the buffers of the stream that matters most.
#include <algorithm>
#include <map>
#include <numeric>
#include <ranges>
#include <set>

#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/changes/change_marks.h"
#include "gui/scene/comparisons/comparison.h"
#include "gui/scene/debugger/debugger_views.h"
#include "gui/scene/debugger/stream_buffers.h"
#include "gui/scene/debugger/view_footer.h"
#include "gui/scene/debugger/watcher_track.h"
#include "gui/scene/queries/entry_effects.h"
#include "gui/scene/queries/member_status.h"
#include "narration/key_and_entry_format.h"
#include "script/language/text/scanner.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kAxisNumbers = 21;
constexpr double kAxisParts = 14;
constexpr double kSectionHeader = 18;
constexpr double kTightestWatcherRow = 14;
constexpr double kTightWatcherRow = 17;
constexpr double kFoldedWatcherRow = 21;  // if not all watchers fit anyway
constexpr double kRoomyWatcherRow = 34;
constexpr double kGhostLine = 18;
constexpr double kStatusLine = 14;
constexpr double kSectionGap = 20;
constexpr double kTallestWatcherRow = 72;
constexpr double kWatcherIndent = 24;     // leaves room for the arrow of a move
constexpr std::size_t kFewWatchers = 24;  // more are folded in any panel
constexpr std::ptrdiff_t kIdleWatchersWorthFolding = 3;
constexpr std::size_t kLabeledGaps =
    3;  // watchers that get a tall row for the writes that they missed
constexpr std::int64_t kLastRow = 1 << 30;  // keeps sums of row numbers within 32 bits

// Buffers matter where they fill or drain.
bool has_stalled_stream(const Scene& scene) {
  const watch::WatchStore& watches = scene.running(scene.member)->watches;
  if (!watches.victims().empty()) return true;
  for (const auto& [no, client] : scene.now.clients()) {
    for (const auto& [number, watch] : client->watches()) {
      if (watch.via == scene.member && !watch.is_read()) return true;
    }
  }
  return compared<ChannelRoom>(scene) != nullptr;
}

// Whether the headline is about a watcher that has missed a write, is not synced, or has just changed its group.
bool has_watcher_in_trouble(const WatcherList& list) {
  return std::ranges::any_of(list.sections | std::views::join, [](const WatcherLine& line) {
    return line.is_named && (line.has_missed || line.relevance == WatcherRelevance::Moved ||
                             line.watcher->place != watch::Place::Synced);
  });
}

// Beside a watcher in trouble, the idle ones get no row. Step neither folds them nor brings them back. Returns whether
// they are folded.
bool fold_idle_watchers(const Scene& scene, WatcherList& list) {
  const ViewState& view = scene.view;
  if (!view.opened.empty() || !view.filter.empty() || view.row || view.zoom < 0) return false;
  const auto is_idle = [](const WatcherLine& line) {
    return line.relevance == WatcherRelevance::None;
  };
  std::vector<WatcherLine>& synced = list.sections.front();
  const Framing* held = scene.held_framing();
  const bool folds = held != nullptr
                         ? !held->columns.empty()
                         : has_watcher_in_trouble(list) &&
                               std::ranges::count_if(synced, is_idle) >= kIdleWatchersWorthFolding;
  if (folds) std::erase_if(synced, is_idle);
  return folds;
}

std::size_t listed_watchers(const WatcherList& list) {
  return static_cast<std::size_t>(std::ranges::distance(list.sections | std::views::join));
}

NaturalSize natural_size_of_watchers(const Scene& scene) {
  const server::VolatileState* memory = sim::find_running(scene.now, scene.member);
  std::size_t count = memory == nullptr ? 0 : memory->watches.watchers().size();
  if (count == 0 || count > kFewWatchers) return {};
  WatcherOwners owners(scene.now, scene.member);
  WatcherList list = list_watchers(scene, link_selection(scene), owners, count);
  if (fold_idle_watchers(scene, list)) count = listed_watchers(list);
  const double scale = scene.metrics.percent / 100.0;
  const double rest = kAxisNumbers + kAxisParts + 3 * kSectionHeader + kGhostLine + kCaptionBand +
                      kToolsLine + 4 + (has_stalled_stream(scene) ? kTallBuffers : 0);
  const auto with_rows = [&](double row) {
    return Size(scale * 540, scale * (rest + row * static_cast<double>(count)));
  };
  NaturalSize out{
      .whole = {with_rows(count <= 3 ? kLabeledTrack : 26), with_rows(kFoldedWatcherRow)}};
  out.subject = {0, scale * (rest + kLabeledTrack)};
  return out;
}

class WatcherPainter {
 public:
  explicit WatcherPainter(const Scene& scene)
      : scene_(scene),
        memory_(sim::find_running(scene.now, scene.member)),
        canvas_(scene),
        footer_(canvas_),
        links_(link_selection(scene)),
        owners_(scene.now, scene.member),
        changes_(shown_changes(scene, ChangeView::Watchers)) {}

  Picture draw() {
    if (memory_ == nullptr) return draw_down();
    const auto scrolled =
        static_cast<std::size_t>(std::min<std::int64_t>(scene_.view.row.value_or(0), kLastRow));
    list_ = list_watchers(
        scene_, links_, owners_,
        scrolled + 1 + static_cast<std::size_t>(canvas_.height() / px(kTightestWatcherRow)));
    is_focused_ = fold_idle_watchers(scene_, list_);
    lay_out_rows();
    lay_out_columns();
    if (shown_.empty()) {
      draw_empty(Rect(Point(0, draw_section_strip(px(4))), Point(canvas_.width(), footer_.top())));
    } else {
      draw_groups();
    }
    canvas_.picture().end_part();
    draw_footer();
    record_framing();
    if (shown_.empty() && members_with_watchers(scene_.now).empty()) {
      canvas_.picture().mark_empty();
      return canvas_.finish("no watchers");
    }
    return canvas_.finish(counted(list_.totals[0] + list_.totals[1] + list_.totals[2], "watcher"));
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }
  std::size_t section_count() const { return list_.totals[3] > 0 ? 4 : 3; }
  std::int64_t compacted() const { return memory_->store.compact_revision(); }
  bool is_open(std::size_t section) const {
    return scene_.view.opened.contains(kSectionLooks[section].name);
  }
  bool has_open_group() const { return is_open(0) || is_open(1) || is_open(2) || is_open(3); }
  bool is_compared(const WatcherLine& line) const {
    return scene_.comparison != nullptr && scene_.comparison->watcher == line.watcher_key;
  }

  Picture draw_down() {
    canvas_.empty_state(
        Rect(0, 0, canvas_.width(), canvas_.height() - px(kToolsLine)),
        text("n{} is down.", scene_.member),
        "Watchers exist only in memory. Their clients create them again on a running member.");
    Rect line = canvas_.line_at(canvas_.height() - px(kToolsLine), px(22));
    if (scene_.member <= scene_.now.member_count()) canvas_.restart_link(line);
    canvas_.member_link(line, line.width());
    return canvas_.finish("no watchers");
  }

  // -- Choosing the rows

  // The watcher that moved last leaves a ghost in each group that it has left.
  void find_ghosts() {
    const narration::StateChange* main = main_change(changes_);
    const auto* last = main == nullptr ? nullptr : main->as<narration::WatcherMoved>();
    if (last == nullptr) return;
    for (const narration::StateChange* change : changes_) {
      const auto* moved = change->as<narration::WatcherMoved>();
      if (moved != nullptr && moved->watcher == last->watcher &&
          section_of(moved->from) != section_of(last->to))
        ghosts_[static_cast<std::size_t>(section_of(moved->from))] = change;
    }
  }

  // How much the buffers of a watcher's stream matter; 0 if they do not.
  int interest_in_buffers(const ShownWatcher& one) const {
    if (one.section == 3) return 0;
    const bool has_left_victims =
        ghosts_.contains(2) && changed_watcher(*ghosts_.at(2)) == one.line.watcher_key;
    const bool is_stalled = one.section == 2 || has_left_victims || one.owner.paused;
    const bool is_selected = links_.watcher == one.line.watcher_key;
    return (is_selected ? 8 : 0) + (is_stalled ? 4 : 0) + (one.line.is_named ? 2 : 0) +
           (one.section == 2 ? 1 : 0);
  }

  // Once the buffers have appeared, they stay while the user steps.
  bool wants_buffers() const {
    const Framing* held = scene_.held_framing();
    return (held != nullptr && held->has_band) || has_stalled_stream(scene_) ||
           ghosts_.contains(2) || links_.watcher.has_value() || scene_.view.zoom > 0;
  }

  // The subject's parts come before the rows of idle watchers. Returns the height that is left for the rows.
  double hand_out_height(double count, double row) {
    ViewRoom room(canvas_.height());
    room.need(px(kAxisNumbers + 2) + row * std::min(count, 2.0));
    has_bands_ = room.take(px(kSectionHeader) * static_cast<double>(section_count()));
    footer_.take_tools(room);
    if (has_bands_) find_ghosts();
    if (!room.take(px(kGhostLine) * static_cast<double>(ghosts_.size()))) ghosts_.clear();
    for (const WatcherLine& line : list_.sections | std::views::join) {
      if (line.has_missed && labeled_.size() < kLabeledGaps && room.take(px(kLabeledTrack) - row))
        labeled_.insert(line.watcher_key);
    }
    if (count > 0 && wants_buffers() && room.take(px(kLowBuffers)))
      buffers_height_ = px(kLowBuffers);
    has_axis_parts_ = room.take(px(kAxisParts));
    // A ghost must not cost the caption its band.
    if (ghosts_.empty()) room.need(px(kGhostLine));
    if (!room.take(row * std::max(0.0, count - 2))) room.need(2 * row);
    footer_.take_caption(room);
    if (buffers_height_ > 0 && room.take(px(kTallBuffers - kLowBuffers)))
      buffers_height_ = px(kTallBuffers);
    top_ = px(kAxisNumbers + 2 + (has_axis_parts_ ? kAxisParts : 0));
    return footer_.top() - buffers_height_ - top_ -
           px(kGhostLine) * static_cast<double>(ghosts_.size()) -
           (has_bands_ ? px(kSectionHeader) * static_cast<double>(section_count()) : 0) -
           (px(kLabeledTrack) - row) * static_cast<double>(labeled_.size());
  }

  void lay_out_rows() {
    const auto count =
        static_cast<double>(is_focused_ ? listed_watchers(list_)
                                        : std::accumulate(list_.matching.begin(),
                                                          list_.matching.end(), std::size_t{0}));
    const double tight = px(kTightWatcherRow);
    const double free = hand_out_height(count, tight);
    // The rows move closer together before one of them is folded.
    double row = footer_.has_band() ? px(kFoldedWatcherRow) : tight;
    if (scene_.view.zoom < 0 || count * px(kTightestWatcherRow) <= free)
      row = px(kTightestWatcherRow);
    share_rows(static_cast<std::size_t>(std::max(1.0, free / row + 1e-6)));
    choose_lines();
    const auto shown = static_cast<double>(std::max<std::size_t>(1, shown_.size()));
    const double each =
        (free - (ghosts_.empty() && footer_.has_band() ? px(kGhostLine) : 0)) / shown;
    const bool labels_all = each >= px(kLabeledTrack);
    pitch_ = labels_all ? std::min(px(kTallestWatcherRow), (each + 2 * px(kLabeledTrack)) / 3)
                        : std::clamp(each, std::min(row, free / shown), px(kRoomyWatcherRow));
    gap_ = std::clamp((each - pitch_) * shown / static_cast<double>(section_count()), 0.0,
                      px(kSectionGap));
  }

  double height_of(const ShownWatcher& one) const {
    return labeled_.contains(one.line.watcher_key) ? std::max(px(kLabeledTrack), pitch_) : pitch_;
  }

  void record_framing() {
    Framing& framing = canvas_.picture().framing;
    framing.has_band = buffers_height_ > 0;
    for (const ShownWatcher& one : shown_)
      framing.keys.push_back(watch::to_text(one.line.watcher_key));
  }

  // How much a section's next line deserves a row; 0 is the most urgent.
  int urgency_of(const WatcherLine& next, std::size_t section, bool is_first) const {
    if (is_first && (next.touched() || next.is_named)) return 0;
    if (is_open(section)) return 1;
    return next.relevance < WatcherRelevance::Shown || (is_first && section != 3) ? 2 : 3;
  }

  // Hands out the rows one at a time: first to the most interesting line, then to each group in turn.
  void share_rows(std::size_t capacity) {
    for (std::size_t given = 0; given < capacity; ++given) {
      std::optional<std::tuple<int, std::size_t, WatcherRelevance, std::size_t>> best;
      for (std::size_t section = 0; section < kWatcherSections; ++section) {
        if (rows_[section] == list_.sections[section].size()) continue;
        const WatcherLine& next = list_.sections[section][rows_[section]];
        const int urgency = urgency_of(next, section, rows_[section] == 0);
        const std::tuple bid(urgency, urgency == 0 ? 0 : rows_[section], next.relevance, section);
        if (!best || bid < *best) best = bid;
      }
      if (best) ++rows_[std::get<3>(*best)];
    }
  }

  void choose_lines() {
    std::size_t max_first = 0;
    std::size_t page = 1;
    const auto scrolled = static_cast<std::size_t>(scene_.view.row.value_or(0));
    const std::vector<AcknowledgedWriteStatus> lost = lost_writes(scene_.now, scene_.member);
    for (std::size_t section = 0; section < kWatcherSections; ++section) {
      const bool scrolls = rows_[section] > 0 && (!has_open_group() || is_open(section));
      const std::size_t hidden = scrolls ? list_.matching[section] - rows_[section] : 0;
      if (hidden > max_first) std::tie(max_first, page) = std::pair(hidden, rows_[section]);
      std::vector<WatcherLine> lines(
          std::from_range,
          std::span(list_.sections[section]).subspan(std::min(scrolled, hidden), rows_[section]));
      // Relevance decides which watchers are shown, but not their order, which must not change from step to step.
      std::ranges::sort(lines, {}, &WatcherLine::watcher_key);
      for (const WatcherLine& line : lines) {
        const WatcherOwner owner =
            line.relevance == WatcherRelevance::Removed
                ? WatcherOwners(scene_.before, scene_.member).find(line.watcher_key)
                : owners_.find(line.watcher_key);
        shown_.push_back({line, section, owner, WatcherEvents(scene_, line, owner, lost)});
      }
    }
    canvas_.scroll_rows({static_cast<std::int64_t>(std::min(scrolled, max_first)), 0,
                         static_cast<std::int64_t>(max_first), static_cast<std::int64_t>(page)});
  }

  // -- Choosing the columns

  void lay_out_columns() {
    std::vector<Interval> ranges;
    std::vector<std::string> names;
    for (const ShownWatcher& one : shown_) {
      ranges.push_back(interval_of(one.line.watcher->key, one.line.watcher->range_end));
      // Several watchers of one program, or an old and a new one of a resumed watch, have the same name.
      const auto namesakes = std::ranges::count(
          shown_, one.owner.name, [](const ShownWatcher& other) { return other.owner.name; });
      names.push_back(one.owner.name +
                      (namesakes > 1 ? " " + watch::to_text(one.line.watcher_key) : ""));
    }
    prefix_ = shared_prefix(ranges);
    std::vector<std::string> texts;
    double name_width = 0;
    double range_width = px(30);
    for (std::size_t i = 0; i < shown_.size(); ++i) {
      texts.push_back(range_label(ranges[i], prefix_));
      name_width = std::max(name_width, canvas_.text_width(names[i], Face::DenseStrong));
      range_width = std::max(range_width, canvas_.text_width(texts[i], Face::MonoDense));
    }
    const double wide = canvas_.width();
    range_left_ = px(kWatcherIndent) + std::min(name_width + px(8), wide * 0.2);
    axis_left_ =
        std::min(range_left_ + range_width + px(12), std::max(wide * 0.4, range_left_ + px(60)));
    status_left_ = wide - std::clamp(wide * 0.22, px(72), px(160));
    const TextMeasurer& measurer = *scene_.metrics.measurer;
    texts = distinct_labels(texts, {measurer, Face::MonoDense, axis_left_ - range_left_ - px(9)});
    names =
        distinct_labels(names, {measurer, Face::DenseStrong, range_left_ - px(kWatcherIndent + 6)});
    for (std::size_t i = 0; i < shown_.size(); ++i) {
      shown_[i].range = texts[i];
      shown_[i].name = names[i];
    }
  }

  // The revision that the step is about; 0 if there is none.
  std::int64_t subject_revision() const {
    if (const auto* need = compared<HistoryNeed>(scene_)) return need->needed;
    if (const auto* start = compared<WatcherStart>(scene_)) return start->revision;
    if (const auto* state = compared<CatchUpState>(scene_)) return state->needed;
    if (const auto* scan = compared<CatchUpScan>(scene_)) return scan->first;
    if (const auto* room = compared<ChannelRoom>(scene_); room != nullptr && room->kept != 0)
      return room->kept;
    const auto* named = scene_.evidence.find(narration::NamedItem::Kind::Revision);
    return named == nullptr ? links_.revision : static_cast<std::int64_t>(named->number);
  }

  // The most important first: what was compared, where each watcher stands, and then the latest events.
  std::vector<std::int64_t> wanted_revisions() const {
    std::vector<std::int64_t> out{subject_revision(), compacted()};
    std::set<std::int64_t, std::greater<>> events;
    for (const ShownWatcher& one : shown_) {
      const WatchKnowledge& known = one.events.knowledge();
      if (one.section != 0) out.push_back(one.line.watcher->min_revision);
      if (!known.missed.empty())
        out.insert(out.end(), {known.missed.front(), known.read, known.began});
      if (one.events.lost_revision() != 0) out.push_back(one.events.lost_revision());
      out.append_range(held_revisions(*memory_, one.line.watcher_key) | std::views::take(1));
      events.insert_range(one.events.recent() | std::views::keys);
    }
    if (compacted() > 2) out.push_back(compacted() - 1);
    const auto max_columns = static_cast<std::size_t>(canvas_.width() / px(20));
    out.append_range(events | std::views::take(max_columns));
    return out;
  }

  // -- Drawing

  // The revision at which the columns begin, if all fit. With the idle watchers, their part of the history is folded.
  std::int64_t first_revision(const std::vector<std::int64_t>& wanted) const {
    std::int64_t out = is_focused_ ? newest_revision(*memory_) : kFirstWrite;
    for (const std::int64_t revision : wanted) {
      if (revision > 0) out = std::min(out, revision);
    }
    return out;
  }

  // A short history has wide columns. After a step they keep their width, as long as they suffice.
  AxisContent axis_content() {
    AxisContent out{newest_revision(*memory_), compacted(), 0, wanted_revisions()};
    const std::int64_t first = first_revision(out.wanted);
    const std::int64_t needed = out.newest + 1 - first;
    const Framing* held = scene_.held_framing();
    const bool holds = held != nullptr && held->slots >= needed;
    Framing& framing = canvas_.picture().framing;
    framing.slots = out.slots =
        holds ? held->slots : std::max<std::int64_t>(3, needed + needed / 4);
    if (is_focused_) framing.columns = {first};
    return out;
  }

  void draw_axis(const RevisionAxis& axis) {
    axis.draw_ground();
    std::map<std::int64_t, Color> colors{
        {subject_revision(),
         scene_.comparison == nullptr ? Color::Accent : comparison_color(*scene_.comparison)}};
    for (const ShownWatcher& one : shown_) {
      for (const std::int64_t revision : one.events.knowledge().missed)
        colors[revision] = Color::Bad;
    }
    const Rect numbers = canvas_.line_at(px(2), px(kAxisNumbers - 2));
    draw_axis_title(canvas_, Rect(numbers.top_left(), Point(axis_left_ - px(6), numbers.bottom())),
                    prefix_);
    axis.draw_numbers(numbers, scene_.member, colors);
    if (has_axis_parts_)
      axis.draw_parts(canvas_.line_at(numbers.bottom(), px(kAxisParts)), memory_->backend, prefix_);
  }

  void draw_buffers(double top) {
    const auto subject = std::ranges::max_element(shown_, {}, [&](const ShownWatcher& one) {
      return std::pair(interest_in_buffers(one), one.line.touched());
    });
    const double spare = footer_.top() - top - buffers_height_;
    if (buffers_height_ > 0 && subject->section != 3) {
      draw_stream_buffers(canvas_, scene_, canvas_.line_at(top + spare / 2, buffers_height_),
                          *subject);
    }
  }

  void draw_groups() {
    double bottom = top_ + px(kGhostLine) * static_cast<double>(ghosts_.size()) +
                    (has_bands_ ? px(kSectionHeader) : 0) * static_cast<double>(section_count());
    for (std::size_t section = 0; section + 1 < section_count(); ++section)
      bottom += gap_below(section);
    for (const ShownWatcher& one : shown_) bottom += height_of(one);
    const RevisionAxis axis(
        canvas_, Rect(Point(axis_left_, px(2)), Point(status_left_ - px(12), bottom - 1)),
        axis_content());
    draw_axis(axis);
    double y = top_;
    for (std::size_t section = 0; section < section_count(); ++section) {
      if (has_bands_) y = draw_section_header(section, y);
      for (const ShownWatcher& one : shown_) {
        if (one.section == section) y = draw_row(one, axis, y);
      }
      if (ghosts_.contains(section)) y = draw_ghost(*ghosts_.at(section), y);
      y += gap_below(section);
    }
    draw_buffers(bottom);
    if (moved_from_.is_null() || moved_to_.is_null()) return;
    canvas_.picture().begin({.name = "move arrow", .quiet = true});
    draw_curved_arrow(canvas_, moved_from_, {0, (moved_from_.y() + moved_to_.y()) / 2}, moved_to_);
  }

  Item section_item(std::size_t section, const Rect& area) const {
    const SectionLook& look = kSectionLooks[section];
    return {.area = area,
            .name = text("{}: {}, {}", look.name, counted(list_.totals[section], "watcher"),
                         look.gloss),
            .view_action = is_open(section) ? "only" : text("only {}", look.name)};
  }

  // A bare number would read as a revision.
  std::string section_title(std::size_t section) const {
    const std::size_t total = list_.totals[section];
    return text("{}: {}", kSectionLooks[section].name,
                total == 0 ? "none" : counted(total, "watcher"));
  }

  // An empty group is no more than its header.
  double gap_below(std::size_t section) const {
    return rows_[section] > 0 || ghosts_.contains(section) ? gap_ : 0;
  }

  double draw_section_header(std::size_t section, double y) {
    const SectionLook& look = kSectionLooks[section];
    const Rect band(px(5), y + 1, canvas_.width() - px(10), px(kSectionHeader) - 2);
    canvas_.picture().begin({.name = look.name, .quiet = true});
    canvas_.picture().round(band, Color::Page);
    const Item item = section_item(section, band);
    canvas_.picture().item(item);
    Rect line = from_x(band, px(kWatcherIndent)).adjusted(0, 0, -px(7), 0);
    const std::string title = section_title(section);
    line = from_x(
        line, canvas_.write(line, title, list_.totals[section] == 0 ? Color::Muted : Color::Text,
                            Face::DenseStrong) +
                  px(10));
    const std::size_t hidden = list_.matching[section] - rows_[section];
    if (is_open(section) || hidden > 0) {
      const std::string label =
          is_open(section) ? "All groups" : text("{} more", with_commas(hidden));
      canvas_.link(line, label,
                   {.name = text("{}: {}", look.name, label), .view_action = item.view_action});
    }
    const bool explains = list_.totals[section] > 0 || footer_.has_band();
    std::vector<std::string> glosses{explains ? look.gloss : "", ""};
    if (is_focused_ && section == 0 && hidden > 0) glosses = {"the idle ones are folded", ""};
    canvas_.write(line, canvas_.fitting(glosses, line.width() - 1, Face::Small), Color::Muted,
                  Face::Small);
    return y + px(kSectionHeader);
  }

  // Without any rows, the groups' names share one line.
  double draw_section_strip(double y) {
    const double each = (canvas_.width() - px(7)) / static_cast<double>(section_count());
    for (std::size_t section = 0; section < section_count(); ++section) {
      const SectionLook& look = kSectionLooks[section];
      const Rect band(px(5) + each * static_cast<double>(section), y + 1, each - px(3),
                      px(kSectionHeader) - 2);
      canvas_.picture().begin({.name = look.name, .quiet = true});
      canvas_.picture().round(band, is_open(section) ? kTouchedTint : Color::Page);
      const std::size_t total = list_.totals[section];
      const std::string label =
          canvas_.fitting({section_title(section), text("{}: {}", look.name, total),
                           text("{:.3}. {}", look.name, total), ""},
                          band.width() - px(8), Face::SmallStrong);
      canvas_.write(band.adjusted(px(6), 0, 0, 0), label, Color::Text, Face::SmallStrong);
      canvas_.picture().item(section_item(section, band));
    }
    return y + px(kSectionHeader);
  }

  Highlight highlight_of(const ShownWatcher& one) const {
    return {.touched = one.line.touched() || is_compared(one.line),
            .related = links_.has_watcher(one.line.watcher_key, *one.line.watcher)};
  }

  // A long command touches many watchers. If the headline is about one, that one stands alone.
  bool is_now(const ShownWatcher& one) const {
    const Highlight highlight = highlight_of(one);
    if (highlight.related || one.line.is_named) return true;
    return highlight.touched && !scene_.evidence.names(narration::NamedItem::Kind::Watcher);
  }

  void write_status(const ShownWatcher& one, Rect at) {
    std::vector<std::string> status = watcher_status(scene_, changes_, one);
    if (!has_bands_ && one.section != 0) status = {kSectionLooks[one.section].name};
    const watch::StreamId stream = one.line.watcher_key.stream;
    const auto is_on_it = [&](const ShownWatcher& other) {
      return other.line.watcher_key.stream == stream;
    };
    if (status.front().empty() && std::ranges::count_if(shown_, is_on_it) > 1)
      status = {text("shares stream s{}", stream.value()), text("on s{}", stream.value())};
    status.emplace_back();
    const bool is_bad =
        one.section >= 2 || (one.section == 1 && one.line.watcher->min_revision < compacted());
    const Color calm = is_now(one) ? Color::Accent : Color::Muted;
    const Color color = is_bad ? Color::Bad : calm;
    std::vector<std::string> outcomes = watcher_outcome(scene_, one);
    outcomes.emplace_back();
    const std::string outcome = canvas_.fitting(outcomes, at.width() - 1, Face::SmallStrong);
    if (!outcome.empty() && at.height() >= px(2 * kStatusLine + 2)) {
      at = Rect(at.left(), at.centre().y(), at.width(), px(kStatusLine));
      canvas_.write(at, outcome, color, Face::SmallStrong);
      at.translate(0, -at.height());
    }
    canvas_.write(at, canvas_.fitting(status, at.width() - 1, Face::Small), color, Face::Small);
  }

  double draw_row(const ShownWatcher& one, const RevisionAxis& axis, double y) {
    const std::string id = watch::to_text(one.line.watcher_key);
    const double high = height_of(one);
    const Rect area(px(kWatcherIndent - 5), y + 1, canvas_.width() - px(kWatcherIndent), high - 2);
    const auto cell = [&](double x, double end) { return Rect(x, y, end - x, high); };
    // Beside the step's subject, the other watchers step back.
    const bool has_subject = scene_.comparison != nullptr && scene_.comparison->watcher;
    const Color ink =
        one.section == 3 || (has_subject && !is_now(one)) ? Color::Muted : Color::Text;
    canvas_.picture().begin({.name = "watcher " + id});
    canvas_.outline(area, Color::None, is_now(one) ? Color::Accent : Color::None, 1, false);
    canvas_.write(cell(px(kWatcherIndent), range_left_ - px(2)), one.name, ink, Face::DenseStrong);
    // On a ground of its own, the key does not read as one phrase with the name.
    const Rect range = cell(range_left_, axis_left_ - px(7));
    const double ground = std::min(high - px(4), px(16));
    canvas_.picture().round(
        Rect(range.left() - px(3), range.centre().y() - ground / 2,
             std::min(range.width(), canvas_.text_width(one.range, Face::MonoDense)) + px(6),
             ground),
        Color::Faint);
    canvas_.write(range, one.range, ink, Face::MonoDense);
    write_status(one, cell(std::min(status_left_, axis.now() + px(16)), area.right() - px(4)));
    draw_watcher_track(canvas_, axis, cell(area.left(), area.right()), one, compacted(), legend_);
    canvas_.picture().item(
        {.area = area,
         .name = describe_watcher(scene_, changes_, one) + highlight_of(one).suffix(),
         .ref = {.kind = Ref::Kind::Watcher, .member = scene_.member, .text = id}});
    const narration::StateChange* main = main_change(changes_);
    if (main != nullptr && changed_watcher(*main) == one.line.watcher_key)
      moved_to_ = {area.left(), y + high / 2};
    return y + high;
  }

  double draw_ghost(const narration::StateChange& change, double y) {
    static constexpr std::array kReasons{"caught up", "must catch up", "channel full", "compacted"};
    const auto& moved = *change.as<narration::WatcherMoved>();
    const auto stay = time_in_old_group(scene_, change);
    const std::string duration = stay ? " for " + narration::time_text(*stay) : "";
    const std::string_view group = narration::group_name(moved.from);
    const auto to = static_cast<std::size_t>(section_of(moved.to));
    const bool was_victim = static_cast<std::size_t>(section_of(moved.from)) == 2;
    const std::string reason = was_victim && to < 2 ? "its retry succeeded" : kReasons.at(to);
    const Rect line(px(kWatcherIndent), y + 1, canvas_.width() - px(kWatcherIndent + 12),
                    px(kGhostLine) - 2);
    const std::string words =
        canvas_.fitting({text("{} was here{}", moved.name, duration), "was here"},
                        line.width() - px(150), Face::Small);
    const double wide = canvas_.text_width(words, Face::Small) +
                        canvas_.text_width(reason, Face::SmallStrong) + px(22);
    const Rect box(line.left() - px(5), line.top(), wide, line.height());
    canvas_.picture().begin({.name = text("ghost in {}", group), .quiet = true});
    canvas_.outline(box, Color::Card, Color::Muted, 1, true);
    const double end = canvas_.write(line, words, Color::Muted, Face::Small);
    canvas_.write(from_x(line, end + px(8)), reason, Color::Accent, Face::SmallStrong);
    canvas_.picture().item(
        {.area = box, .name = text("{} was in {}{}", moved.name, group, duration)});
    if (&change == main_change(changes_)) moved_from_ = {box.left(), box.centre().y()};
    return y + px(kGhostLine);
  }

  void draw_empty(const Rect& area) {
    canvas_.picture().begin({.name = "empty state", .quiet = true});
    if (!memory_->watches.watchers().empty()) {
      return canvas_.empty_state(area, "No watcher matches the filter.",
                                 "Type part of a key or of a watcher's name.");
    }
    std::vector<std::string> elsewhere;
    for (const std::uint32_t no : members_with_watchers(scene_.now)) {
      const std::size_t count = live_watcher_count(scene_.running(no));
      if (count > 0) elsewhere.push_back(text("n{} has {}.", no, counted(count, "watcher")));
    }
    canvas_.empty_state(
        area, text("No watchers on n{}.", scene_.member),
        elsewhere.empty() ? "To start one, type: watch hello" : joined(elsewhere, " "));
  }

  // The selected watcher if its reader is paused, or else a paused victim, or else any paused one.
  const ShownWatcher* paused_reader() const {
    const ShownWatcher* out = nullptr;
    for (const ShownWatcher& one : shown_) {
      if (!one.owner.paused || !one.owner.is_named || one.section == 3) continue;
      if (links_.watcher == one.line.watcher_key) return &one;
      if (out == nullptr || one.section > out->section) out = &one;
    }
    return out;
  }

  void draw_tools() {
    if (!footer_.has_tools()) return;
    Rect& line = footer_.line();
    if (!shown_.empty()) canvas_.controls(line);
    if (!memory_->watches.watchers().empty() || !scene_.view.filter.empty())
      footer_.draw_filter(scene_.view.filter, "Filter by range or name");
    const ShownWatcher* paused = paused_reader();
    canvas_.member_link(line, paused == nullptr ? line.width() / 2 : 0);
    if (paused == nullptr) return;
    canvas_.link(line,
                 canvas_.fitting({"Resume reading", "Resume"}, line.width() / 2, Face::DenseStrong),
                 {.name = text("Resume reading {}", describe_paused_reader(scene_, *paused)),
                  .command = "resume " + script::word_text(paused->owner.name)});
  }

  ViewCaption caption_of_missed_writes() const {
    for (const ShownWatcher& one : shown_) {
      if (const std::int64_t lost = one.events.lost_revision(); lost != 0) {
        return {text("{} misses revision {}, because n{} has lost its record.", one.owner.name,
                     lost, scene_.member),
                Color::Bad};
      }
      const WatchKnowledge& known = one.events.knowledge();
      if (known.missed.empty()) continue;
      return {text("{} {}", describe_missed_writes(known), advise_on_missed_writes(known)),
              Color::Bad};
    }
    return {};
  }

  // Harm comes before a delivery. The rows say as much as the caption, so in a low panel the legend keeps its line.
  void draw_footer() {
    draw_tools();
    const ViewCaption change = change_caption(scene_, ChangeView::Watchers);
    const ViewCaption missed = caption_of_missed_writes();
    ViewCaption caption = comparison_caption(scene_.comparison);
    for (const ViewCaption& one : {missed, change, caption}) footer_.name(one.text);
    const bool has_moved =
        !changes_.empty() && main_change(changes_)->as<narration::WatcherMoved>() != nullptr;
    if (caption.empty()) caption = missed.empty() || has_moved ? change : missed;
    if (footer_.has_band()) footer_.write(caption);
    draw_track_legend(canvas_, footer_.line(), legend_);
  }

  const Scene& scene_;
  const server::VolatileState* memory_;
  Canvas canvas_;
  ViewFooter footer_;
  SelectionLinks links_;
  WatcherOwners owners_;
  ShownChanges changes_;
  WatcherList list_;
  std::map<std::size_t, const narration::StateChange*> ghosts_;  // by section
  std::set<watch::WatcherKey> labeled_;                          // those with a tall row
  std::array<std::size_t, kWatcherSections> rows_{};
  std::vector<ShownWatcher> shown_;
  TrackLegend legend_;
  Bytes prefix_;
  Point moved_from_;
  Point moved_to_;
  double top_ = 0;  // of the groups
  double buffers_height_ = 0;
  double pitch_ = 0;
  double gap_ = 0;  // below each group
  double range_left_ = 0;
  double axis_left_ = 0;
  double status_left_ = 0;
  bool has_bands_ = false;  // otherwise a row outside the synced group says where it is
  bool has_axis_parts_ = false;
  bool is_focused_ = false;  // the idle watchers are folded
};

}  // namespace

Picture draw_watchers(const Scene& scene) {
  return draw_fitted(scene, {natural_size_of_watchers,
                             [](const Scene& one) { return WatcherPainter(one).draw(); }});
}

}  // namespace orrery::scene
