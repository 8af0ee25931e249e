#include "gui/scene/views/watch_groups.h"

#include <algorithm>
#include <array>
#include <span>

#include "gui/scene/base/primitives.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/describe.h"
#include "gui/scene/stage/client_card.h"
#include "script/console/show/world_terms.h"
#include "sim/look_up.h"
#include "sim/narration/naming.h"

namespace orrery::scene {
namespace {

constexpr double kSide = 24;  // at both sides of the room
constexpr double kLeastWidth = 320;
constexpr double kNarrowBelow = 600;
constexpr double kLeastInDetail = 540;
constexpr std::size_t kGroups = 3;
constexpr std::size_t kFewWatches = 200;  // of a client with more, none is looked for

struct GroupRow {
  const char* title;
  const char* meaning;
  const char* pool;  // as etcd calls it
  const char* exact_meaning;
};

constexpr std::array<GroupRow, kGroups> kGroupRows{
    {{"Up to date", "each change is sent to them at once", "synced", "told when a write ends"},
     {"Behind", "what they missed is looked up", "unsynced", "catching up from history"},
     {"Waits aside", "reads too slowly, holds up nobody", "victims", "their channel was full"}}};

std::size_t group_of(watch::Place place) {
  switch (place) {
    case watch::Place::Synced: return 0;
    case watch::Place::Unsynced:
    case watch::Place::Compacted: return 1;  // what it missed is gone: it will be told so
    case watch::Place::Victim:
    case watch::Place::Moving: break;
  }
  return 2;
}

struct Watching {
  std::uint32_t member = 0;
  const server::VolatileState* run = nullptr;
  watch::WatcherKey key;
  const watch::Watcher* watcher = nullptr;
  const watch::Watcher* old = nullptr;  // in the world before; null = it is new

  std::string client() const { return watching_client(*run, key); }
  const watch::WatchStream* stream() const { return run->watches.streams().find(key.stream); }
  // Into another group.
  bool has_moved() const {
    return old != nullptr && group_of(old->place) != group_of(watcher->place);
  }
};

// Null = its client can't be asked.
lang::FoundWatch watch_behind(const sim::World& world, const Watching& one) {
  const server::StreamLane* lane = one.run->streams.find(one.key.stream.value());
  if (lane == nullptr || lane->client.kind != server::Address::Kind::Client) return {};
  const client::Client* client = sim::find_client(world, lane->client.no);
  if (client == nullptr || client->watches().size() > kFewWatches) return {};
  for (const auto& [no, watch] : client->watches()) {
    const bool is_it = watch.stream == lane->client_stream && watch.watch_id == one.key.id;
    if (is_it) return {.client = lane->client.no, .watch = &watch};
  }
  return {};
}

// Of one that waits aside, its queue is what matters.
CardLine told_line(const sim::World& world, const Watching& one) {
  if (one.watcher->place == watch::Place::Compacted) {
    return {.words = "ends: its past is compacted away"};
  }
  if (group_of(one.watcher->place) == 2 && one.stream() != nullptr) {
    const auto& queue = one.stream()->events;
    return {.words = text("its queue {} full: {} of {}", queue.full() ? "is" : "was", queue.used(),
                          queue.slots())};
  }
  const auto [client, watch] = watch_behind(world, one);
  if (watch == nullptr) return {.words = text("goes on with {}", one.watcher->min_revision)};
  return {.words = heard_words(world, client, *watch),
          .shorter = shorter_heard_words(world, client, *watch)};
}

// What its client calls it, from where it asked, and how much it was told so far.
std::string asked_words(const sim::World& world, const Watching& one) {
  const client::Watch* watch = watch_behind(world, one).watch;
  if (watch == nullptr) return {};
  const std::int64_t from = watch->request.start_revision;
  return text("{}: asked from {}, told {}", watch->name,
              from == 0 ? "now on" : std::to_string(from), watch->events);
}

class GroupArtist {
 public:
  GroupArtist(const Scene& scene, bool is_detailed, Picture& picture)
      : scene_(scene),
        picture_(picture),
        brush_(picture, scene.metrics),
        measurer_(*scene.metrics.measurer),
        scale_(scene.metrics.percent / 100.0),
        is_detailed_(is_detailed),
        gap_(is_detailed ? 6 : 12) {
    const double below =
        is_detailed ? 3 * scene.metrics.small + 10 : measurer_.height(Face::Label) + 22 * scale_;
    high_ = measurer_.height(Face::BodyMedium) + below;
    pitch_ = high_ + (is_detailed ? gap_ : 8);
    head_ = measurer_.height(Face::BodyStrong) + (is_detailed ? scene.metrics.small + 12 : 24);
    for (std::uint32_t no = 1; no <= scene.now.member_count(); ++no) {
      if (is_detailed || no == scene.member) collect(no);
    }
  }

