#include "script/runs/message_matching.h"

#include <algorithm>
#include <optional>
#include <tuple>

namespace orrery::script {

namespace {

// A message's sender, receiver, channel and content digest.
using Route = std::tuple<NodeId, NodeId, server::Channel, Digest>;

struct Occasion {
  RecordStep at;
  Nanos time;
};

using Many = std::map<Route, std::vector<Occasion>>;

// How far a busy process's clock may lag the host's.
constexpr Nanos kLate = millis(50);

// How long a message may be in flight.
constexpr Nanos kOnWay = millis(200);

// Groups messages by route, each group in time order.
Many by_route(const std::vector<RecordedMember>& records, const std::vector<Nanos>& ahead,
              std::vector<Passage> RecordedMember::* which) {
  Many out;
  for (std::size_t i = 0; i < records.size(); ++i) {
    for (const Passage& one : records[i].*which) {
      out[{one.from, one.to, one.channel, one.digest}].push_back(
          {{i, one.step}, one.time + ahead[i].value()});
    }
  }
  for (auto& [route, many] : out) std::ranges::sort(many, {}, &Occasion::time);
  return out;
}

// The minimum delay from one recording to the other, measured with unique messages.
std::optional<std::int64_t> shortest(const Many& sent, const Many& arrived, std::size_t from,
                                     std::size_t to) {
  std::optional<std::int64_t> out;
  for (const auto& [route, many] : arrived) {
    const auto found = many.size() == 1 && many[0].at.record == to ? sent.find(route) : sent.end();
    if (found == sent.end() || found->second.size() != 1) continue;
    if (found->second[0].at.record != from) continue;
    const std::int64_t took = many[0].time - found->second[0].time;
    out = std::min(out.value_or(took), took);
  }
  return out;
}

// Records as lost the unmatched sends that had time to arrive before the recipient's recording ended.
void add_lost_messages(const Many& unmatched, const std::map<NodeId, Nanos>& ends,
                       MatchedMessages& out) {
  for (const auto& [route, left] : unmatched) {
    const auto& [from, to, channel, digest] = route;
    const auto end = ends.find(to);
    if (end == ends.end() || channel == server::Channel::Calls) continue;
    for (const Occasion& one : left) {
      if (one.time + kOnWay.value() >= end->second) continue;
      out.lost[one.at].push_back({.step = one.at.step,
                                  .time = one.time,
                                  .from = from,
                                  .to = to,
                                  .channel = channel,
                                  .digest = digest});
    }
  }
}

}  // namespace

std::vector<Nanos> clock_differences(const std::vector<RecordedMember>& records) {
  const std::vector<Nanos> as_they_are(records.size());
  std::vector<Nanos> out(records.size());
  const Many sent = by_route(records, as_they_are, &RecordedMember::sent);
  const Many arrived = by_route(records, as_they_are, &RecordedMember::arrived);
  for (std::size_t i = 1; i < records.size(); ++i) {
    for (std::size_t known = 0; known < i; ++known) {
      const auto there = shortest(sent, arrived, known, i);
      const auto back = shortest(sent, arrived, i, known);
      if (!there || !back) continue;
      const std::int64_t base = out[known].value();
      const bool agrees = *there - base >= -kLate.value() && *back + base >= -kLate.value();
      // As in NTP, assume that the delay is the same in both directions.
      out[i] = agrees ? Nanos(0) : Nanos(base + (*back - *there) / 2);
      break;
    }
  }
  return out;
}

MatchedMessages match(const std::vector<RecordedMember>& records, const std::vector<Nanos>& ahead) {
  MatchedMessages out;
  std::map<NodeId, Nanos> ends;
  for (std::size_t i = 0; i < records.size(); ++i) {
    Nanos& end = ends[records[i].member()];
    end = std::max(end, records[i].times.back() + ahead[i].value());
  }
  Many sent = by_route(records, ahead, &RecordedMember::sent);
  for (const auto& [route, many] : by_route(records, ahead, &RecordedMember::arrived)) {
    const bool is_call = std::get<server::Channel>(route) == server::Channel::Calls;
    if (!is_call && !ends.contains(std::get<0>(route))) continue;
    std::vector<Occasion>& left = sent[route];
    std::vector<Occasion> lost;
    for (std::size_t i = many.size(); i > 0; --i) {
      if (left.empty()) {
        // The process answers some requests itself.
        if (!is_call) out.from_nobody += i;
        break;
      }
      const Occasion& arrival = many[i - 1];
      const Nanos latest = arrival.time + kLate.value();
      const auto behind = std::ranges::upper_bound(left, latest, {}, &Occasion::time);
      // Leave enough sends for the earlier arrivals, whatever the clocks say.
      const auto by_time = std::max<std::ptrdiff_t>(behind - left.begin() - 1, 0);
      const auto least = static_cast<std::ptrdiff_t>(std::min(i, left.size())) - 1;
      const auto found = left.begin() + std::max(by_time, least);
      out.sent_at[arrival.at] = found->at;
      out.came.insert({found->at, std::get<1>(route)});
      lost.insert(lost.end(), found + 1, left.end());
      left.erase(found, left.end());
    }
    left.insert(left.end(), lost.begin(), lost.end());
  }
  add_lost_messages(sent, ends, out);
  return out;
}

}  // namespace orrery::script
