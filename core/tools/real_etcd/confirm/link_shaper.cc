#include "real_etcd/confirm/link_shaper.h"

#include <algorithm>
#include <utility>

#include "base/big_endian.h"
#include "base/seeded_random.h"

namespace orrery::real_etcd {

// A falling latency must not let later bytes overtake earlier ones.
void LinkShaper::push_in_order(std::string bytes, Moment due) {
  newest_due_ = std::max(newest_due_, due);
  if (!bytes.empty()) queue_.emplace(newest_due_, std::move(bytes));
}

void LinkShaper::push_messages(const sim::LinkQuality& quality, Moment due) {
  constexpr std::size_t kLengthBytes = 8;
  constexpr std::uint64_t kLongestDetour = 200;  // units: milliseconds; two heartbeat intervals
  while (messages_.size() >= kLengthBytes) {
    const std::uint64_t size = from_big_endian(messages_.substr(0, kLengthBytes)).value_or(0);
    if (messages_.size() - kLengthBytes < size) return;
    std::string chunk = net::http_chunk(messages_.substr(0, kLengthBytes + size));
    messages_.erase(0, kLengthBytes + size);
    const std::uint64_t random = draw(seed_, Purpose::Fault, 0, draws_++);
    if (below(random, 100) < quality.loss) continue;
    if (below(combine(random, 1), 100) >= quality.reorder) {
      push_in_order(std::move(chunk), due);
      continue;
    }
    const std::chrono::milliseconds detour(below(combine(random, 2), kLongestDetour));
    queue_.emplace(std::max(due, newest_due_) + detour, std::move(chunk));
  }
}

bool LinkShaper::push(std::string_view bytes, const sim::LinkQuality& quality, Moment now) {
  if (bytes.empty()) return true;
  const Moment due = now + std::chrono::nanoseconds(quality.latency.value());
  unread_ += bytes;
  if (expects_messages_ && !response_.has_head()) {
    if (!response_.read_head(unread_)) return unread_.size() <= net::kLongestHead;
    push_in_order(response_.head().text, due);
  }
  // Any response but a stream is an error, such as the one that tells a member of its removal.
  if (!response_.is_chunked()) {
    push_in_order(std::exchange(unread_, {}), due);
    return true;
  }
  if (!response_.read_body(unread_, messages_)) return false;
  push_messages(quality, due);
  return !response_.is_whole();
}

std::string LinkShaper::take_due(Moment now) {
  std::string out;
  for (; !queue_.empty() && queue_.begin()->first <= now; queue_.erase(queue_.begin())) {
    out += queue_.begin()->second;
  }
  return out;
}

}  // namespace orrery::real_etcd
