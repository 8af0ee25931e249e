#include "gui/scene/debugger/watcher_status.h"

#include <algorithm>
#include <ranges>

#include "base/text.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/changes/change_text.h"
#include "gui/scene/cluster/client_card.h"
#include "gui/scene/comparisons/comparison.h"
#include "gui/scene/queries/step_index.h"

namespace orrery::scene {
namespace {

using StatusWords = std::vector<std::string>;

std::string size_text(std::uint64_t bytes) {
  return bytes < 10'000 ? text("{} B", bytes) : text("{} kB", bytes / 1'000);
}

// The watch, if only its application is paused, so that its client library keeps reading.
const client::Watch* buffering_watch(const ShownWatcher& one) {
  const client::Watch* watch = one.owner.watch;
  return watch != nullptr && watch->app_paused && !watch->paused ? watch : nullptr;
}

std::string describe_client_buffer(const client::Watch& watch) {
  return text("client buffer: {} in {} (unbounded)", counted(watch.buffered_events, "event"),
              size_text(watch.buffered_bytes));
}

std::string describe_send_queue(const SendQueueFill& queue) {
  return text("send queue: {} in {} (full at {} or more)", counted(queue.responses, "response"),
              size_text(queue.bytes), size_text(queue.quota));
}

const watch::WatchStream* stream_of_watcher(const Scene& scene, const ShownWatcher& one) {
  return scene.running(scene.member)->watches.streams().find(one.line.watcher_key.stream);
}

// The watcher's latest change of this kind, or null.
template <class Kind>
const narration::StateChange* latest_change(const ShownChanges& changes, const ShownWatcher& one) {
  const auto found = std::ranges::find_if(changes | std::views::reverse, [&](const auto* change) {
    return change->template as<Kind>() != nullptr &&
           changed_watcher(*change) == one.line.watcher_key;
  });
  return found == changes.rend() ? nullptr : *found;
}

StatusWords against_history(std::int64_t needed, std::int64_t compacted) {
  if (needed >= compacted) {
    return {text("needs {}, and the history begins at {}", needed, compacted),
            text("needs {}, in the history", needed), text("needs {}", needed)};
  }
  return {text("needs {}, but the history begins at {}", needed, compacted),
          text("needs {}, compacted", needed), text("needs {}", needed)};
}

// Where a watcher stands, which is all that there is to say while nothing happens to it.
StatusWords backlog_of(const Scene& scene, const ShownWatcher& one) {
  if (one.section == 0) return {one.owner.paused ? "reader paused" : "", ""};
  const std::int64_t next = one.line.watcher->min_revision;
  const std::int64_t compacted = scene.running(scene.member)->store.compact_revision();
  if (next < compacted) return against_history(next, compacted);
  const std::string plain = text("minRev {}", next);
  return one.section == 2 ? StatusWords{plain + ", past what is kept", plain} : StatusWords{plain};
}

StatusWords advance_of(const Scene& scene, const ShownWatcher& one) {
  if (one.section != 0) return backlog_of(scene, one);
  const watch::WatchStream* stream = stream_of_watcher(scene, one);
  if (stream != nullptr && !stream->events.empty()) return {"event queued", "queued"};
  const client::Watch* watch = one.owner.watch;
  if (watch == nullptr || watch->next_revision < one.line.watcher->min_revision)
    return {"event sent", "sent"};
  return {"client received event", "event received", "received"};
}

StatusWords news_of(const Scene& scene, const ShownWatcher& one) {
  switch (one.line.relevance) {
    case WatcherRelevance::Moved: {
      // One action can span several moves, so the earlier group need not be the one just left.
      const char* from =
          kSectionLooks[static_cast<std::size_t>(section_of(one.line.old->place))].name;
      return {text("was in {}", from), text("was {}", from), "moved"};
    }
    case WatcherRelevance::Created:
      if (one.section != 0) break;
      // One command can both create a watcher and deliver its first events.
      if (one.owner.watch == nullptr || one.owner.watch->events == 0) return {"created"};
      return {"client received event", "event received", "received"};
    case WatcherRelevance::Paused: return {"reader paused", "paused"};
    case WatcherRelevance::Resumed: return {"reader resumed", "resumed"};
    case WatcherRelevance::Advanced: return advance_of(scene, one);
    case WatcherRelevance::Matched: return {"matches the write", "matches"};
    case WatcherRelevance::Queued: return {"event queued", "queued"};
    case WatcherRelevance::Sent: return {"event sent", "sent"};
    case WatcherRelevance::Received: return {"client received event", "event received", "received"};
    case WatcherRelevance::Removed:
    case WatcherRelevance::Marked:
    case WatcherRelevance::Selected:
    case WatcherRelevance::HasMissed:
    case WatcherRelevance::StillPaused:
    case WatcherRelevance::Shown:
    case WatcherRelevance::SharesKeys:
    case WatcherRelevance::None: break;
  }
  return backlog_of(scene, one);
}

// What the step compared, if it was about this watcher.
StatusWords operands_of(const Scene& scene, const ShownWatcher& one) {
  if (scene.comparison == nullptr || scene.comparison->watcher != one.line.watcher_key) return {};
  if (compared<ChannelRoom>(scene) != nullptr) {
    if (scene.comparison->held) return {"event queued", "queued"};
    return one.section == 2 ? StatusWords()
                            : StatusWords{"no room in the channel", "channel full", "full"};
  }
  const auto against_store = [](const char* verb, std::int64_t revision, std::int64_t store) {
    const char* const sign = revision > store ? ">" : "\u2264";
    return StatusWords{text("{} {}, and the store is at {}", verb, revision, store),
                       text("{} {}; store at {}", verb, revision, store),
                       text("{} {} {}", revision, sign, store)};
  };
  if (const auto* start = compared<WatcherStart>(scene); start != nullptr && start->revision > 0)
    return against_store("starts at", start->revision, start->store);
  if (const auto* state = compared<CatchUpState>(scene))
    return against_store("needs", state->needed, state->store);
  if (const auto* need = compared<HistoryNeed>(scene))
    return against_history(need->needed, need->compacted);
  return {};
}

}  // namespace

