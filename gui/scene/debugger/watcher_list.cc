#include "gui/scene/debugger/watcher_list.h"

#include <algorithm>
#include <map>
#include <optional>

#include "gui/scene/actions/client_connections.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/changes/shown_changes.h"
#include "gui/scene/queries/watch_knowledge.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kWatchesOfAReader =
    16;  // a client with more is not searched for missed writes

constexpr std::size_t kWatchersComparedByKeys = 64;  // among more, too many may share them

// Collects what a step did to watchers outside their own records: in their channels and at their clients.
class UpdateCollector {
 public:
  UpdateCollector(const Scene& scene, const server::VolatileState& memory)
      : scene_(scene), memory_(memory) {}

  std::map<watch::WatcherKey, WatcherRelevance> collect() {
    if (const server::VolatileState* before = scene_.running_before(scene_.member)) {
      collect_notify_plan(*before);
      collect_channels(*before);
    }
    for (const auto& [no, client] : scene_.now.clients()) collect_client(no, client);
    for (const narration::StateChange* change : shown_changes(scene_, ChangeView::Watchers)) {
      if (const auto watcher_key = changed_watcher(*change))
        note(*watcher_key, WatcherRelevance::Marked);
    }
    return std::move(relevance_);
  }

 private:
  void note(watch::WatcherKey watcher_key, WatcherRelevance relevance) {
    const auto [at, is_new] = relevance_.try_emplace(watcher_key, relevance);
    at->second = std::min(at->second, relevance);
  }

  void note(std::uint32_t client, const client::Watch& watch, WatcherRelevance relevance) {
    if (watch.via != scene_.member) return;
    if (const auto watcher_key = narration::watcher_of(scene_.now, client, watch))
      note(*watcher_key, relevance);
  }

  void collect_notify_plan(const server::VolatileState& before) {
    if (memory_.apply.notify.revision == before.apply.notify.revision) return;
    for (const watch::PendingSend& send : memory_.apply.notify.sends)
      note(send.who, WatcherRelevance::Matched);
  }

  void collect_channels(const server::VolatileState& before) {
    difference(
        before.watches.streams(), memory_.watches.streams(),
        [&](watch::StreamId id, const watch::WatchStream* old, const watch::WatchStream* now) {
          if (old == nullptr || now == nullptr) return;
          if (now->events.used() > old->events.used()) {
            note({id, now->events.queue().back().watch_id}, WatcherRelevance::Queued);
          } else if (now->events.used() < old->events.used()) {
            note({id, old->events.queue().front().watch_id}, WatcherRelevance::Sent);
          }
        });
  }

  void collect_client(std::uint32_t no, const CopyOnWrite<client::Client>& client) {
    for (const auto& [number, watch] : client->watches()) {
      if (!watch.is_read()) note(no, watch, WatcherRelevance::StillPaused);
    }
    const auto* before = scene_.before.clients().find(no);
    if (before == nullptr || before->same_box(client)) return;
    difference(
        (*before)->watches(), client->watches(),
        [&](std::uint64_t, const client::Watch* old, const client::Watch* now) {
          if (old == nullptr || now == nullptr) return;
          if (old->is_read() != now->is_read()) {
            note(no, *now, now->is_read() ? WatcherRelevance::Resumed : WatcherRelevance::Paused);
          } else if (old->events != now->events || old->buffered_events != now->buffered_events ||
                     old->unread.size() != now->unread.size()) {
            note(no, *now, WatcherRelevance::Received);
          }
        });
  }

  const Scene& scene_;
  const server::VolatileState& memory_;
  std::map<watch::WatcherKey, WatcherRelevance> relevance_;
};

WatcherRelevance own_relevance(const watch::Watcher* old, const watch::Watcher* now) {
  if (old == nullptr) return WatcherRelevance::Created;
  if (now == nullptr) return WatcherRelevance::Removed;
  if (section_of(old->place) != section_of(now->place)) return WatcherRelevance::Moved;
  return old->min_revision != now->min_revision ? WatcherRelevance::Advanced
                                                : WatcherRelevance::None;
}

