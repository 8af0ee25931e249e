// Checks each watch guarantee with one pass over a watch's responses.
#include "sim/invariants/watch_guarantees.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <tuple>

#include "base/text.h"

namespace orrery::invariants {

namespace {

using mvccpb::Event;
using mvccpb::EventType;

// An event's name. A transaction may delete a key and put it: etcd refuses that only where the deleted range has an end
// (server/etcdserver/api/v3rpc/key.go, checkIntervals).
using EventName = std::tuple<std::int64_t, Blob, EventType>;

EventName name_of(const Event& event) {
  return {event.kv.mod_revision, event.kv.key, event.type};
}

std::string to_text(const Event& event) {
  return text("{} {}@{}", event.type == EventType::Put ? "PUT" : "DELETE", quoted(event.kv.key),
              event.kv.mod_revision);
}

std::vector<Event> received(const WatchRecord& watch) {
  std::vector<Event> out;
  for (const rpc::WatchResponse& response : watch.responses) {
    out.insert(out.end(), response.events.begin(), response.events.end());
  }
  return out;
}

std::set<EventName> names_of(const std::vector<Event>& events) {
  std::set<EventName> out;
  for (const Event& event : events) out.insert(name_of(event));
  return out;
}

// Returns the event of the history that has this event's name, or null.
const Event* find_in(const WatchHistory& history, const Event& event) {
  const auto revision = [](const Event& one) { return one.kv.mod_revision; };
  const Event* out = nullptr;
  for (const Event& one : std::ranges::equal_range(history.events, revision(event), {}, revision)) {
    if (one.type == event.type && one.kv.key == event.kv.key) out = &one;
  }
  return out;
}

bool is_progress(const rpc::WatchResponse& response) {
  return response.events.empty() && !response.created && !response.canceled;
}

bool is_creation(const Event& event) {
  return event.type == EventType::Put && event.kv.create_revision == event.kv.mod_revision;
}

// What the key held before the event; nullptr = nothing.
const mvccpb::KeyValue* value_before(const WatchHistory& history, const Event& event) {
  const mvccpb::KeyValue* out = nullptr;
  for (const Event& earlier : history.events) {
    if (earlier.kv.mod_revision >= event.kv.mod_revision) break;
    if (earlier.kv.key != event.kv.key) continue;
    out = earlier.type == EventType::Put ? &earlier.kv : nullptr;
  }
  return out;
}

Involved key_of(const Event& event) {
  return {.keys = {std::string(event.kv.key.view())}};
}

void report_missing(const char* invariant, const WatchRecord& watch,
                    std::span<const Event> expected, const std::set<EventName>& got,
                    Violations& out) {
  for (const Event& event : expected) {
    if (got.contains(name_of(event))) continue;
    out.push_back(
        {invariant, text("{} never received {}", watch.name, to_text(event)), key_of(event)});
  }
}

}  // namespace

Violations watch_ordered(const WatchRecord& watch, const WatchHistory& history) {
  Violations out;
  const std::vector<Event> events = received(watch);
  for (std::size_t i = 1; i < events.size(); ++i) {
    const Event& before = events[i - 1];
    const Event& after = events[i];
    const Event* first = find_in(history, before);
    const Event* second = find_in(history, after);
    const bool known = first != nullptr && second != nullptr;
    const bool ascending =
        known ? first <= second : before.kv.mod_revision <= after.kv.mod_revision;
    if (ascending) continue;
    out.push_back({"WatchOrdered",
                   text("{} received {} after {}", watch.name, to_text(after), to_text(before)),
                   key_of(after)});
  }
  return out;
}

Violations watch_unique(const WatchRecord& watch, const WatchHistory& history) {
  Violations out;
  std::map<EventName, std::size_t> times;
  for (const Event& event : received(watch)) {
    const EventName name = name_of(event);
    if (++times[name] == 1) continue;
    const auto happened = std::ranges::count(history.events, name, name_of);
    if (times[name] <= static_cast<std::size_t>(happened)) continue;
    out.push_back(
        {"WatchUnique", text("{} received {} twice", watch.name, to_text(event)), key_of(event)});
  }
  return out;
}

Violations watch_atomic(const WatchRecord& watch, const WatchHistory&) {
  Violations out;
  std::map<std::int64_t, std::size_t> message_of;  // revision -> the message that brought it
  std::size_t message = 0;
  for (const rpc::WatchResponse& response : watch.responses) {
    for (const Event& event : response.events) {
      const std::int64_t revision = event.kv.mod_revision;
      if (message_of.try_emplace(revision, message).first->second == message) continue;
      out.push_back(
          {"WatchAtomic",
           text("{} received events of revision {} in two responses; the second contains {}",
                watch.name, revision, to_text(event)),
           key_of(event)});
    }
    if (!response.fragment) ++message;
  }
  return out;
}

Violations watch_reliable(const WatchRecord& watch, const WatchHistory& history) {
  Violations out;
  const std::set<EventName> got = names_of(received(watch));
  if (got.empty()) return out;
  std::vector<Event> between;
  const auto first = get<std::int64_t>(*got.begin());
  const auto last = get<std::int64_t>(*got.rbegin());
  for (const Event& event : expected_events(watch, history, last)) {
    if (event.kv.mod_revision >= first) between.push_back(event);
  }
  // The rest of a fragmented response may still be in flight, so its revision is not checked.
  if (!watch.responses.empty() && watch.responses.back().fragment) {
    std::erase_if(between, [&](const Event& event) { return event.kv.mod_revision == last; });
  }
  report_missing("WatchReliable", watch, between, got, out);
  return out;
}

Violations watch_resumable(const WatchRecord& watch, const WatchHistory& history) {
  Violations out;
  const std::set<EventName> got = names_of(received(watch));
  if (!got.empty()) {
    const auto before = expected_events(watch, history, get<std::int64_t>(*got.begin()) - 1);
    report_missing("WatchResumable", watch, before, got, out);
  }
  std::int64_t has_until = first_revision(watch) - 1;
  for (const rpc::WatchResponse& response : watch.responses) {
    for (const Event& event : response.events) {
      has_until = std::max(has_until, event.kv.mod_revision);
    }
    if (response.compact_revision == 0 || response.compact_revision > has_until + 1) continue;
    out.push_back({"WatchResumable", text("{} had received all events up to revision {} but was "
                                          "canceled because of a compaction at revision {}",
                                          watch.name, has_until, response.compact_revision)});
  }
  return out;
}

Violations watch_bookmarkable(const WatchRecord& watch, const WatchHistory& history) {
  Violations out;
  std::set<EventName> got;
  std::int64_t bookmark = 0;
  for (const rpc::WatchResponse& response : watch.responses) {
    for (const Event& event : response.events) {
      got.insert(name_of(event));
      if (event.kv.mod_revision > bookmark) continue;
      out.push_back({"WatchBookmarkable",
                     text("{} received {} after a progress notification for revision {}",
                          watch.name, to_text(event), bookmark),
                     key_of(event)});
    }
    if (!is_progress(response)) continue;
    const std::int64_t revision = response.header.revision;
    bookmark = std::max(bookmark, revision);
    if (revision < watch.request.start_revision) {
      out.push_back(
          {"WatchBookmarkable",
           text("{} starts at revision {} but received a progress notification for revision {}",
                watch.name, watch.request.start_revision, revision)});
    }
    report_missing("WatchBookmarkable", watch, expected_events(watch, history, revision), got, out);
  }
  return out;
}

Violations watch_filter(const WatchRecord& watch, const WatchHistory&) {
  Violations out;
  for (const Event& event : received(watch)) {
    if (!wants(watch.request, event)) {
      out.push_back(
          {"WatchFilter",
           text("{} received an event that it did not ask for: {}", watch.name, to_text(event)),
           key_of(event)});
    } else if (event.kv.mod_revision < first_revision(watch)) {
      out.push_back({"WatchFilter",
                     text("{} starts at revision {} but received {}", watch.name,
                          first_revision(watch), to_text(event)),
                     key_of(event)});
    }
  }
  return out;
}

namespace {

// What is wrong with an event's previous value; empty = nothing.
std::string_view prev_kv_fault(const WatchHistory& history, const Event& event, bool is_requested,
                               bool may_lack) {
  if (!event.prev_kv) return may_lack ? "" : "no value";
  if (!is_requested) return "an unrequested value";
  const mvccpb::KeyValue* before = value_before(history, event);
  return before != nullptr && *event.prev_kv == *before ? "" : "a wrong value";
}

}  // namespace

Violations watch_prev_kv(const WatchRecord& watch, const WatchHistory& history) {
  Violations out;
  const std::size_t sure = watch.cancel_sent.value_or(watch.responses.size());
  for (std::size_t i = 0; i < watch.responses.size(); ++i) {
    for (const Event& event : watch.responses[i].events) {
      const bool is_requested = watch.request.prev_kv && !is_creation(event);
      const bool may_lack =
          !is_requested || i >= sure || event.kv.mod_revision - 1 < history.compact_revision;
      const auto what = prev_kv_fault(history, event, is_requested, may_lack);
      if (what.empty()) continue;
      out.push_back({"WatchPrevKv",
                     text("{} received {} with {} in prev_kv", watch.name, to_text(event), what),
                     key_of(event)});
    }
  }
  return out;
}

Violations watch_true(const WatchRecord& watch, const WatchHistory& history) {
  Violations out;
  for (const Event& event : received(watch)) {
    const Event* stored = find_in(history, event);
    if (stored != nullptr && stored->kv == event.kv) continue;
    out.push_back(
        {"WatchTrue",
         text("{} received {}, which is not in the store's history", watch.name, to_text(event)),
         key_of(event)});
  }
  return out;
}

Violations watch_framed(const WatchRecord& watch, const WatchHistory&) {
  Violations out;
  for (std::size_t i = 0; i < watch.too_early.size(); ++i) {
    out.push_back({"WatchFramed", text("{} received a response before `created`", watch.name)});
  }
  for (std::size_t i = 0; i < watch.too_late.size(); ++i) {
    out.push_back({"WatchFramed", text("{} received a response after `canceled`", watch.name)});
  }
  bool compaction_reported = false;
  for (const rpc::WatchResponse& response : watch.responses) {
    const bool of_this_watch = response.watch_id == watch.created.watch_id;
    if (compaction_reported && of_this_watch) {
      out.push_back(
          {"WatchFramed",
           text("{} received a response after it was canceled by a compaction", watch.name)});
    }
    compaction_reported |= response.compact_revision != 0;
  }
  return out;
}

Violations watch_complete(const WatchRecord& watch, const WatchHistory& history,
                          std::int64_t settled) {
  Violations out;
  const bool ended =
      watch.canceled.has_value() ||
      std::ranges::any_of(watch.responses, [](const auto& response) { return response.canceled; });
  if (ended) return out;
  report_missing("WatchComplete", watch, expected_events(watch, history, settled),
                 names_of(received(watch)), out);
  return out;
}

Violations watch_violations(const WatchRecord& watch, const WatchHistory& history) {
  Violations out;
  for (const auto promise :
       {watch_ordered, watch_unique, watch_atomic, watch_reliable, watch_resumable,
        watch_bookmarkable, watch_filter, watch_prev_kv, watch_true, watch_framed}) {
    const Violations broken = promise(watch, history);
    out.insert(out.end(), broken.begin(), broken.end());
  }
  return out;
}

}  // namespace orrery::invariants
