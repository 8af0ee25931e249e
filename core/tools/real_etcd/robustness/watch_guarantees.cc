#include "real_etcd/robustness/watch_guarantees.h"

#include <algorithm>
#include <array>
#include <optional>
#include <ranges>
#include <set>
#include <span>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"

namespace orrery::robustness {
namespace {

struct WatchBreach {
  std::int64_t time = 0;
  std::string reason;
};

// The first place at which a watch violates a guarantee.
using FirstBreach = std::optional<WatchBreach>;

struct DeliveredEvent {
  const RecordedEvent* event = nullptr;
  std::int64_t time = 0;
};

struct WatchUnderCheck {
  const RecordedWatch* watch = nullptr;
  const MergedLog* log = nullptr;
  std::vector<DeliveredEvent> events = {};  // of all responses
};

RecordedEvent event_of(const ModelChange& change) {
  return {.is_delete = !change.after,
          .key = change.key,
          .value = change.after ? change.after->value : RecordedValue(),
          .revision = change.revision};
}

bool is_event_of(const RecordedEvent& event, const ModelChange& change) {
  return event.revision == change.revision && event.key == change.key &&
         (change.after ? !event.is_delete && event.value == change.after->value : event.is_delete);
}

std::span<const ModelChange> changes_from(const MergedLog& log, std::int64_t revision) {
  return {std::ranges::lower_bound(log.changes, revision, {}, &ModelChange::revision),
          log.changes.end()};
}

// Returns null for an event that is not in the log, which "reliable" reports.
const ModelChange* change_of(const MergedLog& log, const RecordedEvent& event) {
  for (const ModelChange& change : changes_from(log, event.revision)) {
    if (change.revision != event.revision) break;
    if (is_event_of(event, change)) return &change;
  }
  return nullptr;
}

FirstBreach check_ordered(const WatchUnderCheck& one) {
  std::int64_t last = 0;
  for (const auto& [event, time] : one.events) {
    if (event->revision < last) {
      return WatchBreach{time, text("{} arrived after revision {}", to_text(*event), last)};
    }
    last = event->revision;
  }
  return std::nullopt;
}

FirstBreach check_unique(const WatchUnderCheck& one) {
  std::set<std::pair<std::int64_t, std::string_view>> seen;
  for (const auto& [event, time] : one.events) {
    if (!seen.emplace(event->revision, event->key).second) {
      return WatchBreach{time, text("the same event arrived twice: {}", to_text(*event))};
    }
  }
  return std::nullopt;
}

FirstBreach check_atomic(const WatchUnderCheck& one) {
  std::optional<std::int64_t> last;
  for (const RecordedWatchResponse& response : one.watch->responses) {
    if (response.events.empty()) continue;
    if (response.events.front().revision == last) {
      return WatchBreach{response.time, text("the events of revision {} arrived in two responses",
                                             response.events.front().revision)};
    }
    last = response.events.back().revision;
  }
  return std::nullopt;
}

FirstBreach check_bookmarkable(const WatchUnderCheck& one) {
  std::int64_t bookmark = 0;
  std::int64_t last = 0;  // of an event or a progress notification
  for (const RecordedWatchResponse& response : one.watch->responses) {
    for (const RecordedEvent& event : response.events) {
      last = event.revision;
      if (event.revision > bookmark) continue;
      return WatchBreach{response.time,
                         text("{} arrived after a progress notification for revision {}",
                              to_text(event), bookmark)};
    }
    if (!response.is_progress) continue;
    if (response.revision < last) {
      return WatchBreach{response.time,
                         text("a progress notification for revision {} arrived after revision {}",
                              response.revision, last)};
    }
    bookmark = last = response.revision;
  }
  return std::nullopt;
}

FirstBreach check_filter(const WatchUnderCheck& one) {
  for (const auto& [event, time] : one.events) {
    if (!one.watch->covers(event->key)) {
      return WatchBreach{time, text("{} is not among the watched keys", to_text(*event))};
    }
  }
  return std::nullopt;
}

// A watch from the current revision starts wherever its first response says.
std::int64_t first_revision(const RecordedWatch& watch) {
  if (watch.start_revision != 0) return watch.start_revision;
  for (const RecordedWatchResponse& response : watch.responses) {
    if (!response.events.empty()) return response.events.front().revision;
    if (response.is_progress) return std::min(response.revision, INT64_MAX - 1) + 1;
  }
  return 0;
}

// Walks through the changes that a watch must receive.
class ExpectedChanges {
 public:
  explicit ExpectedChanges(const WatchUnderCheck& one)
      : watch_(*one.watch), rest_(changes_from(*one.log, first_revision(*one.watch))) {}

