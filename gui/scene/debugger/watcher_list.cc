#include "gui/scene/debugger/watcher_list.h"

#include <algorithm>
#include <optional>

#include "gui/scene/debugger/key_labels.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

// Collects what a step did to watchers outside their own records: in their channels and at their clients.
class NewsCollector {
 public:
  NewsCollector(const Scene& scene, const server::VolatileState& run) : scene_(scene), run_(run) {}

  std::map<watch::WatcherKey, WatcherRelevance> collect() {
    if (const server::VolatileState* before = scene_.running_before(scene_.member)) {
      collect_notify_plan(*before);
      collect_channels(*before);
    }
    for (const auto& [no, client] : scene_.now.clients()) collect_client(no, client);
    return std::move(news_);
  }

 private:
  void note(watch::WatcherKey who, WatcherRelevance news) {
    const auto [at, is_new] = news_.try_emplace(who, news);
    at->second = std::min(at->second, news);
  }

  void note(std::uint32_t client, const client::Watch& watch, WatcherRelevance news) {
    if (watch.via != scene_.member) return;
    const auto* stream =
        run_.stream_numbers.find(std::pair(server::client_address(client), watch.stream));
    if (stream != nullptr) note({watch::StreamId(*stream), watch.watch_id}, news);
  }

  void collect_notify_plan(const server::VolatileState& before) {
    if (run_.apply.notify.revision == before.apply.notify.revision) return;
    for (const watch::PendingSend& send : run_.apply.notify.sends)
      note(send.who, WatcherRelevance::Matched);
  }

  void collect_channels(const server::VolatileState& before) {
    difference(
        before.watches.streams(), run_.watches.streams(),
        [&](watch::StreamId id, const watch::WatchStream* old, const watch::WatchStream* now) {
          if (old == nullptr || now == nullptr) return;
          if (now->events.used() > old->events.used()) {
            note({id, now->events.queue().back().watch_id}, WatcherRelevance::Queued);
          } else if (now->events.used() < old->events.used()) {
            note({id, old->events.queue().front().watch_id}, WatcherRelevance::Sent);
          }
        });
  }

  void collect_client(std::uint32_t no, const Shared<client::Client>& client) {
    for (const auto& [number, watch] : client->watches()) {
      if (watch.paused) note(no, watch, WatcherRelevance::StillPaused);
    }
    const auto* before = scene_.before.clients().find(no);
    if (before == nullptr || before->same_box(client)) return;
    difference(
        (*before)->watches(), client->watches(),
        [&](std::uint64_t, const client::Watch* old, const client::Watch* now) {
          if (old == nullptr || now == nullptr) return;
          if (old->paused != now->paused) {
            note(no, *now, now->paused ? WatcherRelevance::Paused : WatcherRelevance::Resumed);
          } else if (old->events != now->events || old->unread.size() != now->unread.size()) {
            note(no, *now, WatcherRelevance::Received);
          }
        });
  }

  const Scene& scene_;
  const server::VolatileState& run_;
  std::map<watch::WatcherKey, WatcherRelevance> news_;
};

WatcherRelevance own_news(const watch::Watcher* old, const watch::Watcher* now) {
  if (old == now) return WatcherRelevance::None;  // the two worlds share it
  if (old == nullptr) return WatcherRelevance::Created;
  if (now == nullptr) return WatcherRelevance::Removed;
  if (section_of(old->place) != section_of(now->place)) return WatcherRelevance::Moved;
  return old->min_revision != now->min_revision ? WatcherRelevance::Advanced
                                                : WatcherRelevance::None;
}

// Calls visit(who, before, now) for every watcher that is in either map, in the order of their ids.
template <class Visit>
void visit_both(const watch::WatcherMap& before, const watch::WatcherMap& now, const Visit& visit) {
  auto old = before.begin();
  const auto old_end = before.end();
  for (const auto& [who, watcher] : now) {
    for (; old != old_end && (*old).first < who; ++old)
      visit((*old).first, &(*old).second, nullptr);
    const bool was_there = old != old_end && (*old).first == who;
    visit(who, was_there ? &(*old).second : nullptr, &watcher);
    if (was_there) ++old;
  }
  for (; old != old_end; ++old) visit((*old).first, &(*old).second, nullptr);
}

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