  // The groups stand side by side, on a narrow screen one below another.
  void draw() {
    const double width = std::max(scene_.room.width(), kLeastWidth * scale_);
    const bool is_narrow = width < kNarrowBelow * scale_;
    const double top = draw_watch_history(scene_, kSide, width - 2 * kSide, picture_);
    const double each = is_narrow ? width - 2 * kSide : (width - 2 * kSide - 32) / kGroups;
    const double least = head_ + 2 * pitch_;
    const double high = is_narrow ? least : std::max(scene_.room.height() - top - 16, least);
    const Point next = is_narrow ? Point(0, high + 16) : Point(each + 16, 0);
    picture_.size = Size(width, draw_groups(Rect(kSide, top, each, high), next) + 16);
  }

  // Side by side, as high as the largest group needs.
  void draw_in_detail() {
    const double width = std::max(scene_.room.width(), kLeastInDetail * scale_);
    const double each = (width - gap_) / kGroups - gap_;
    const auto rows = static_cast<double>(
        std::max({groups_[0].size(), groups_[1].size(), groups_[2].size(), std::size_t{1}}));
    const double high = std::max(scene_.room.height() - 2 * gap_, head_ + rows * pitch_ + 1);
    picture_.size = Size(width, draw_groups(Rect(gap_, gap_, each, high), {each + gap_, 0}) + gap_);
  }

 private:
  void collect(std::uint32_t no) {
    const server::VolatileState* run = scene_.running(no);
    const server::VolatileState* before = scene_.running_before(no);
    if (run == nullptr) return;
    for (const auto& [key, watcher] : run->watches.watchers()) {
      const watch::Watcher* old = before == nullptr ? nullptr : before->watches.find(key);
      groups_[group_of(watcher.place)].push_back({no, run, key, &watcher, old});
    }
  }

  // Gives where the last one ends below.
  double draw_groups(Rect at, Point next) {
    fitting_ = static_cast<std::size_t>((at.height() - head_) / pitch_);
    for (std::size_t group = 0; group < kGroups; ++group) {
      if (group > 0) at.translate(next);
      picture_.begin({.name = "group " + std::to_string(group)});
      picture_.round(at, Color::Page, Color::None, 1, 12);
      if (!is_detailed_) draw_title(group, at);
      draw_cards(group, Rect(at.left() + gap_, at.top() + head_, at.width() - 2 * gap_, high_));
      if (is_detailed_) draw_pool(group, at);
    }
    return at.bottom();
  }

  void draw_title(std::size_t group, const Rect& at) {
    const GroupRow& row = kGroupRows[group];
    const double y = at.top() + 12 + measurer_.height(Face::BodyStrong) / 2;
    const double end = brush_.write({at.left() + 16, y}, row.title, Face::BodyStrong);
    const bool fits = end + 10 + measurer_.width(row.meaning, Face::Label) <= at.right() - 8;
    if (fits) brush_.note({end + 10, y}, row.meaning, at.right() - 8);
    picture_.item(
        {.area = Rect(at.left(), at.top(), at.width(), y + 12 - at.top()),
         .name = text("{}: {}, {}", row.title,
                      narration::count_words(groups_[group].size(), "watcher"), row.meaning)});
  }

  // It stays in sight, over the cards that pass below it.
  void draw_pool(std::size_t group, const Rect& at) {
    const GroupRow& row = kGroupRows[group];
    const Rect head(at.left(), std::max(at.top(), scene_.visible.top()), at.width(), head_ - 2);
    const std::string title = text("{} {}", row.pool, groups_[group].size());
    picture_.begin({.name = row.pool});
    picture_.round(head, Color::Page, Color::None, 1, head.top() > at.top() ? 0 : 12);
    const Point first(head.left() + 2 * gap_,
                      head.top() + gap_ + measurer_.height(Face::BodyStrong) / 2);
    brush_.write(first, title, Face::BodyStrong);
    brush_.write(first + Point(0, scene_.metrics.line), row.exact_meaning, Face::Small,
                 Color::Muted, head.right());
    picture_.item({.area = head, .name = text("{}: {}", title, row.exact_meaning)});
  }