  // Returns null at the end of the log.
  const ModelChange* peek() {
    while (!rest_.empty() && !watch_.covers(rest_.front().key)) pop();
    return rest_.empty() ? nullptr : &rest_.front();
  }

  void pop() { rest_ = rest_.subspan(1); }

 private:
  const RecordedWatch& watch_;
  std::span<const ModelChange> rest_;
};

std::string unexpected_text(const MergedLog& log, const RecordedEvent& event,
                            const ModelChange* expected) {
  if (change_of(log, event) == nullptr) return text("{} is not in the log", to_text(event));
  if (expected == nullptr)
    return text("{} arrived, but the log has no more events for this watch", to_text(event));
  return text("the next event in the log is {}, but {} arrived", to_text(event_of(*expected)),
              to_text(event));
}

// The last event or progress notification promises that everything up to its revision was delivered.
FirstBreach check_reliable(const WatchUnderCheck& one) {
  ExpectedChanges expected(one);
  for (const auto& [event, time] : one.events) {
    const ModelChange* const next = expected.peek();
    if (next == nullptr && !one.log->knows(event->revision)) return std::nullopt;
    if (next == nullptr || !is_event_of(*event, *next)) {
      return WatchBreach{time, unexpected_text(*one.log, *event, next)};
    }
    expected.pop();
  }
  const auto newest_first = std::views::reverse(one.watch->responses);
  const auto last = std::ranges::find_if(newest_first, [](const auto& response) {
    return response.is_progress || !response.events.empty();
  });
  const ModelChange* const next = expected.peek();
  if (last == newest_first.end() || next == nullptr) return std::nullopt;
  const std::int64_t reached = last->is_progress ? last->revision : last->events.back().revision;
  if (next->revision > reached) return std::nullopt;
  return WatchBreach{
      last->time, text("the watch reached revision {}, but did not receive the event {}", reached,
                       to_text(event_of(*next)))};
}

FirstBreach check_resumable(const WatchUnderCheck& one) {
  if (one.watch->start_revision == 0 || one.events.empty()) return std::nullopt;
  const auto& [event, time] = one.events.front();
  const ModelChange* const first = ExpectedChanges(one).peek();
  if (first == nullptr || is_event_of(*event, *first)) return std::nullopt;
  return WatchBreach{time, text("the watch's first event is {} instead of {}", to_text(*event),
                                to_text(event_of(*first)))};
}

// After a compaction, etcd may omit the previous value.
FirstBreach check_previous(const WatchUnderCheck& one) {
  for (const auto& [event, time] : one.events) {
    const ModelChange* const change = event->previous ? change_of(*one.log, *event) : nullptr;
    if (change == nullptr || !event->previous) continue;
    if (change->before && is_same_record(*event->previous, *change->before)) continue;
    return WatchBreach{
        time, text("{} has the previous value {}, but the log has {}", to_text(*event),
                   to_text(*event->previous), change->before ? to_text(*change->before) : "none")};
  }
  return std::nullopt;
}

FirstBreach check_is_create(const WatchUnderCheck& one) {
  for (const auto& [event, time] : one.events) {
    const ModelChange* const change = change_of(*one.log, *event);
    if (change == nullptr || event->is_create != change->before.has_value()) continue;
    return WatchBreach{time,
                       text("{} is {}", to_text(*event),
                            event->is_create ? "marked as a creation, but the key existed"
                                             : "not marked as a creation, but the key is new")};
  }
  return std::nullopt;
}

struct WatchGuaranteeRow {
  const char* name;
  const char* promise;
  bool needs_log;
  FirstBreach (*check)(const WatchUnderCheck&);
};

constexpr std::array<WatchGuaranteeRow, 9> kGuarantees{{
    {"ordered", "events arrive in revision order", false, check_ordered},
    {"unique", "no event arrives twice", false, check_unique},
    {"reliable", "events match the log, with none missing or added", true, check_reliable},
    {"atomic", "all events of a revision arrive in one response", false, check_atomic},
    {"resumable", "a watch starts at the requested revision", true, check_resumable},
    {"bookmarkable", "progress notifications and events arrive in revision order", false,
     check_bookmarkable},
    {"prev-kv", "previous values match the log", true, check_previous},
    {"is-create", "a put is marked as a creation if and only if its key is new", true,
     check_is_create},
    {"filter", "events arrive only for watched keys", false, check_filter},
}};

WatchUnderCheck prepare(const RecordedWatch& watch, const MergedLog& log) {
  WatchUnderCheck out{.watch = &watch, .log = &log};
  for (const RecordedWatchResponse& response : watch.responses) {
    for (const RecordedEvent& event : response.events)
      out.events.push_back({&event, response.time});
  }
  return out;
}

bool is_covered_by_log(const WatchUnderCheck& one) {
  const auto knows_event = [&](const DeliveredEvent& it) {
    return one.log->knows(it.event->revision);
  };
  const auto knows_progress = [&](const RecordedWatchResponse& it) {
    return !it.is_progress || one.log->knows(it.revision);
  };
  return std::ranges::all_of(one.events, knows_event) &&
         std::ranges::all_of(one.watch->responses, knows_progress);
}

ReportCheck check_guarantee(const WatchGuaranteeRow& row, const RecordedHistory& history,
                            const std::vector<WatchUnderCheck>& watches) {
  ReportCheck out{.name = row.name, .outcome = CheckOutcome::Passed, .detail = row.promise};
  for (const WatchUnderCheck& one : watches) {
    if (FirstBreach breach = row.check(one)) {
      out.violations.push_back({.time = breach->time,
                                .client = one.watch->client,
                                .subject = to_text(history, *one.watch),
                                .reason = std::move(breach->reason)});
    }
  }
  std::ranges::stable_sort(out.violations, {}, &ReportViolation::time);
  if (!out.violations.empty()) {
    out.outcome = CheckOutcome::Violated;
    out.detail =
        text("in {} of {}", out.violations.size(), count_text(watches.size(), "watch", "watches"));
  } else if (!history.unread_watches.empty()) {
    out.outcome = CheckOutcome::Incomplete;
    out.detail = "some watches in the client files could not be read";
  } else if (watches.empty()) {
    out.outcome = CheckOutcome::NothingToCheck;
    out.detail = "no watch was recorded";
  } else if (row.needs_log && !std::ranges::all_of(watches, is_covered_by_log)) {
    const MergedLog& log = *watches.front().log;
    out.outcome = CheckOutcome::Incomplete;
    out.detail = text("not checked after revision {}: {}", log.revision, log.gap);
  }
  return out;
}

}  // namespace

std::vector<ReportCheck> check_watches(const RecordedHistory& history, const MergedLog& log) {
  std::vector<WatchUnderCheck> watches;
  watches.reserve(history.watches.size());
  for (const RecordedWatch& watch : history.watches) watches.push_back(prepare(watch, log));
  std::vector<ReportCheck> out;
  out.reserve(kGuarantees.size());
  for (const auto& row : kGuarantees) out.push_back(check_guarantee(row, history, watches));
  return out;
}

}  // namespace orrery::robustness