const client::Watch* WatcherOwners::find_watch(const client::Client& client, std::uint64_t stream,
                                               watch::WatchId id) {
  const auto known = shared_.find({client.no(), stream});
  if (known == shared_.end()) {
    const client::Watch* first = client.watch_on(stream);
    // Until the `created` response arrives, the client does not know its watch's id.
    if (first == nullptr || first->watch_id == id || (id == 0 && first->asked != 0)) return first;
  }
  const auto [by_id, is_new] = shared_.try_emplace({client.no(), stream});
  if (is_new) {
    for (const auto& [number, watch] : client.watches()) {
      if (watch.stream == stream) by_id->second[watch.watch_id] = &watch;
    }
  }
  const auto found = by_id->second.find(id);
  return found == by_id->second.end() ? nullptr : found->second;
}

WatcherOwner WatcherOwners::find(watch::WatcherKey who) {
  WatcherOwner out{.name = watch::to_text(who)};
  const server::VolatileState* run = sim::find_running(world_, member_);
  const server::StreamLane* lane = run == nullptr ? nullptr : run->streams.find(who.stream.value());
  if (lane == nullptr || lane->client.kind != server::Address::Kind::Client) return out;
  out.client = lane->client.no;
  const client::Client* client = sim::find_client(world_, out.client);
  out.watch = client == nullptr ? nullptr : find_watch(*client, lane->client_stream, who.id);
  if (out.watch == nullptr) return out;
  const client::Program* program = client->programs().find(out.watch->program);
  const std::string& name = program != nullptr ? program->name : out.watch->name;
  out.paused = out.watch->paused || (program != nullptr && program->paused);
  out.is_named = !name.empty();
  if (out.is_named) out.name = name;
  return out;
}

WatcherList list_watchers(const Scene& scene, const SelectionLinks& links, WatcherOwners& owners) {
  const server::VolatileState& run = *scene.running(scene.member);
  const server::VolatileState* before = scene.running_before(scene.member);
  const std::map<watch::WatcherKey, WatcherRelevance> other_news =
      NewsCollector(scene, run).collect();
  const Bytes filter = parse_key_text(scene.view.filter);
  WatcherList out;
  out.sections[0].reserve(run.watches.synced().size());
  const watch::WatcherMap none;
  visit_both(before == nullptr ? none : before->watches.watchers(), run.watches.watchers(),
             [&](watch::WatcherKey who, const watch::Watcher* old, const watch::Watcher* now) {
               WatcherLine line{who, now != nullptr ? now : old, old, own_news(old, now)};
               if (const auto found = other_news.find(who); found != other_news.end()) {
                 line.news = std::min(line.news, found->second);
               }
               if (links.has_watcher(who, *line.watcher))
                 line.news = std::min(line.news, WatcherRelevance::Selected);
               const auto section = static_cast<std::size_t>(
                   now == nullptr ? WatcherSection::Canceled : section_of(now->place));
               ++out.totals[section];
               const bool has_moved = line.news <= WatcherRelevance::Removed;
               if (has_moved || matches_filter(line.watcher->key, filter) ||
                   matches_filter(owners.find(who).name, filter)) {
                 out.sections[section].push_back(line);
               }
             });
  for (std::vector<WatcherLine>& lines : out.sections) {
    // Few lines have news, so only those are sorted. A selected watcher stays in sight among many touched ones.
    const auto quiet = std::ranges::stable_partition(
        lines, [](const WatcherLine& one) { return one.news != WatcherRelevance::None; });
    std::ranges::stable_sort(lines.begin(), quiet.begin(), {}, &WatcherLine::news);
    const auto selected = std::find_if(lines.begin(), quiet.begin(), [&](const WatcherLine& one) {
      return links.has_watcher(one.who, *one.watcher);
    });
    if (selected != quiet.begin() && selected - lines.begin() > 1)
      std::rotate(lines.begin() + 1, selected, selected + 1);
  }
  return out;
}

std::uint64_t bytes_waiting(const server::VolatileState& run, watch::StreamId stream) {
  const server::StreamLane* lane = run.streams.find(stream.value());
  const server::Connection* connection =
      lane == nullptr ? nullptr : run.connections.find(lane->client.no);
  const server::OutStream* out =
      connection == nullptr ? nullptr : connection->streams().find(lane->client_stream);
  return out == nullptr ? 0 : out->queued;
}

}  // namespace orrery::scene