  // From the place of the first one down.
  void draw_cards(std::size_t group, Rect card) {
    const std::vector<Watching>& all = groups_[group];
    const std::size_t shown = all.size() > fitting_ ? fitting_ - 1 : all.size();
    for (std::size_t i = 0; i < shown; ++i) {
      if (!is_detailed_ || card.intersects(scene_.visible)) draw_watcher(all[i], card);
      card.translate(0, pitch_);
    }
    if (shown < all.size()) return draw_rest(all.size() - shown, card);
    std::size_t left = fitting_ - shown;
    if (group == 2 && !all.empty() && left > 0) {
      --left;
      draw_queue(all.front(), card);
      card.translate(0, pitch_);
    }
    draw_left_places(group, card, left);
    if (group > 0 || groups_[0].size() + groups_[1].size() + groups_[2].size() > 0) return;
    brush_.write({card.left() + 4, card.centre().y()}, no_watchers_words(scene_.now),
                 is_detailed_ ? Face::Small : Face::Label, Color::Muted, card.right());
  }

  void draw_watcher(const Watching& one, const Rect& at) {
    const Ref ref{
        .kind = Ref::Kind::Watcher, .member = one.member, .text = watch::to_text(one.key)};
    const bool marked = one.has_moved() || scene_.selected == ref;
    const Change change = is_detailed_ ? change_of(one.old, one.watcher) : Change::Same;
    picture_.begin({.name = "watcher " + ref.text});
    picture_.round(at, change == Change::Same ? Color::Card : tint(change),
                   marked ? Color::Accent : Color::Line, marked ? 2 : 1, 8);
    const std::string name = is_detailed_ ? write_figures(one, change, at) : write_told(one, at);
    picture_.item({.area = at, .name = name, .ref = ref});
  }

  // Into its card; both give its name.
  std::string write_told(const Watching& one, const Rect& at) {
    const double y = at.top() + 9 * scale_ + measurer_.height(Face::BodyMedium) / 2;
    picture_.icon(Icon::Client, {at.left() + 22 * scale_, y}, 16 * scale_, Color::Muted);
    const double x = at.left() + 38 * scale_;
    const std::string range = watched_range(one.watcher->key, one.watcher->range_end);
    const std::string wants = "watches " + range;
    const double end = brush_.write({x, y}, one.client(), Face::BodyStrong);
    const double right = at.right() - 6;
    brush_.write({end + 8, y},
                 fitting_words(wants, {range}, right - end - 9, Face::Body, measurer_), Face::Body,
                 Color::Text, right);
    const CardLine told = told_line(scene_.now, one);
    brush_.note({x, at.bottom() - 9 * scale_ - measurer_.height(Face::Label) / 2},
                fitting_words(told.words, told.shorter, right - x - 1, Face::Label, measurer_),
                right);
    return text("{} {}, {}", one.client(), wants, told.words);
  }

  std::string write_figures(const Watching& one, Change change, const Rect& at) {
    const watch::Watcher& watcher = *one.watcher;
    const std::string range = watch::range_text(watcher);
    const std::string way = text("{} \u2192 n{}", one.client(), one.member);
    Rect line(at.left() + gap_, at.top() + 4, at.width() - 2 * gap_,
              measurer_.height(Face::BodyMedium));
    picture_.words(line.adjusted(0, 0, -measurer_.width(way, Face::Small) - gap_, 0),
                   with_glyph(change, range), Color::Text, Face::Mono);
    picture_.words(line, way, Color::Muted, Face::Small, Align::Right);
    const auto below = [&](const std::string& words, Color color) {
      line = Rect(line.bottom_left(), Size(line.width(), scene_.metrics.small));
      picture_.words(line, words, color, Face::Small);
    };
    const bool moved = one.old != nullptr && one.old->place != watcher.place;
    below(moved ? text("from rev. {}, was {}", watcher.min_revision, watch::to_text(one.old->place))
                : text("wants from revision {}", watcher.min_revision),
          Color::Text);
    std::string stream = watch::to_text(one.key);
    if (one.stream() != nullptr) {
      stream += text(", channel {}/{}", one.stream()->events.used(), one.stream()->events.slots());
    }
    below(stream, Color::Muted);
    const std::string asked = asked_words(scene_.now, one);
    below(asked, Color::Text);
    return text("n{} {}, watches {}, min revision {}, {}{}{}", one.member, watch::to_text(one.key),
                range, watcher.min_revision, watch::to_text(watcher.place),
                asked.empty() ? "" : ", ", asked);
  }

