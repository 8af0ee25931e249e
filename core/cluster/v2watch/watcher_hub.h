// Hub implements a member's v2 watch: the event history and the long polls waiting for the next event. The history
// starts recording at the first request, so it costs nothing when unused. An event answers the polls on its key and
// the recursive polls on its parent paths. Each poll is answered once, and its client must then poll again.
//   invariant: polls_ and by_key_ hold the same polls.
//   from: etcd v2store watcher_hub.go (watcherHub.watch, notify)
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "v2watch/messages.h"

namespace orrery::v2watch {

// Identifies a long poll by its client and the client's number for the watcher.
struct PollKey {
  std::uint32_t client = 0;
  std::uint64_t poll = 0;

  ORRERY_FIELDS(client, poll);
  friend auto operator<=>(const PollKey&, const PollKey&) = default;
};

// A member's v2 watch statistics since it started.
struct HubCounters {
  std::uint64_t requests = 0;
  std::uint64_t answers = 0;
  std::uint64_t cleared = 0;  // answers with error 401
  std::uint64_t asked = 0;    // waiting polls that were checked, summed over all events

  ORRERY_FIELDS(requests, answers, cleared, asked);
  friend bool operator==(const HubCounters&, const HubCounters&) = default;
};

using PollAnswer = std::pair<PollKey, V2WatchResponse>;

class Hub {
 public:
  // Reports whether any client has ever polled this member.
  bool open() const { return history_.has_value(); }

  // requires: open()
  const EventHistory& history() const { return *history_; }

  // Answers a long poll from the history, or returns nothing and keeps it waiting. `revision` is the v3 store's.
  // requires: its verb is Wait
  std::optional<V2WatchResponse> poll(PollKey poll_key, const V2WatchRequest& request,
                                      std::int64_t revision);

  // Records a finished transaction's events, and returns the answers to the polls that were waiting for them.
  std::vector<PollAnswer> notify(const std::vector<mvccpb::Event>& events);

  // Removes a poll whose connection has closed.
  void forget(PollKey poll_key);

  void count_read() { ++counters_.requests, ++counters_.answers; }

  const OrderedMap<PollKey, V2WatchRequest>& waiting() const { return polls_; }

  const HubCounters& counters() const { return counters_; }

  ORRERY_FIELDS(history_, polls_, by_key_, counters_);
  friend bool operator==(const Hub&, const Hub&) = default;

 private:
  std::vector<PollKey> waiting_for(const OldEvent& event);

  std::optional<EventHistory> history_;
  OrderedMap<PollKey, V2WatchRequest> polls_;
  OrderedMap<std::pair<Blob, PollKey>, bool> by_key_;  // the waiting polls by key; true = recursive
  HubCounters counters_;
};

}  // namespace orrery::v2watch
