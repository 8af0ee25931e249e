// DelayedMessages lets later messages overtake earlier ones. The simulator's channels are FIFO, so a delayed message is
// moved to the back of its channel (a Duplicate and a Drop), and a channel is held while it has only delayed messages.
// These are ordinary actions, so a run with reordering is saved and replayed like any other.
#pragma once

#include <limits>
#include <map>
#include <set>

#include "course/raft_grader/test_cluster.h"

namespace orrery::course::raft_grader {

class DelayedMessages {
 public:
  static constexpr Duration kUntilReleased = std::numeric_limits<Duration>::max();

  // `until` is a time of the simulation.
  void delay(const sim::MessageId& message, Duration until) { until_[message] = until; }
  // Leaves the message in its place and delays a copy of it.
  void delay_copy(TestCluster& cluster, const sim::MessageId& message, Duration until);
  // Delays every message on the channel, including later ones.
  void block(const sim::ChannelId& channel) { blocked_.insert(channel); }
  void release(const sim::ChannelId& channel);
  void release_all();

  bool is_delayed(const sim::MessageId& message) const;
  // Call before each step, so that the default schedule delivers no delayed message.
  void arrange(TestCluster& cluster);

 private:
  // Returns false if the channel has nothing but delayed messages.
  bool let_overtake(TestCluster& cluster, const sim::ChannelId& channel);

  std::map<sim::MessageId, Duration> until_;
  std::set<sim::ChannelId> blocked_;
  std::set<sim::ChannelId> held_;  // by a Hold action
};

inline sim::ChannelId channel_of(const sim::MessageId& message) {
  return {message.from, message.to, message.channel};
}

}  // namespace orrery::course::raft_grader
