// The Watcher groups view: one member's synced, unsynced and victim watchers. They are cards in three columns,
// however many there are. Zooming in or opening a group gives a table with each one's buffers, as does a tiny panel.
#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>

#include "base/text.h"
#include "explain/narration/key_and_entry_format.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/changes/change_marks.h"
#include "gui/scene/changes/change_text.h"
#include "gui/scene/cluster/client_card.h"
#include "gui/scene/debugger/debugger_views.h"
#include "gui/scene/debugger/watcher_cards.h"
#include "gui/scene/debugger/watcher_list.h"
#include "gui/scene/queries/entry_effects.h"
#include "gui/scene/queries/member_status.h"
#include "gui/scene/queries/step_index.h"
#include "script/language/text/scanner.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kColumnHeader = 27;
constexpr double kSectionHeader = 26;
constexpr double kWatcherFooter = 25;
constexpr double kTightWatcherRow = 17;
constexpr double kChangeLine = 21;
constexpr std::int64_t kLastRow = 1 << 30;  // keeps sums of row numbers within 32 bits

struct SectionLook {
  const char* name;
  const char* gloss;
};

constexpr std::array<SectionLook, kWatcherSections> kSectionLooks{{
    {"synced", "gets events as writes are applied"},
    {"unsynced", "syncWatchersLoop replays history"},
    {"victims", "channel was full; syncVictimsLoop retries"},
    {"canceled", "in no group; gets no more events"},
}};

std::string size_text(std::uint64_t bytes) {
  return bytes < 10'000 ? text("{} B", bytes) : text("{} kB", bytes / 1'000);
}

// A line with everything looked up that drawing it needs.
struct ShownWatcher {
  WatcherLine line;
  std::size_t section = 0;
  WatcherOwner owner;
  std::string name = {};
  std::string range = {};
};

// The watch, if only its application is paused, so that its client library keeps reading.
const client::Watch* buffering_watch(const ShownWatcher& one) {
  const client::Watch* watch = one.owner.watch;
  return watch != nullptr && watch->app_paused && !watch->paused ? watch : nullptr;
}

std::string describe_client_buffer(const client::Watch& watch) {
  return text("client buffer: {} in {} (unbounded)", counted(watch.buffered_events, "event"),
              size_text(watch.buffered_bytes));
}