  // What keeps it aside, and what becomes of it.
  void draw_queue(const Watching& one, const Rect& at) {
    const watch::WatchStream* stream = one.stream();
    if (stream == nullptr || stream->events.slots() == 0) return;
    constexpr std::size_t kBars = 32;
    const std::size_t full = kBars * stream->events.used() / stream->events.slots();
    const double pitch = at.width() / kBars;
    const double high = 14 * scale_;
    picture_.begin({.name = "queue " + watch::to_text(one.key)});
    for (std::size_t i = 0; i < kBars; ++i) {
      const Rect bar(at.left() + static_cast<double>(i) * pitch, at.top(), pitch - 3, high);
      picture_.round(bar, i < full ? Color::Muted : Color::Line);
    }
    const double line = measurer_.height(Face::Label);
    const double y = at.top() + high + 4 + line / 2;
    brush_.note({at.left(), y}, text("When {} reads again,", one.client()), at.right());
    brush_.note({at.left(), y + line},
                text("n{} goes on with {}.", one.member, one.watcher->min_revision), at.right());
  }

  void draw_rest(std::uint64_t count, const Rect& at) {
    const std::string words = text("{} more", count);
    brush_.write({at.left() + 14, at.top() + high_ / 2}, words, Face::BodyMedium, Color::Muted);
    picture_.item({.area = at, .name = words});
  }

  // Dashed, for those that have just left this group.
  void draw_left_places(std::size_t group, Rect card, std::size_t free) {
    for (const std::vector<Watching>& all : groups_) {
      for (const Watching& one : std::span(all).first(std::min(all.size(), fitting_))) {
        if (is_detailed_ && card.top() > scene_.visible.bottom()) return;
        if (!one.has_moved() || group_of(one.old->place) != group || free == 0) continue;
        --free;
        picture_.begin({.name = "left " + watch::to_text(one.key)});
        picture_.add({.kind = Shape::Kind::Round,
                      .at = card,
                      .pen = Color::Muted,
                      .width = 1.6,
                      .dashed = true,
                      .radius = 8});
        picture_.words(card, text("{} was here", one.client()), Color::Muted, Face::Label,
                       Align::Centre);
        card.translate(0, pitch_);
      }
    }
  }

  const Scene& scene_;
  Picture& picture_;
  Primitives brush_;
  const TextMeasurer& measurer_;
  double scale_;
  bool is_detailed_;
  double gap_;               // between a group's side and its cards
  double high_ = 0;          // of a watcher's card
  double pitch_ = 0;         // from one to the next
  double head_ = 0;          // of a group, above its cards
  std::size_t fitting_ = 1;  // cards in a group
  std::array<std::vector<Watching>, kGroups> groups_;
};

}  // namespace

std::string watching_client(const server::VolatileState& run, const watch::WatcherKey& key) {
  const server::StreamLane* lane = run.streams.find(key.stream.value());
  return lane == nullptr ? "nobody" : server::to_text(lane->client);
}

Picture draw_watch_groups(const Scene& scene, const WatchView& view) {
  Picture picture{.size = scene.room};
  if (view.is_detailed) {
    GroupArtist(scene, true, picture).draw_in_detail();
  } else if (scene.running(scene.member) != nullptr) {
    GroupArtist(scene, false, picture).draw();
  } else {
    picture.words(Rect(kSide, kSide, scene.room.width() - 2 * kSide, 24),
                  text("n{} is down: nobody watches it.", scene.member), Color::Muted, Face::Body);
  }
  return picture;
}

}  // namespace orrery::scene