class WatcherLister {
 public:
  WatcherLister(const Scene& scene, const SelectionLinks& links, WatcherOwners& owners)
      : scene_(scene),
        watches_(scene.running(scene.member)->watches),
        links_(links),
        owners_(owners),
        filter_(parse_key_text(scene.view.filter)) {}

  WatcherList list(std::size_t max_rows) {
    find_updates();
    find_named();
    find_missed_writes();
    find_shown();
    count_sections();
    for (const auto& [watcher_key, line] : relevant_lines_) add(line, true);
    const bool reads_all = !filter_.empty() || links_.range || !links_.keys.empty();
    for (const auto& [watcher_key, watcher] : watches_.watchers()) {
      if (!reads_all && has_enough(max_rows)) break;
      const WatcherLine line{watcher_key, &watcher, &watcher};
      if (!relevant_lines_.contains(watcher_key))
        add(line, out_.sections[index_of(line)].size() < max_rows);
    }
    if (filter_.empty()) out_.matching = out_.totals;
    return std::move(out_);
  }

 private:
  static std::size_t index_of(const WatcherLine& line) {
    const bool is_gone = line.relevance == WatcherRelevance::Removed;
    return static_cast<std::size_t>(is_gone ? WatcherSection::Canceled
                                            : section_of(line.watcher->place));
  }

  void find_updates() {
    const server::VolatileState* before = scene_.running_before(scene_.member);
    const watch::WatcherMap none;
    difference(
        before == nullptr ? none : before->watches.watchers(), watches_.watchers(),
        [&](watch::WatcherKey watcher_key, const watch::Watcher* old, const watch::Watcher* now) {
          relevant_lines_.emplace(watcher_key, WatcherLine{watcher_key, now != nullptr ? now : old,
                                                           old, own_relevance(old, now)});
        });
    for (const auto& [watcher_key, relevance] :
         UpdateCollector(scene_, *scene_.running(scene_.member)).collect()) {
      note_line(watcher_key, relevance);
    }
  }

  // Null if the member has no such watcher.
  WatcherLine* note_line(std::optional<watch::WatcherKey> watcher_key, WatcherRelevance relevance) {
    const watch::Watcher* watcher = watcher_key ? watches_.find(*watcher_key) : nullptr;
    if (watcher == nullptr) return nullptr;
    WatcherLine& line =
        relevant_lines_.try_emplace(*watcher_key, WatcherLine{*watcher_key, watcher, watcher})
            .first->second;
    line.relevance = std::min(line.relevance, relevance);
    return &line;
  }

  void find_named() {
    WatcherLine* line = note_line(watcher_of_sentence(scene_), WatcherRelevance::Selected);
    if (line == nullptr) return;
    line->is_named = true;
    if (scene_.held_framing() != nullptr || watches_.watchers().size() > kWatchersComparedByKeys)
      return;
    const Interval named = interval_of(line->watcher->key, line->watcher->range_end);
    for (const auto& [watcher_key, watcher] : watches_.watchers()) {
      const Interval range = interval_of(watcher.key, watcher.range_end);
      if (named.holds(range.begin) || range.holds(named.begin))
        note_line(watcher_key, WatcherRelevance::SharesKeys);
    }
  }

  void find_missed_writes() {
    for (const auto& [no, client] : scene_.now.clients()) {
      if (client->calls().empty() || client->watches().size() > kWatchesOfAReader) continue;
      for (const auto& [number, watch] : client->watches()) {
        if (watch.via != scene_.member || knowledge_of(scene_.now, no, watch).missed.empty())
          continue;
        WatcherLine* line =
            note_line(narration::watcher_of(scene_.now, no, watch), WatcherRelevance::HasMissed);
        if (line != nullptr) line->has_missed = true;
      }
    }
  }

  // After a step, a row goes only to make room for a watcher that the step concerns.
  void find_shown() {
    const Framing* held = scene_.held_framing();
    if (held == nullptr || scene_.view.row) return;
    for (const std::string& name : held->keys)
      note_line(parse_watcher_key(name), WatcherRelevance::Shown);
  }

