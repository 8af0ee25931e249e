// The store's history from left to right, with a mark where each watcher goes on.
#include <algorithm>
#include <map>

#include "gui/scene/base/primitives.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/describe.h"
#include "gui/scene/queries/look_up.h"
#include "gui/scene/views/watch_groups.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kNamedMarks = 3;  // clients that a mark names

void draw_past(const server::VolatileState& run, std::int64_t first, const Rect& at,
               Picture& picture) {
  picture.begin({.name = "past"});
  picture.round(at, Color::Faint);
  const std::string span = first <= 2 ? "1" : text("1 to {}", first - 1);
  const std::int64_t compacted = run.store.compact_revision();
  const std::string oldest = compacted > 0 ? text("oldest: {}", compacted) : std::string();
  const Rect upper(at.left(), at.top(), at.width(), at.height() / (oldest.empty() ? 1 : 2));
  picture.words(upper, span, Color::Muted, Face::Label, Align::Centre);
  picture.words(upper.translated(0, upper.height()), oldest, Color::Muted, Face::Label,
                Align::Centre);
  picture.item(
      {.area = at, .name = text("revisions {}{}{}", span, oldest.empty() ? "" : ", ", oldest)});
}

// `event`: null = it is compacted.
void draw_revision(std::uint32_t member, std::int64_t revision, const mvccpb::Event* event,
                   const Rect& at, Picture& picture) {
  const Rect upper(at.left() + 3, at.top() + 3, at.width() - 6, at.height() / 2 - 3);
  const std::string key = event == nullptr ? "compacted" : bytes_words(event->kv.key, 24);
  picture.begin({.name = "revision " + std::to_string(revision)});
  picture.round(at, Color::Card, Color::Line);
  picture.words(upper, std::to_string(revision), Color::Text, Face::LabelStrong, Align::Centre);
  picture.words(upper.translated(0, upper.height()), key, Color::Muted, Face::Label, Align::Centre);
  picture.item({.area = at,
                .name = text("revision {}: {}", revision, key),
                .ref = revision_ref(member, revision,
                                    std::string(event == nullptr ? "" : event->kv.key.view()))});
}

// By the revision with which watchers go on, `first` at least: one mark for all of a place.
std::map<std::int64_t, std::string> watch_marks(const server::VolatileState& run,
                                                std::int64_t first) {
  const std::int64_t end = run.store.current_revision() + 1;
  std::map<std::int64_t, std::vector<std::string>> clients;
  for (const auto& [key, watcher] : run.watches.watchers()) {
    const bool is_synced = watcher.place == watch::Place::Synced;
    auto& names = clients[is_synced ? end : std::clamp(watcher.min_revision, first, end)];
    const std::string name = watching_client(run, key);
    const bool is_new = std::ranges::find(names, name) == names.end();
    if (is_new && names.size() <= kNamedMarks) names.push_back(name);
  }
  std::map<std::int64_t, std::string> out;
  for (const auto& [revision, names] : clients) {
    const char* const waits = names.size() == 1 ? " waits for more" : " wait for more";
    const char* const goes = names.size() == 1 ? " goes on here" : " go on here";
    const std::string who = names.size() > kNamedMarks ? "many" : joined(names, ", ");
    out[revision] = who + (revision == end ? waits : goes);
  }
  return out;
}

}  // namespace

double draw_watch_history(const Scene& scene, double left, double width, Picture& picture) {
  const server::VolatileState& run = *scene.running(scene.member);
  const TextMeasurer& measurer = *scene.metrics.measurer;
  const std::int64_t now = run.store.current_revision();
  const double least = measurer.width("/task/1234", Face::Label) + 12;
  const double fold = measurer.width(text("oldest: {}", now), Face::Label) + 20;
  const double room = width - fold - 24;
  const auto cells = std::clamp<std::int64_t>(static_cast<std::int64_t>(room / least), 2, 12);
  const std::int64_t first = std::max<std::int64_t>(2, now - cells + 1);
  const double cell = room / static_cast<double>(cells);
  const auto left_of = [&](std::int64_t revision) {
    return left + fold + static_cast<double>(revision - first) * cell;
  };
  const double line = measurer.height(Face::Label);
  const Rect past(left, 12, fold - 4, 2 * line + 12);
  draw_past(run, first, past, picture);
  const auto events = run.store.events_in(run.backend, first, now + 1);
  std::map<std::int64_t, const mvccpb::Event*> keys;
  if (events) {
    for (const mvccpb::Event& event : *events) keys.emplace(event.kv.mod_revision, &event);
  }
  for (std::int64_t revision = first; revision <= now; ++revision) {
    const Rect at(left_of(revision), past.top(), cell - 4, past.height());
    draw_revision(scene.member, revision, keys[revision], at, picture);
  }
  // A mark has its words as long as they have room.
  double free = left;
  for (const auto& [revision, words] : watch_marks(run, first)) {
    const double x = left_of(revision) - 2;
    const double wide = measurer.width(words, Face::Label);
    const double from = std::min(std::max(free, x - wide / 2), left + width - wide);
    picture.begin({.name = "mark " + words});
    picture.line({x, 8}, {x, past.bottom() + 10}, Color::Accent, 2);
    if (from < free) continue;
    Primitives(picture, scene.metrics)
        .write({from, past.bottom() + 12 + line / 2}, words, Face::Label, Color::Accent);
    free = from + wide + 12;
  }
  return past.bottom() + line + 26;
}

}  // namespace orrery::scene