// The x positions of the columns; 0 for one that is left out.
struct WatcherColumns {
  double name = 0;
  double range = 0;
  double range_end = 0;
  double revision = 0;
  double channel = 0;
  double waiting = 0;
  double client_buffer = 0;
  double status = 0;
};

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
        scrolled + 1 + static_cast<std::size_t>(canvas_.height() / px(kTightWatcherRow)));
    if (shows_cards()) return draw_cards();
    lay_out_rows();
    rows_ = share_rows();
    choose_lines();
    lay_out_columns();
    label_lines();
    double y = has_column_header_ ? draw_column_header() : px(3);
    if (is_compact_) y = draw_section_strip(y);
    for (std::size_t section = 0; section < kWatcherSections; ++section) {
      if (!is_compact_ && has_header(section)) y = draw_section_header(section, y);
      y = draw_section(section, y);
    }
    draw_move_arrow();
    canvas_.picture().end_part();
    return finish(y, px(12));
  }

 private:
  Picture finish(double empty_top, double footer_left) {
    if (shown_.empty()) draw_empty(Rect(0, empty_top, canvas_.width(), bottom_ - empty_top));
    if (has_footer_) draw_footer(footer_left);
    if (shown_.empty() && members_with_watchers(scene_.now).empty()) {
      canvas_.picture().mark_empty();
      return canvas_.finish(canvas_.is_at_rest() ? "" : "none on any member");
    }
    return canvas_.finish(subtitle());
  }

  double px(double pixels) const { return canvas_.px(pixels); }
  bool has_header(std::size_t section) const { return section < 3 || list_.totals[section] > 0; }
  bool is_open(std::size_t section) const {
    return scene_.view.opened.contains(kSectionLooks[section].name);
  }

  Rect cards_area() const {
    return {px(10), px(2), canvas_.width() - px(14), canvas_.height() - px(kWatcherFooter + 3)};
  }

  bool has_open_group() const { return is_open(0) || is_open(1) || is_open(2) || is_open(3); }
  std::size_t card_capacity() const {
    return watcher_card_capacity(canvas_, cards_area(), scene_.view.zoom < 0);
  }

  // The form must not depend on the run, or a step could change it.
  bool shows_cards() const {
    return card_capacity() > 0 && scene_.view.zoom <= 0 && !has_open_group();
  }

  std::vector<std::string> card_notes(const ShownWatcher& one) const {
    const watch::Watcher& watcher = *one.line.watcher;
    if (one.section == 2) return {text("blocked, minRev {}", watcher.min_revision), "blocked"};
    if (const auto* delivery = change_of<narration::WatchDelivered>(one.line.watcher_key)) {
      const auto& delivered = *delivery->as<narration::WatchDelivered>();
      return {change_labels(*delivery).front(),
              text("{} revision {}", delivered.events == 0 ? "progress:" : "delivered",
                   delivered.revision),
              "delivered"};
    }
    std::vector<std::string> status = status_of(one);
    if (!status.front().empty()) return status;
    return {text("minRev {}", watcher.min_revision)};
  }

  WatcherCard card_of(const ShownWatcher& one) const {
    const Item item = item_of(one);
    WatcherCard card{.column = one.section,
                     .id = item.ref.text,
                     .name = one.name,
                     .range = one.range,
                     .notes = card_notes(one),
                     .item = item,
                     .is_now = is_now(one)};
    if (const watch::WatchStream* stream =
            memory_->watches.streams().find(one.line.watcher_key.stream)) {
      card.used_slots = stream->events.used();
      card.slots = stream->events.slots();
    }
    const SendQueueFill queue = send_queue_of(*memory_, one.line.watcher_key.stream);
    if (queue.responses > 0) {
      card.backlog.push_back(
          text("send queue {}{}", queue.responses, queue.bytes >= queue.quota ? ", full" : ""));
    }
    if (one.owner.watch != nullptr && one.owner.watch->buffered_events > 0)
      card.backlog.push_back("client buffer " + with_commas(one.owner.watch->buffered_events));
    return card;
  }

  WatcherCard ghost_of(const ShownWatcher& one, std::size_t section,
                       const narration::StateChange& change) const {
    static constexpr std::array kReasons{"caught up", "missed writes", "channel full", "compacted"};
    const std::string duration = stay_text(change);
    return {
        .column = section,
        .id = watch::to_text(one.line.watcher_key),
        .name = one.name,
        .range = one.range,
        .notes = {"was here" + duration, "was here"},
        .item = {.name = text("{} was in {}{}", one.name, kSectionLooks[section].name, duration)},
        .is_ghost = true,
        .move_reason = &change == main_change(changes_) ? kReasons.at(one.section) : ""};
  }

  Picture draw_cards() {
    bottom_ = canvas_.height() - px(kWatcherFooter);
    find_ghosts();
    std::vector<WatcherCardColumn> columns;
    for (std::size_t section = 0; section < kWatcherSections && has_header(section); ++section) {
      rows_[section] =
          std::min(list_.sections[section].size(), card_capacity() - ghosts_.count(section));
      columns.push_back({kSectionLooks[section].name, section_item(section, {}),
                         list_.matching[section] - rows_[section]});
    }
    choose_lines();
    const double line = watcher_card_line(canvas_, cards_area(), columns.size());
    columns_.range = std::min(name_watchers() + px(7), line * 0.6);
    columns_.range_end = line;
    label_lines();
    // A ghost stands where its watcher stood, so that the other cards stay in place.
    std::ranges::sort(shown_, {}, [](const ShownWatcher& one) { return one.line.watcher_key; });
    std::vector<WatcherCard> cards;
    for (const ShownWatcher& one : shown_) {
      cards.push_back(card_of(one));
      for (const auto& [section, change] : ghosts_) {
        if (changed_watcher(*change) == one.line.watcher_key && section != one.section)
          cards.push_back(ghost_of(one, section, *change));
      }
    }
    Rect area = cards_area();
    if (cards.empty()) area.set_height(px(kSectionHeader));
    draw_watcher_cards(canvas_, area, columns, cards, card_capacity());
    const bool is_paused = paused_reader() != nullptr;
    if (is_paused && prefix_.empty() && scene_.view.filter.empty())
      return finish(area.bottom(), px(12));
    const Rect filter(px(10), bottom_ + px(2), px(is_paused ? 110 : 170), px(20));
    draw_filter(filter);
    return finish(area.bottom(), filter.right() + px(8));
  }

  void draw_filter(const Rect& at) {
    canvas_.field({at, "filter", scene_.view.filter, "Filter by range or name"},
                  prefix_.empty() ? "" : key_text(prefix_));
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

  // The watcher's latest change of this kind, or null.
  template <class Kind>
  const narration::StateChange* change_of(watch::WatcherKey watcher_key) const {
    const auto found = std::find_if(changes_.rbegin(), changes_.rend(), [&](const auto* one) {
      return one->template as<Kind>() != nullptr && changed_watcher(*one) == watcher_key;
    });
    return found == changes_.rend() ? nullptr : *found;
  }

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

  // Ghosts, and the tag of a delivery if rows have no second line for it, get a line if a few watchers still fit.
  // Returns the height that they take.
  double lay_out_changes(double free, std::size_t count) {
    const double needed =
        px(kTightWatcherRow) * static_cast<double>(std::min<std::size_t>(count, 3));
    const double high = px(kChangeLine) * static_cast<double>(ghosts_.size());
    if (free - high < needed) ghosts_.clear();
    if (!ghosts_.empty()) return high;
    const narration::StateChange* main = main_change(changes_);
    const bool has_second_line = free >= px(40) * static_cast<double>(count);
    if (main == nullptr || main->as<narration::WatchDelivered>() == nullptr || has_second_line ||
        free - px(kChangeLine) < needed)
      return 0;
    delivery_ = main;
    return px(kChangeLine);
  }

  double row_pitch() const {
    if (has_second_line_) return 40;
    if (scene_.view.zoom < 0) return kTightWatcherRow;
    return 23;
  }

  void lay_out_rows() {
    const double headers = px(kSectionHeader) * (has_header(3) ? 4 : 3);
    const std::size_t count =
        std::accumulate(list_.totals.begin(), list_.totals.end(), std::size_t{0});
    const double high = canvas_.height();
    has_column_header_ = high >= px(150);
    has_footer_ = high >= px(110);
    bottom_ = high - px(has_footer_ ? kWatcherFooter : 2);
    double free = bottom_ - px(has_column_header_ ? kColumnHeader : 3);
    is_compact_ = free - headers < 3 * px(23);
    find_ghosts();
    const double for_changes =
        lay_out_changes(free - (is_compact_ ? px(kSectionHeader) : headers), count);
    free -= for_changes;
    // With few watchers, or when zoomed in, a second line says what each one's client has seen.
    const bool has_space = free - headers >= px(40) * static_cast<double>(count);
    has_second_line_ =
        free >= px(100) && (scene_.view.zoom > 0 || (scene_.view.zoom == 0 && has_space));
    pitch_ = px(row_pitch());
    has_buffer_line_ = has_second_line_ && canvas_.width() < px(520) &&
                       free - headers >= px(55) * static_cast<double>(count);
    if (has_buffer_line_) pitch_ = px(55);
    free -= is_compact_ ? px(kSectionHeader) : headers;
    // Rather than push a watcher out of the view, a change makes the rows move closer together.
    if (for_changes > 0 && !has_second_line_ && count > 0)
      pitch_ = std::clamp(free / static_cast<double>(count), px(kTightWatcherRow), pitch_);
    capacity_ = static_cast<std::size_t>(std::max(1.0, free / pitch_ + 1e-6));
  }

  // How much a section's next line deserves a row; 0 is the most urgent.
  int urgency_of(const WatcherLine& next, std::size_t section, bool is_first) const {
    if (is_first && next.touched()) return 0;
    if (is_open(section)) return 1;
    return next.relevance != WatcherRelevance::None || (is_first && section != 3) ? 2 : 3;
  }

  // Hands out the rows one at a time: first to the most interesting line, then to each group in turn.
  std::array<std::size_t, kWatcherSections> share_rows() const {
    std::array<std::size_t, kWatcherSections> rows{};
    for (std::size_t given = 0; given < capacity_; ++given) {
      std::optional<std::tuple<int, std::size_t, WatcherRelevance, std::size_t>> best;
      for (std::size_t section = 0; section < kWatcherSections; ++section) {
        if (rows[section] == list_.sections[section].size()) continue;
        const WatcherLine& next = list_.sections[section][rows[section]];
        const int urgency = urgency_of(next, section, rows[section] == 0);
        const std::tuple bid(urgency, urgency == 0 ? 0 : rows[section], next.relevance, section);
        if (!best || bid < *best) best = bid;
      }
      if (best) ++rows[std::get<3>(*best)];
    }
    return rows;
  }

  void choose_lines() {
    std::size_t max_first = 0;
    std::size_t page = 1;
    const auto scrolled = static_cast<std::size_t>(scene_.view.row.value_or(0));
    for (std::size_t section = 0; section < kWatcherSections; ++section) {
      const std::vector<WatcherLine>& lines = list_.sections[section];
      const bool scrolls = rows_[section] > 0 && (!has_open_group() || is_open(section));
      const std::size_t hidden = scrolls ? list_.matching[section] - rows_[section] : 0;
      if (hidden > max_first) std::tie(max_first, page) = std::pair(hidden, rows_[section]);
      first_[section] = std::min(scrolled, hidden);
      for (std::size_t i = 0; i < rows_[section]; ++i) {
        const WatcherLine& line = lines[first_[section] + i];
        const bool is_gone = line.relevance == WatcherRelevance::Removed;
        shown_.push_back({line, section,
                          is_gone
                              ? WatcherOwners(scene_.before, scene_.member).find(line.watcher_key)
                              : owners_.find(line.watcher_key)});
      }
    }
    // Relevance decides which watchers are shown, but not their order, which must not change from step to step.
    std::ranges::sort(shown_, {}, [](const ShownWatcher& one) {
      return std::pair(one.section, one.line.watcher_key);
    });
    canvas_.scroll_rows({static_cast<std::int64_t>(std::min(scrolled, max_first)), 0,
                         static_cast<std::int64_t>(max_first), static_cast<std::int64_t>(page)});
  }

  double status_width(double wide) const {
    if (wide >= px(760)) return 170;
    if (wide >= px(440)) return 122;
    return 70;
  }

  // Returns the width of the longest name.
  double name_watchers() {
    double names = 0;
    for (ShownWatcher& one : shown_) {
      // Several watchers of one program, or an old and a new one of a resumed watch, have the same name.
      const auto is_namesake = [&](const ShownWatcher& other) {
        return &other != &one && other.owner.name == one.owner.name;
      };
      one.name = one.owner.name + (std::ranges::any_of(shown_, is_namesake)
                                       ? " " + watch::to_text(one.line.watcher_key)
                                       : "");
      names = std::max(names, canvas_.text_width(one.name, Face::DenseStrong));
    }
    return names;
  }

  void lay_out_columns() {
    const double wide = canvas_.width();
    const double names = std::max(px(wide >= px(400) ? 52 : 30), name_watchers() + px(10));
    columns_.name = px(18);
    columns_.range = columns_.name + std::min(names, wide * 0.25);
    double right = wide - px(10);
    const auto take = [&](double needed_panel, double column) {
      return wide >= px(needed_panel) ? right -= px(column) : 0;
    };
    columns_.status = take(0, status_width(wide));
    const bool has_buffer = std::ranges::any_of(shown_, [](const ShownWatcher& one) {
      return one.owner.watch != nullptr && one.owner.watch->app_paused;
    });
    columns_.client_buffer = take(has_buffer ? 620 : 860, 80);
    columns_.waiting = take(520, 70);
    columns_.channel = take(300, wide >= px(560) ? 90 : 56);
    columns_.revision = take(330, 52);
    columns_.range_end = right - px(6);
  }

  void label_lines() {
    std::vector<Interval> ranges;
    std::vector<std::string> names;
    for (const ShownWatcher& one : shown_) {
      ranges.push_back(interval_of(one.line.watcher->key, one.line.watcher->range_end));
      names.push_back(one.name);
    }
    prefix_ = shared_prefix(ranges);
    std::vector<std::string> texts;
    texts.reserve(ranges.size());
    for (const Interval& range : ranges) texts.push_back(range_label(range, prefix_));
    const TextMeasurer& measurer = *scene_.metrics.measurer;
    texts = distinct_labels(texts,
                            {measurer, Face::MonoDense, columns_.range_end - columns_.range - 1});
    names = distinct_labels(names,
                            {measurer, Face::DenseStrong, columns_.range - columns_.name - px(6)});
    for (std::size_t i = 0; i < shown_.size(); ++i) {
      shown_[i].range = texts[i];
      shown_[i].name = names[i];
    }
  }

  double draw_column_header() {
    const auto title = [&](double x, double end, const std::string& name,
                           const std::string& meaning) {
      if (x == 0) return;
      const Rect at(x, px(4), end - x, px(20));
      canvas_.write(at, canvas_.fitting({name, ""}, at.width(), Face::Small), Color::Muted,
                    Face::Small);
      canvas_.picture().item({.area = at, .name = name + ": " + meaning});
    };
    title(columns_.name, columns_.range - px(4), "watcher",
          "the name of the client's watch, or its stream and watch id");
    draw_filter(Rect(columns_.range - px(3), px(4), columns_.range_end - columns_.range, px(20)));
    title(columns_.revision, columns_.revision + px(50), "minRev",
          "the first revision that has not been sent to the watcher");
    title(columns_.channel, columns_.channel + px(54), "channel",
          "batches in the event channel of the watcher's stream");
    title(columns_.waiting, columns_.waiting + px(68), "send queue",
          "responses that wait for the client to open its HTTP/2 flow-control window");
    title(columns_.client_buffer, columns_.client_buffer + px(78), "client buffer",
          "events that etcd's Go client has read and the application has not; it has no bound");
    title(columns_.status, canvas_.width() - px(10), "status",
          "what the last step or command did to the watcher, or what is blocking it");
    return px(kColumnHeader);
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
    const Rect band(px(5), y + px(1), canvas_.width() - px(10), px(kSectionHeader - 3));
    canvas_.picture().begin({.name = look.name, .quiet = true});
    canvas_.picture().round(band, Color::Faint);

    const Item item = section_item(section, band);
    canvas_.picture().item(item);
    Rect line = band.adjusted(px(13), 0, -px(9), 0);
    const std::string title = text("{}  {}", look.name, with_commas(list_.totals[section]));
    line = from_x(line, canvas_.write(line, title, Color::Text, Face::LabelStrong) + px(12));
    const std::size_t hidden = list_.matching[section] - rows_[section];
    if (is_open(section) || hidden > 0) {
      const std::string label =
          is_open(section) ? "All groups" : text("{} more", with_commas(hidden));
      canvas_.link(line, label,
                   {.name = text("{}: {}", look.name, label), .view_action = item.view_action});
    }
    const std::string place =
        text("{} to {}", first_[section] + 1, first_[section] + rows_[section]);
    const bool is_paged = (is_open(section) || first_[section] > 0) && hidden > 0;
    if (is_paged || !canvas_.is_at_rest()) {
      canvas_.write(line, canvas_.fitting({is_paged ? place : look.gloss, ""}, line.width()),
                    Color::Muted);
    }
    return y + px(kSectionHeader);
  }

  // In a low panel the groups' names share one line, and a row outside the synced group says where it is.
  double draw_section_strip(double y) {
    const double count = has_header(3) ? 4 : 3;
    const double each = (canvas_.width() - px(7)) / count;
    for (std::size_t section = 0; section < kWatcherSections && has_header(section); ++section) {
      const SectionLook& look = kSectionLooks[section];
      const Rect band(px(5) + each * static_cast<double>(section), y + px(1), each - px(3),
                      px(kSectionHeader - 4));
      canvas_.picture().round(band, is_open(section) ? kTouchedTint : Color::Faint);

      const std::size_t total = list_.totals[section];
      const std::string label =
          canvas_.fitting({text("{} {}", look.name, total), text("{:.3}. {}", look.name, total)},
                          band.width() - px(7), Face::SmallStrong);
      canvas_.write(band.adjusted(px(6), 0, 0, 0), label, Color::Text, Face::SmallStrong);
      canvas_.picture().item(section_item(section, band));
    }
    return y + px(kSectionHeader);
  }

  // What the step did to a watcher, or else what holds it up: a full form and a short one.
  std::vector<std::string> status_of(const ShownWatcher& one) const {
    const watch::Watcher& watcher = *one.line.watcher;
    if (one.line.relevance == WatcherRelevance::Removed) return {"canceled"};
    if (watcher.place == watch::Place::Compacted) return {"minRev is compacted", "compacted"};
    if (const auto* change = change_of<narration::WatcherMoved>(one.line.watcher_key)) {
      const std::string_view from =
          narration::group_name(change->as<narration::WatcherMoved>()->from);
      return {text("was in {}", from), text("was {}", from), "moved"};
    }
    const char* group = kSectionLooks[one.section].name;
    const client::Watch* buffering = buffering_watch(one);
    if (buffering != nullptr && one.section == 0 && one.line.relevance != WatcherRelevance::Moved) {
      const std::uint64_t count = buffering->buffered_events;
      return {text("app paused; {} buffered", count), text("{} buffered", count), "paused"};
    }
    switch (one.line.relevance) {
      case WatcherRelevance::Moved: {
        const char* from =
            kSectionLooks[static_cast<std::size_t>(section_of(one.line.old->place))].name;
        // One action can span several moves, so the earlier group need not be the one just left.
        return {text("was in {}", from), text("was {}", from), text("\u2192 {}", group), "moved"};
      }
      case WatcherRelevance::Created:
        // One command can both create a watcher and deliver its first events.
        if (one.owner.watch == nullptr || one.owner.watch->events == 0) return {"created"};
        return {"client received event", "event received", "received"};
      case WatcherRelevance::Paused: return {"reader paused", "paused"};
      case WatcherRelevance::Resumed: return {"reader resumed", "resumed"};
      case WatcherRelevance::Advanced: return advance_of(one);
      case WatcherRelevance::Matched: return {"matches the write", "matches"};
      case WatcherRelevance::Queued: return {"event queued", "queued"};
      case WatcherRelevance::Sent: return {"event sent", "sent"};
      case WatcherRelevance::Received:
        return {"client received event", "event received", "received"};
      case WatcherRelevance::Removed:
      case WatcherRelevance::Marked:
      case WatcherRelevance::Selected:
      case WatcherRelevance::StillPaused:
      case WatcherRelevance::None: break;
    }
    if (one.owner.paused) return {"reader paused", "paused"};
    const std::int64_t behind = memory_->store.current_revision() + 1 - watcher.min_revision;
    if (one.section == 0 || behind <= 0) return {""};
    return {counted(static_cast<std::uint64_t>(behind), "revision") + " behind",
            text("{} behind", behind)};
  }

  std::vector<std::string> advance_of(const ShownWatcher& one) const {
    if (one.section != 0) return {"catching up"};
    const watch::WatchStream* stream = memory_->watches.streams().find(one.line.watcher_key.stream);
    if (stream != nullptr && !stream->events.empty()) return {"event queued", "queued"};
    const client::Watch* watch = one.owner.watch;
    if (watch == nullptr || watch->next_revision < one.line.watcher->min_revision)
      return {"event sent", "sent"};
    return {"client received event", "event received", "received"};
  }

  void draw_channel(const watch::EventChannel& channel, const Rect& line) {
    double x = columns_.channel;
    if (canvas_.width() >= px(560)) {
      const Rect gauge(x, line.centre().y() - px(3), px(34), px(6));
      canvas_.picture().round(gauge, Color::Line);
      const double share = static_cast<double>(channel.used()) /
                           static_cast<double>(std::max<std::uint64_t>(1, channel.slots()));
      const Rect used(gauge.top_left(),
                      Size(std::max(px(3), gauge.width() * share), gauge.height()));
      if (!channel.empty())
        canvas_.picture().round(used, channel.full() ? Color::Bad : Color::Frame);
      x += px(38);
    }
    canvas_.write(Rect(x, line.top(), px(52), line.height()),
                  text("{}/{}", channel.used(), channel.slots()),
                  channel.full() ? Color::Bad : Color::Muted, Face::Small);
  }

  std::string client_view_of(const ShownWatcher& one) const {
    if (one.owner.client == 0) return {};
    const std::string client = text("client c{}", one.owner.client);
    if (one.owner.watch == nullptr || one.line.relevance == WatcherRelevance::Removed)
      return client;
    return client + ": " + received_events_text(scene_.now, one.owner.client, *one.owner.watch);
  }

  static std::string describe_send_queue(const SendQueueFill& queue) {
    return text("send queue: {} in {} (full at {} or more)", counted(queue.responses, "response"),
                size_text(queue.bytes), size_text(queue.quota));
  }

  void write_status(const std::vector<std::string>& status, const Rect& at, bool is_touched) {
    const Face face = is_touched ? Face::DenseStrong : Face::Dense;
    canvas_.write(at, canvas_.fitting(status, at.width(), face),
                  is_touched ? Color::Text : Color::Muted, face);
  }

  void write_send_queue(const SendQueueFill& queue, const Rect& at) {
    if (queue.responses == 0) {
      canvas_.write(at, "0", Color::Muted, Face::Small);
      return;
    }
    canvas_.write(at, text("{}{}", queue.responses, queue.bytes >= queue.quota ? ", full" : ""),
                  Color::Warn, Face::SmallStrong);
  }

  // The buffers between the store and the application, in the order in which an event passes them.
  void draw_buffers(const ShownWatcher& one, const Rect& line) {
    const auto cell = [&](double x, double wide) {
      return Rect(x, line.top(), px(wide), line.height());
    };
    const watch::WatchStream* stream = memory_->watches.streams().find(one.line.watcher_key.stream);
    if (stream != nullptr && columns_.channel != 0) draw_channel(stream->events, line);
    if (columns_.waiting != 0) {
      write_send_queue(send_queue_of(*memory_, one.line.watcher_key.stream),
                       cell(columns_.waiting, 68));
    }
    const client::Watch* watch = one.owner.watch;
    if (watch == nullptr || columns_.client_buffer == 0) return;
    const bool is_empty = watch->buffered_events == 0;
    canvas_.write(cell(columns_.client_buffer, 78), with_commas(watch->buffered_events),
                  is_empty ? Color::Muted : Color::Warn,
                  is_empty ? Face::Small : Face::SmallStrong);
  }

  Highlight highlight_of(const ShownWatcher& one) const {
    return {.touched = one.line.touched(),
            .related = links_.has_watcher(one.line.watcher_key, *one.line.watcher)};
  }

  // A long command touches many watchers. If the headline is about one, that one stands alone.
  bool is_now(const ShownWatcher& one) const {
    const Highlight highlight = highlight_of(one);
    if (highlight.related || one.line.is_named) return true;
    return highlight.touched && !scene_.evidence.names(narration::NamedItem::Kind::Watcher);
  }

  Item item_of(const ShownWatcher& one) const {
    const watch::Watcher& watcher = *one.line.watcher;
    const std::string id = watch::to_text(one.line.watcher_key);
    std::vector<std::string> parts{
        text("n{} {} ({}), watches {}, min revision {}, {}", scene_.member, id, one.owner.name,
             watch::range_text(watcher), watcher.min_revision,
             one.section == 3 ? "canceled" : watch::to_text(watcher.place))};
    if (const watch::WatchStream* stream =
            memory_->watches.streams().find(one.line.watcher_key.stream))
      parts.push_back(text("channel {}/{}", stream->events.used(), stream->events.slots()));
    const SendQueueFill queue = send_queue_of(*memory_, one.line.watcher_key.stream);
    if (queue.responses > 0) parts.push_back(describe_send_queue(queue));
    if (one.owner.watch != nullptr && one.owner.watch->app_paused)
      parts.push_back(describe_client_buffer(*one.owner.watch));
    parts.insert(parts.end(), {status_of(one).front(), client_view_of(one)});
    std::erase(parts, "");
    return {.name = joined(parts, "; ") + highlight_of(one).suffix(),
            .ref = {.kind = Ref::Kind::Watcher, .member = scene_.member, .text = id}};
  }

  void draw_lower_lines(const ShownWatcher& one, const std::string& client, const Rect& first) {
    const double left = columns_.waiting == 0 ? columns_.name : columns_.range;
    const Rect line(left, first.bottom(), first.right() - left, px(15));
    const auto* delivery = change_of<narration::WatchDelivered>(one.line.watcher_key);
    if (delivery != nullptr && delivery != delivery_) {
      draw_delivery(*delivery, line);
      canvas_.picture().begin(
          {.name = "buffers " + watch::to_text(one.line.watcher_key), .quiet = true});
    } else {
      canvas_.write(line, client, Color::Muted, Face::Small);
    }
    if (!has_buffer_line_) return;
    const SendQueueFill queue = send_queue_of(*memory_, one.line.watcher_key.stream);
    const bool is_full = queue.responses > 0 && queue.bytes >= queue.quota;
    std::string buffers = text("send queue {}{}", queue.responses, is_full ? ", full" : "");
    if (one.owner.watch != nullptr)
      buffers += text("; client buffer {}", one.owner.watch->buffered_events);
    if (columns_.revision == 0) buffers += text("; minRev {}", one.line.watcher->min_revision);
    canvas_.write(line.translated(0, line.height()), buffers, is_full ? Color::Warn : Color::Muted,
                  Face::Small);
  }

  // The tag enters from the watcher's channel.
  void draw_delivery(const narration::StateChange& change, const Rect& line) {
    canvas_.picture().begin(
        {.name = text("delivery {}", change.position),
         .elsewhere = Point(std::max(columns_.channel, columns_.range_end), line.top()),
         .quiet = true});
    draw_tag_near(canvas_, line, 0, change_labels(change), Color::Accent);
  }

  std::string stay_text(const narration::StateChange& move) const {
    const auto stay = time_in_old_group(scene_, move);
    return stay ? " for " + narration::time_text(*stay) : "";
  }

  void draw_ghost(const narration::StateChange& change, double y) {
    const auto& moved = *change.as<narration::WatcherMoved>();
    const Rect band(px(5), y + 1, canvas_.width() - px(10), px(kChangeLine) - 2);
    const std::string duration = stay_text(change);
    const std::string_view group = narration::group_name(moved.from);
    canvas_.picture().begin({.name = text("ghost in {}", group), .quiet = true});
    canvas_.outline(band, Color::None, Color::Muted, 1, true);
    const std::string place = is_compact_ ? text("in {}", group) : "here";
    canvas_.write(from_x(band, columns_.name), text("{} was {}{}", moved.name, place, duration),
                  Color::Muted);
    canvas_.picture().item(
        {.area = band, .name = text("{} was in {}{}", moved.name, group, duration)});
    if (&change == main_change(changes_)) moved_from_ = band;
  }

  void draw_move_arrow() {
    if (moved_from_.is_null() || moved_to_.is_null()) return;
    const double x = std::max(columns_.status - px(26), canvas_.width() / 2);
    const Point from(x, moved_from_.centre().y());
    const Point to(x, moved_to_.top() > from.y() ? moved_to_.top() : moved_to_.bottom());
    canvas_.picture().begin({.name = "move arrow", .quiet = true});
    draw_curved_arrow(canvas_, from, {x + px(30), (from.y() + to.y()) / 2}, to);
  }

  double draw_section(std::size_t section, double y) {
    for (const ShownWatcher& one : shown_) {
      if (one.section != section) continue;
      draw_line(one, y);
      y += pitch_;
      if (delivery_ == nullptr || changed_watcher(*delivery_) != one.line.watcher_key) continue;
      draw_delivery(*delivery_, from_x(canvas_.line_at(y, px(kChangeLine)), columns_.name));
      y += px(kChangeLine);
    }
    const auto ghost = ghosts_.find(section);
    if (ghost == ghosts_.end()) return y;
    draw_ghost(*ghost->second, y);
    return y + px(kChangeLine);
  }

  void draw_line(const ShownWatcher& one, double y) {
    const watch::Watcher& watcher = *one.line.watcher;
    const std::string id = watch::to_text(one.line.watcher_key);
    const Rect band(px(5), y, canvas_.width() - px(10), pitch_ - 1);
    const Rect line(band.left(), y + (has_second_line_ ? px(2) : 0), band.width() - px(5),
                    has_second_line_ ? px(19) : band.height());
    const auto cell = [&](double x, double end) {
      return Rect(x, line.top(), end - x, line.height());
    };
    canvas_.picture().begin({.name = "watcher " + id});
    const narration::StateChange* move = change_of<narration::WatcherMoved>(one.line.watcher_key);
    if (move != nullptr && move == main_change(changes_)) moved_to_ = band;
    canvas_.picture().round(band, is_now(one) ? kTouchedTint : Color::None,
                            move != nullptr ? Color::Accent : Color::None, 1.6);
    canvas_.write(cell(columns_.name, columns_.range - px(2)), one.name,
                  one.section == 3 ? Color::Muted : Color::Text, Face::DenseStrong);
    canvas_.write(cell(columns_.range, columns_.range_end), one.range,
                  one.section == 3 ? Color::Muted : Color::Text, Face::MonoDense);
    if (columns_.revision != 0) {
      canvas_.write(cell(columns_.revision, columns_.revision + px(50)),
                    std::to_string(watcher.min_revision));
    }
    draw_buffers(one, line);
    const bool needs_group = is_compact_ && one.section != 0;
    write_status(
        needs_group ? std::vector<std::string>{kSectionLooks[one.section].name} : status_of(one),
        cell(columns_.status, line.right()), is_now(one));
    if (has_second_line_) draw_lower_lines(one, client_view_of(one), line);
    Item item = item_of(one);
    item.area = band;
    canvas_.picture().item(std::move(item));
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

  void draw_footer(double left) {
    Rect line = from_x(canvas_.line_at(bottom_ + px(1), px(kWatcherFooter - 3)), left);
    const ShownWatcher* paused = paused_reader();
    // In a narrow panel, a paused reader needs the room of the buttons. The wheel and the keys still work.
    if (!shown_.empty() && (paused == nullptr || line.width() >= px(520))) canvas_.controls(line);
    canvas_.member_link(line, paused == nullptr ? line.width() : 0);
    if (paused == nullptr) {
      const bool hides_prefix =
          !prefix_.empty() && (!has_column_header_ || !scene_.view.filter.empty());
      if (hides_prefix) canvas_.write(line, "Ranges are under " + key_text(prefix_), Color::Muted);
      return;
    }
    const std::string& name = paused->owner.name;
    canvas_.link(
        line, "Resume reading",
        {.name = "Resume reading " + name, .command = "resume " + script::word_text(name)});
    if (const client::Watch* watch = buffering_watch(*paused)) {
      const std::string buffer = describe_client_buffer(*watch);
      const std::vector<std::string> texts{
          text("{}: the application is not reading; {}", name, buffer),
          text("{}: {}", name, buffer),
          text("{}: {} buffered", name, size_text(watch->buffered_bytes)), name};
      canvas_.write(line, canvas_.fitting(texts, line.width()), Color::Muted);
      canvas_.picture().item({.area = line, .name = texts.front()});
      return;
    }
    const SendQueueFill queue = send_queue_of(*memory_, paused->line.watcher_key.stream);
    const std::string stopped = text("{}: client c{} is not reading", name, paused->owner.client);
    const std::string bytes =
        queue.responses == 0 ? "" : text("; {} in the send queue", queue.responses);
    std::vector<std::string> texts{stopped + bytes, text("{} is paused{}", name, bytes), name};
    const auto step =
        scene_.steps == nullptr ? std::nullopt : scene_.steps->paused_at(name, scene_.now.steps());
    if (step) {
      const std::string since = "stopped reading at step " + with_commas(*step);
      const std::string whole = text("{}: client c{} {}", name, paused->owner.client, since);
      // Where the column of the send queue is left out, this line is the only place for it.
      const std::string brief = text("{} paused at step {}{}", name, with_commas(*step), bytes);
      texts.insert(texts.begin(), {whole + bytes, columns_.waiting == 0 ? brief : whole,
                                   text("{} {}", name, since)});
      if (queue.responses > 0)
        texts.insert(texts.begin(), whole + "; " + describe_send_queue(queue));
    }
    canvas_.write(
        line,
        canvas_.fitting(canvas_.is_at_rest() ? std::vector{stopped, name} : texts, line.width()),
        Color::Muted);
    canvas_.picture().item({.area = line, .name = texts.front()});
  }

  std::string subtitle() const {
    if (canvas_.is_at_rest()) return {};
    const std::size_t count = list_.totals[0] + list_.totals[1] + list_.totals[2];
    return counted(count, "watcher");
  }

  const Scene& scene_;
  const server::VolatileState* memory_;
  Canvas canvas_;
  SelectionLinks links_;
  WatcherOwners owners_;
  ShownChanges changes_;
  std::map<std::size_t, const narration::StateChange*> ghosts_;  // by section
  const narration::StateChange* delivery_ = nullptr;  // the one that has a line of its own
  Rect moved_from_;
  Rect moved_to_;
  WatcherList list_;
  std::vector<ShownWatcher> shown_;
  std::array<std::size_t, kWatcherSections> rows_{};
  std::array<std::size_t, kWatcherSections> first_{};
  WatcherColumns columns_;
  Bytes prefix_;
  std::size_t capacity_ = 0;
  double pitch_ = 0;
  double bottom_ = 0;
  bool has_column_header_ = true;
  bool has_footer_ = true;
  bool has_second_line_ = false;
  bool has_buffer_line_ =
      false;  // a third line, for the columns that a narrow panel has no room for
  bool is_compact_ = false;
};

}  // namespace

Picture draw_watchers(const Scene& scene) {
  return WatcherPainter(scene).draw();
}

}  // namespace orrery::scene
