#include "course/raft_grader/delayed_messages.h"

#include <algorithm>
#include <utility>

namespace orrery::course::raft_grader {

void DelayedMessages::delay_copy(TestCluster& cluster, const sim::MessageId& message,
                                 Duration until) {
  if (!cluster.perform(sim::Duplicate{.message = message})) return;
  sim::MessageId copy = message;
  copy.number = cluster.world().network().channels().find(channel_of(message))->sent;
  delay(copy, until);
}

void DelayedMessages::release(const sim::ChannelId& channel) {
  blocked_.erase(channel);
  std::erase_if(until_, [&](const auto& one) { return channel_of(one.first) == channel; });
}

void DelayedMessages::release_all() {
  blocked_.clear();
  until_.clear();
}

bool DelayedMessages::is_delayed(const sim::MessageId& message) const {
  return until_.contains(message) || blocked_.contains(channel_of(message));
}

bool DelayedMessages::let_overtake(TestCluster& cluster, const sim::ChannelId& channel) {
  const auto id_of = [&](const sim::InFlight& one) {
    return sim::MessageId{channel.from, channel.to, channel.channel, one.number};
  };
  const auto is_late = [&](const sim::InFlight& one) { return until_.contains(id_of(one)); };
  const sim::Network& network = cluster.world().network();
  if (std::ranges::all_of(network.channels().find(channel)->queue, is_late)) return false;
  while (!cluster.found() && is_late(*network.front(channel))) {
    const sim::MessageId first = id_of(*network.front(channel));
    delay_copy(cluster, first, until_[first]);
    until_.erase(first);
    cluster.perform(sim::Drop{.message = first});
  }
  return true;
}

void DelayedMessages::arrange(TestCluster& cluster) {
  std::erase_if(until_, [&](const auto& one) {
    return one.second <= cluster.now() || cluster.world().network().find(one.first) == nullptr;
  });
  std::set<sim::ChannelId> affected;
  for (const auto& [message, until] : until_) affected.insert(channel_of(message));
  std::set<sim::ChannelId> to_hold = blocked_;
  for (const sim::ChannelId& channel : affected) {
    if (!blocked_.contains(channel) && !let_overtake(cluster, channel)) to_hold.insert(channel);
  }
  for (const sim::ChannelId& channel : to_hold) {
    if (!held_.contains(channel)) cluster.perform(sim::Hold{.what = channel});
  }
  for (const sim::ChannelId& channel : held_) {
    if (!to_hold.contains(channel)) cluster.perform(sim::ReleaseHold{.what = channel});
  }
  held_ = std::move(to_hold);
}

}  // namespace orrery::course::raft_grader
