#include "v2watch/watcher_hub.h"

#include <algorithm>

#include "base/assert.h"

namespace orrery::v2watch {

std::optional<V2WatchResponse> Hub::poll(PollKey poll_key, const V2WatchRequest& request,
                                         std::int64_t revision) {
  check(request.verb == V2Verb::Wait, "a poll waits");
  if (!open()) history_ = EventHistory(revision + 1);
  ++counters_.requests;
  forget(poll_key);
  // A waitIndex of 0 asks for the next event.
  const std::int64_t from = request.index == 0 ? history_->last_index() + 1 : request.index;
  const Scan scan = history_->scan(request.key, request.recursive, from);
  if (scan.cleared || scan.event) {
    ++counters_.answers;
    counters_.cleared += scan.cleared ? 1U : 0U;
    return V2WatchResponse{.poll = poll_key.poll,
                           .etcd_index = history_->last_index(),
                           .event = scan.event,
                           .cleared = scan.cleared,
                           .nodes = {}};
  }
  polls_.put(poll_key, request);
  by_key_.put({request.key, poll_key}, request.recursive);
  return std::nullopt;
}

void Hub::forget(PollKey poll_key) {
  const V2WatchRequest* known = polls_.find(poll_key);
  if (known == nullptr) return;
  by_key_.erase(std::pair{known->key, poll_key});
  polls_.erase(poll_key);
}

// Finds the polls on the key and its prefixes. For "a/b/c", those are "", "a/", "a", "a/b/" and "a/b".
std::vector<PollKey> Hub::waiting_for(const OldEvent& event) {
  const BytesView key = event.key;
  std::vector<PollKey> out;
  for (std::size_t length = 0; length <= key.size(); ++length) {
    const bool border =
        length == 0 || length == key.size() || key[length] == '/' || key[length - 1] == '/';
    if (!border) continue;
    const Blob above(key.substr(0, length));
    for (auto it = by_key_.lower_bound(std::pair{above, PollKey{}});
         it != by_key_.end() && it->first.first == above; ++it) {
      ++counters_.asked;
      const V2WatchRequest& request = *polls_.find(it->first.second);
      if (concerns(above, it->second, key) && request.index <= event.index) {
        out.push_back(it->first.second);
      }
    }
  }
  std::ranges::sort(out);
  return out;
}

std::vector<PollAnswer> Hub::notify(const std::vector<mvccpb::Event>& events) {
  std::vector<PollAnswer> out;
  if (!open()) return out;
  for (const mvccpb::Event& event : events) {
    const OldEvent old = history_->add(event);
    for (const PollKey poll_key : waiting_for(old)) {
      ++counters_.answers;
      forget(poll_key);
      out.emplace_back(poll_key, V2WatchResponse{.poll = poll_key.poll,
                                                 .etcd_index = old.index,
                                                 .event = old,
                                                 .cleared = {},
                                                 .nodes = {}});
    }
  }
  return out;
}

}  // namespace orrery::v2watch
