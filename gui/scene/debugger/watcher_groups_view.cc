// The Watcher groups view: one member's synced, unsynced and victim watchers, each as a row on the axis of revisions.
// A row shows what the watcher has received and what it is owed, so the line of a compaction tells which can catch up.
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
constexpr double kWatcherFooter = 24;
constexpr double kTightestWatcherRow = 14;
constexpr double kTightWatcherRow = 17;
constexpr double kRoomyWatcherRow = 44;
constexpr double kBufferLine = 16;
constexpr double kGhostLine = 18;
constexpr double kStatusLine = 14;
constexpr double kSectionGap = 14;
constexpr double kWatcherIndent = 24;            // leaves room for the arrow of a move
constexpr std::size_t kWatchersWithBuffers = 3;  // at most, unless the user zooms in
constexpr std::int64_t kLastRow = 1 << 30;       // keeps sums of row numbers within 32 bits

class WatcherPainter {
 public:
  explicit WatcherPainter(const Scene& scene)
      : scene_(scene),
        memory_(sim::find_running(scene.now, scene.member)),
        canvas_(scene),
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
    lay_out_rows();
    lay_out_columns();
    if (shown_.empty()) {
      draw_empty(Rect(Point(0, draw_section_strip(top_)), Point(canvas_.width(), bottom_)));
    } else {
      draw_groups();
    }
    canvas_.picture().end_part();
    canvas_.field({Rect(px(10), top_ - px(kAxisNumbers), axis_left_ - px(16), px(20)), "filter",
                   scene_.view.filter, "Filter by range or name"},
                  prefix_.empty() ? "" : key_text(prefix_));
    if (bottom_ < canvas_.height() - px(kWatcherFooter / 2)) draw_footer();
    if (shown_.empty() && members_with_watchers(scene_.now).empty()) {
      canvas_.picture().mark_empty();
      return canvas_.finish({});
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
  bool has_axis_parts() const { return canvas_.height() >= px(200); }
  bool is_compared(const WatcherLine& line) const {
    return scene_.comparison != nullptr && scene_.comparison->watcher == line.watcher_key;
  }

  Picture draw_down() {
    canvas_.empty_state(
        Rect(0, 0, canvas_.width(), canvas_.height() - px(kWatcherFooter)),
        text("n{} is down.", scene_.member),
        "Watchers exist only in memory. Their clients create them again on a running member.");
    Rect line = canvas_.line_at(canvas_.height() - px(kWatcherFooter), px(22));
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

  bool has_left_victims(const WatcherLine& line) const {
    return ghosts_.contains(2) && changed_watcher(*ghosts_.at(2)) == line.watcher_key;
  }

  // Buffers matter where they fill or drain: for a victim, and behind a reader that has stopped.
  void choose_buffered(std::size_t max_count) {
    for (const std::size_t section : {2U, 1U, 0U}) {
      for (const WatcherLine& line : list_.sections[section]) {
        if (buffered_.size() == max_count) return;
        if (section == 2 || owners_.find(line.watcher_key).paused || has_left_victims(line))
          buffered_.insert(line.watcher_key);
      }
    }
  }

  bool shows_buffers(const ShownWatcher& one) const {
    return one.section != 3 && (has_all_buffers_ || buffered_.contains(one.line.watcher_key));
  }

  void lay_out_rows() {
    const double high = canvas_.height();
    top_ = px(kAxisNumbers + 2 + (has_axis_parts() ? kAxisParts : 0));
    bottom_ = high - px(high >= px(140) ? kWatcherFooter : 2);
    const double row = px(scene_.view.zoom < 0 ? kTightestWatcherRow : kTightWatcherRow);
    const double headers = px(kSectionHeader) * static_cast<double>(section_count());
    is_compact_ = bottom_ - top_ - headers < 3 * px(kTightWatcherRow);
    double free = bottom_ - top_ - (is_compact_ ? px(kSectionHeader) : headers);
    const auto count = static_cast<double>(
        std::accumulate(list_.matching.begin(), list_.matching.end(), std::size_t{0}));
    // Ghosts and buffers get a line each if a few watchers still fit.
    const auto spare_lines = [&](double line) {
      return static_cast<std::size_t>(std::max(0.0, (free - row * std::min(count, 2.0)) / line));
    };
    if (!is_compact_) find_ghosts();
    if (ghosts_.size() > spare_lines(px(kGhostLine))) ghosts_.clear();
    free -= px(kGhostLine) * static_cast<double>(ghosts_.size());
    has_all_buffers_ = scene_.view.zoom > 0 && free >= row + px(kBufferLine);
    if (!has_all_buffers_)
      choose_buffered(std::min(kWatchersWithBuffers, spare_lines(px(kBufferLine))));
    free -= px(kBufferLine) * static_cast<double>(buffered_.size());
    const double extra = has_all_buffers_ ? px(kBufferLine) : 0;
    share_rows(static_cast<std::size_t>(std::max(1.0, free / (row + extra) + 1e-6)));
    choose_lines();
    const auto shown = static_cast<double>(std::max<std::size_t>(1, shown_.size()));
    pitch_ = std::clamp(free / shown - extra, row, px(kRoomyWatcherRow));
    const double spare = is_compact_ ? 0 : free - shown * (pitch_ + extra);
    gap_ = std::clamp(spare / static_cast<double>(section_count()), 0.0, px(kSectionGap));
  }

  // How much a section's next line deserves a row; 0 is the most urgent.
  int urgency_of(const WatcherLine& next, std::size_t section, bool is_first) const {
    if (is_first && (next.touched() || next.is_named)) return 0;
    if (is_open(section)) return 1;
    return next.relevance != WatcherRelevance::None || (is_first && section != 3) ? 2 : 3;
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
        shown_.push_back({line, section, owner, WatcherEvents(scene_, line, owner)});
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
    double range_width = px(52);
    for (std::size_t i = 0; i < shown_.size(); ++i) {
      texts.push_back(range_label(ranges[i], prefix_));
      name_width = std::max(name_width, canvas_.text_width(names[i], Face::DenseStrong));
      range_width = std::max(range_width, canvas_.text_width(texts[i], Face::MonoDense));
    }
    const double wide = canvas_.width();
    range_left_ = px(kWatcherIndent) + std::min(name_width + px(8), wide * 0.2);
    axis_left_ =
        std::min(range_left_ + range_width + px(12), std::max(wide * 0.4, range_left_ + px(60)));
    status_left_ = wide - std::clamp(wide * 0.21, px(64), px(150));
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
    const auto* named = scene_.evidence.find(narration::NamedItem::Kind::Revision);
    return named == nullptr ? links_.revision : static_cast<std::int64_t>(named->number);
  }

  // The most important first: what was compared, where each watcher stands, and then the latest events.
  std::vector<std::int64_t> wanted_revisions() const {
    std::vector<std::int64_t> out{subject_revision(), compacted()};
    std::set<std::int64_t, std::greater<>> events;
    for (const ShownWatcher& one : shown_) {
      if (one.section != 0) out.push_back(one.events.first_needed());
      events.insert_range(one.events.recent() | std::views::keys);
    }
    if (compacted() > 2) out.push_back(compacted() - 1);
    const auto max_columns = static_cast<std::size_t>(canvas_.width() / px(20));
    out.append_range(events | std::views::take(max_columns));
    return out;
  }

  // -- Drawing

  void draw_groups() {
    const RevisionAxis axis(canvas_,
                            Rect(Point(axis_left_, px(2)), Point(status_left_ - px(12), bottom_)),
                            newest_revision(*memory_), compacted(), wanted_revisions());
    axis.draw_ground();
    if (has_axis_parts()) axis.draw_parts(canvas_.line_at(px(2), px(kAxisParts)));
    const bool is_lost =
        subject_revision() < compacted() && compared<HistoryNeed>(scene_) != nullptr;
    axis.draw_numbers(canvas_.line_at(top_ - px(kAxisNumbers), px(kAxisNumbers - 2)), scene_.member,
                      subject_revision(), is_lost ? Color::Bad : Color::Accent);
    double y = is_compact_ ? draw_section_strip(top_) : top_;
    for (std::size_t section = 0; section < section_count(); ++section) {
      if (!is_compact_) y = draw_section_header(section, y);
      for (const ShownWatcher& one : shown_) {
        if (one.section == section) y = draw_row(one, axis, y);
      }
      if (ghosts_.contains(section)) y = draw_ghost(*ghosts_.at(section), y);
      y += gap_;
    }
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

  double draw_section_header(std::size_t section, double y) {
    const SectionLook& look = kSectionLooks[section];
    const Rect band(px(5), y + 1, canvas_.width() - px(10), px(kSectionHeader) - 2);
    canvas_.picture().begin({.name = look.name, .quiet = true});
    canvas_.picture().round(band, Color::Page);
    const Item item = section_item(section, band);
    canvas_.picture().item(item);
    Rect line = from_x(band, px(kWatcherIndent)).adjusted(0, 0, -px(7), 0);
    const std::string title = text("{} {}", look.name, with_commas(list_.totals[section]));
    line = from_x(line, canvas_.write(line, title, Color::Text, Face::DenseStrong) + px(10));
    const std::size_t hidden = list_.matching[section] - rows_[section];
    if (is_open(section) || hidden > 0) {
      const std::string label =
          is_open(section) ? "All groups" : text("{} more", with_commas(hidden));
      canvas_.link(line, label,
                   {.name = text("{}: {}", look.name, label), .view_action = item.view_action});
    }
    canvas_.write(line, canvas_.fitting({look.gloss, ""}, line.width() - 1, Face::Small),
                  Color::Muted, Face::Small);
    return y + px(kSectionHeader);
  }

  // In a low panel the groups' names share one line, and a row outside the synced group says where it is.
  double draw_section_strip(double y) {
    const double each = (canvas_.width() - px(7)) / static_cast<double>(section_count());
    for (std::size_t section = 0; section < section_count(); ++section) {
      const SectionLook& look = kSectionLooks[section];
      const Rect band(px(5) + each * static_cast<double>(section), y + 1, each - px(3),
                      px(kSectionHeader) - 2);
      canvas_.picture().begin({.name = look.name, .quiet = true});
      canvas_.picture().round(band, is_open(section) ? kTouchedTint : Color::Page);
      const std::size_t total = list_.totals[section];
      const std::string label = canvas_.fitting(
          {text("{} {}", look.name, total), text("{:.3}. {}", look.name, total), ""},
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
    if (is_compact_ && one.section != 0) status = {kSectionLooks[one.section].name};
    status.emplace_back();
    const bool is_bad =
        one.section >= 2 || (one.section == 1 && one.events.first_needed() < compacted());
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
    const double high = pitch_ + (shows_buffers(one) ? px(kBufferLine) : 0);
    const Rect area(px(kWatcherIndent - 5), y + 1, canvas_.width() - px(kWatcherIndent), high - 2);
    const auto cell = [&](double x, double end) { return Rect(x, y, end - x, pitch_); };
    const Color ink = one.section == 3 ? Color::Muted : Color::Text;
    canvas_.picture().begin({.name = "buffers " + id, .quiet = true});
    if (shows_buffers(one)) {
      const double top = y + pitch_ - (pitch_ - px(kTightWatcherRow)) / 4 - px(1);
      draw_watch_buffers(
          canvas_, Rect(px(kWatcherIndent + 4), top, area.width() - px(16), px(kBufferLine - 3)),
          buffers_of(scene_, one));
    }
    canvas_.picture().begin({.name = "watcher " + id});
    canvas_.outline(area, Color::None, is_now(one) ? Color::Accent : Color::None, 1, false);
    canvas_.write(cell(px(kWatcherIndent), range_left_ - px(2)), one.name, ink, Face::DenseStrong);
    canvas_.write(cell(range_left_, axis_left_ - px(7)), one.range, ink, Face::MonoDense);
    write_status(one, cell(std::min(status_left_, axis.now() + px(16)), area.right() - px(4)));
    draw_watcher_track(canvas_, axis, cell(axis_left_, status_left_), one, compacted());
    canvas_.picture().item(
        {.area = area,
         .name = describe_watcher(scene_, changes_, one) + highlight_of(one).suffix(),
         .ref = {.kind = Ref::Kind::Watcher, .member = scene_.member, .text = id}});
    const narration::StateChange* main = main_change(changes_);
    if (main != nullptr && changed_watcher(*main) == one.line.watcher_key)
      moved_to_ = {area.left(), y + pitch_ / 2};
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

  void draw_footer() {
    Rect line = canvas_.line_at(bottom_ + px(1), px(kWatcherFooter - 2));
    const ShownWatcher* paused = paused_reader();
    // In a narrow panel, a paused reader needs the room of the buttons. The wheel and the keys still work.
    if (!shown_.empty() && (paused == nullptr || line.width() >= px(520))) canvas_.controls(line);
    canvas_.member_link(line, paused == nullptr ? line.width() / 2 : 0);
    if (paused != nullptr) {
      const std::string& name = paused->owner.name;
      canvas_.link(line, "Resume reading",
                   {.name = text("Resume reading {}", describe_paused_reader(scene_, *paused)),
                    .command = "resume " + script::word_text(name)});
    }
    if (!shown_.empty()) draw_track_legend(canvas_, line);
  }

  const Scene& scene_;
  const server::VolatileState* memory_;
  Canvas canvas_;
  SelectionLinks links_;
  WatcherOwners owners_;
  ShownChanges changes_;
  WatcherList list_;
  std::map<std::size_t, const narration::StateChange*> ghosts_;  // by section
  std::set<watch::WatcherKey> buffered_;                         // those whose buffers are shown
  std::array<std::size_t, kWatcherSections> rows_{};
  std::vector<ShownWatcher> shown_;
  Bytes prefix_;
  Point moved_from_;
  Point moved_to_;
  double top_ = 0;  // of the groups
  double bottom_ = 0;
  double pitch_ = 0;
  double gap_ = 0;  // below each group
  double range_left_ = 0;
  double axis_left_ = 0;
  double status_left_ = 0;
  bool has_all_buffers_ = false;
  bool is_compact_ = false;
};

}  // namespace

Picture draw_watchers(const Scene& scene) {
  return WatcherPainter(scene).draw();
}

}  // namespace orrery::scene