  // The store counts its two groups. The rest, which is usually nothing, has to be looked for.
  void count_sections() {
    out_.totals[0] = watches_.synced().size();
    out_.totals[1] = watches_.unsynced().size();
    std::size_t rest = watches_.watchers().size() - out_.totals[0] - out_.totals[1];
    for (const auto& [watcher_key, watcher] : watches_.watchers()) {
      if (rest == 0) break;
      const WatcherSection section = section_of(watcher.place);
      if (section < WatcherSection::Victims) continue;
      ++out_.totals[static_cast<std::size_t>(section)];
      --rest;
    }
    for (const auto& [watcher_key, line] : relevant_lines_) {
      if (line.relevance == WatcherRelevance::Removed) ++out_.totals[index_of(line)];
    }
  }

  bool has_enough(std::size_t max_rows) const {
    return std::ranges::equal(out_.sections, out_.totals,
                              [&](const std::vector<WatcherLine>& lines, std::size_t total) {
                                return lines.size() >= std::min(max_rows, total);
                              });
  }

  void add(WatcherLine line, bool is_selected) {
    const bool has_moved = line.relevance <= WatcherRelevance::Removed;
    if (!has_moved && !matches_filter(line.watcher->key, filter_) &&
        !matches_filter(owners_.find(line.watcher_key).name, filter_)) {
      return;
    }
    if (links_.has_watcher(line.watcher_key, *line.watcher))
      line.relevance = std::min(line.relevance, WatcherRelevance::Selected);
    ++out_.matching[index_of(line)];
    if (is_selected || line.relevance != WatcherRelevance::None)
      out_.sections[index_of(line)].push_back(line);
  }

  const Scene& scene_;
  const watch::WatchStore& watches_;
  const SelectionLinks& links_;
  WatcherOwners& owners_;
  Bytes filter_;
  std::map<watch::WatcherKey, WatcherLine> relevant_lines_;
  WatcherList out_;
};

}  // namespace

WatcherSection section_of(watch::Place place) {
  switch (place) {
    case watch::Place::Synced: return WatcherSection::Synced;
    case watch::Place::Unsynced: return WatcherSection::Unsynced;
    case watch::Place::Victim:
    case watch::Place::Moving: return WatcherSection::Victims;
    case watch::Place::Compacted: break;
  }
  return WatcherSection::Canceled;
}

WatcherList list_watchers(const Scene& scene, const SelectionLinks& links, WatcherOwners& owners,
                          std::size_t max_rows) {
  WatcherList out = WatcherLister(scene, links, owners).list(max_rows);
  for (std::vector<WatcherLine>& lines : out.sections) {
    // Few lines have news, so only those are sorted. A selected watcher stays in sight among many touched ones.
    const auto quiet = std::ranges::stable_partition(
        lines, [](const WatcherLine& one) { return one.relevance != WatcherRelevance::None; });
    std::ranges::stable_sort(lines.begin(), quiet.begin(), {}, &WatcherLine::relevance);
    std::stable_partition(lines.begin(), quiet.begin(),
                          [](const WatcherLine& one) { return one.is_named; });
    const auto selected = std::find_if(lines.begin(), quiet.begin(), [&](const WatcherLine& one) {
      return links.has_watcher(one.watcher_key, *one.watcher);
    });
    if (selected != quiet.begin() && selected - lines.begin() > 1)
      std::rotate(lines.begin() + 1, selected, selected + 1);
  }
  return out;
}

SendQueueFill send_queue_of(const server::VolatileState& memory, watch::StreamId stream) {
  const server::StreamLane* lane = memory.streams.find(stream.value());
  const server::Http2Connection* connection =
      lane == nullptr ? nullptr : memory.connections.find(lane->client.no);
  const server::OutStream* out =
      connection == nullptr ? nullptr : connection->streams().find(lane->client_stream);
  if (out == nullptr) return {};
  const std::int64_t window = connection->initial_window(*out);
  return {.responses = out->queue.size(),
          .bytes = out->queued,
          .quota = connection->write_quota(*out),
          .window = static_cast<std::uint64_t>(window),
          .unacknowledged =
              static_cast<std::uint64_t>(std::max<std::int64_t>(0, window - out->window))};
}

}  // namespace orrery::scene