std::vector<std::string> watcher_status(const Scene& scene, const ShownChanges& changes,
                                        const ShownWatcher& one) {
  if (one.line.relevance == WatcherRelevance::Removed) return {"canceled"};
  if (StatusWords words = operands_of(scene, one); !words.empty()) return words;
  const std::int64_t compacted = scene.running(scene.member)->store.compact_revision();
  if (one.line.watcher->place == watch::Place::Compacted)
    return against_history(one.line.watcher->min_revision, compacted);
  if (one.section != 0) return backlog_of(scene, one);
  if (const auto* moved = latest_change<narration::WatcherMoved>(changes, one)) {
    const std::string_view from = narration::group_name(moved->as<narration::WatcherMoved>()->from);
    return {text("was in {}", from), text("was {}", from), "moved"};
  }
  if (const client::Watch* buffering = buffering_watch(one)) {
    const std::uint64_t count = buffering->buffered_events;
    return {text("app paused; {} buffered", count), text("{} buffered", count), "paused"};
  }
  const auto* delivery = latest_change<narration::WatchDelivered>(changes, one);
  if (delivery == nullptr) return news_of(scene, one);
  const auto& delivered = *delivery->as<narration::WatchDelivered>();
  const char* const what = delivered.events == 0 ? "progress:" : "delivered";
  return {text("{} revision {}", what, delivered.revision),
          delivered.events == 0 ? "progress" : "delivered"};
}

std::vector<std::string> watcher_outcome(const Scene& scene, const ShownWatcher& one) {
  const Comparison* last = scene.comparison;
  if (last == nullptr || last->watcher != one.line.watcher_key) return {};
  if (last->is_rule_off) return {"yet it goes on: a safety rule is off", "a rule is off"};
  if (last->as<CatchUpScan>() != nullptr) return {};
  if (last->as<ChannelRoom>() != nullptr) {
    if (last->held) return {"its channel had room"};
    // A victim's status is its minRev, which is not the cause.
    if (one.section == 2) return {"channel full, so retried later", "channel full"};
    return {"so it is tried again later", "retried later"};
  }
  if (const auto* need = last->as<HistoryNeed>()) {
    if (last->held) return {"so it can catch up"};
    return {need->is_canceled ? "so it is canceled" : "so it cannot catch up"};
  }
  if (last->held) return {"nothing is left to send, so it is synced", "so it is synced"};
  return {"it is behind, so it is unsynced", "behind, so unsynced"};
}

std::string describe_watcher(const Scene& scene, const ShownChanges& changes,
                             const ShownWatcher& one) {
  const watch::Watcher& watcher = *one.line.watcher;
  std::vector<std::string> parts{
      text("n{} {} ({}), watches {}, min revision {}, {}", scene.member,
           watch::to_text(one.line.watcher_key), one.owner.name, watch::range_text(watcher),
           watcher.min_revision, one.section == 3 ? "canceled" : watch::to_text(watcher.place))};
  if (const watch::WatchStream* stream = stream_of_watcher(scene, one))
    parts.push_back(text("channel {}/{}", stream->events.used(), stream->events.slots()));
  const SendQueueFill queue =
      send_queue_of(*scene.running(scene.member), one.line.watcher_key.stream);
  if (queue.responses > 0) parts.push_back(describe_send_queue(queue));
  const client::Watch* watch = one.owner.watch;
  if (watch != nullptr && watch->app_paused) parts.push_back(describe_client_buffer(*watch));
  parts.push_back(watcher_status(scene, changes, one).front());
  if (one.owner.client != 0) {
    const bool is_live = watch != nullptr && one.line.relevance != WatcherRelevance::Removed;
    parts.push_back(
        text("client c{}{}", one.owner.client,
             is_live ? ": " + received_events_text(scene.now, one.owner.client, *watch) : ""));
  }
  parts.push_back(describe_missed_writes(one.events.knowledge()));
  std::erase(parts, "");
  return joined(parts, "; ");
}

std::string describe_paused_reader(const Scene& scene, const ShownWatcher& one) {
  const std::string& name = one.owner.name;
  if (const client::Watch* watch = buffering_watch(one))
    return text("{}: the application is not reading; {}", name, describe_client_buffer(*watch));
  const auto step =
      scene.steps == nullptr ? std::nullopt : scene.steps->paused_at(name, scene.now.steps());
  return text("{}: client c{} {}", name, one.owner.client,
              step ? "stopped reading at step " + with_commas(*step) : "is not reading");
}

}  // namespace orrery::scene
