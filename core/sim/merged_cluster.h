// MergedCluster merges the recordings of members that ran in separate processes into one cluster view. Each member
// stays in its own world, with its own clock, random values and member numbering, so its actions replay exactly. After
// each step, the merged world shows the result under a common numbering.
// A message between members is in flight until an Arrive action delivers it, or the default schedule if no recording
// says when. A restarted process is another world, and Join switches to it.
//   invariant: a member's world depends only on its own actions.
//   note: a client has the same number in every world, since nothing depends on it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/condition_trace.h"
#include "base/containers/copy_on_write.h"
#include "base/containers/ordered_map.h"
#include "base/containers/sequence.h"
#include "base/result.h"
#include "sim/world.h"

namespace orrery::sim {

struct MergedCluster {
  std::vector<CopyOnWrite<World>> worlds;  // in the order of WorldConfig::worlds
  std::vector<std::size_t> current;        // each member's current index in `worlds`, n1 first
  // The messages sent but not yet arrived, with the merged cluster's member numbers.
  OrderedMap<ChannelId, Sequence<InFlight>> on_way;
  std::vector<NodeId> strangers;  // members without a recording, numbered after the others

  ORRERY_FIELDS(worlds, current, on_way, strangers);
  friend bool operator==(const MergedCluster&, const MergedCluster&) = default;

  // -- called by World. `common` is the merged world, and `own` refers to a member's own world.

  // requires: the configuration has `worlds`, for the members from n1 on
  static void begin(World& common);
  // Reports whether the action concerns only the links, which belong to the merged world.
  static bool is_of_links(const Action& action);
  static Result<void> perform(World& common, const Action& action, std::vector<std::string>* notes);
  static Nanos clock_of(const World& common, std::uint32_t member, Nanos moment);

  // Translates an action from the member's own recording to the merged cluster's numbering.
  static Action common_action(const World& common, std::uint32_t member, Action own);

 private:
  // The parts of a member's world before a step from which the merged world derives its changes.
  struct Before {
    explicit Before(const World& world);

    OrderedMap<ChannelId, ChannelState> channels;
    OrderedMap<EventQueueKey, bool> event_queue;
    OrderedMap<std::uint32_t, CopyOnWrite<client::Client>> clients;
    std::size_t peers;
    std::uint64_t installs;
    std::uint64_t restarts;
  };

  const World& world_of(std::uint32_t member) const { return *worlds[current[member - 1]]; }

  static const raftpb::Message* message_in(const server::Payload& payload);
  static Nanos clock_of(const World& own, Nanos moment);

  // -- merged_cluster_view.cc: member numbering
  NodeId id_of(std::uint32_t no) const;
  // Returns 0 for an unknown ID.
  std::uint32_t number_of(NodeId id) const;
  std::uint32_t common_number(std::uint32_t member, std::uint32_t own) const;
  // Translates a member number of the merged cluster. Returns 0 if `member` does not know that member.
  std::uint32_t own_number(std::uint32_t member, std::uint32_t common) const;
  // The member whose world holds the channel: the receiver, or the sender if the receiver is a client. 0 = none.
  std::uint32_t holder_of(const ChannelId& common) const;
  ChannelId common_channel(std::uint32_t member, ChannelId own) const;
  ChannelId own_channel(std::uint32_t member, ChannelId common) const;

  // -- merged_cluster_view.cc: copying state into the merged world
  void show(World& common, std::uint32_t no, const Before& before);
  void show_plan(World& common, std::uint32_t no);
  void show_member(World& common, std::uint32_t no) const;
  void show_row(World& common, std::uint32_t member, EventQueueKey own, bool is_there) const;
  void show_channel(World& common, const ChannelId& id) const;
  void send(World& common, std::uint32_t member, std::vector<std::string>* notes);

  // -- merged_cluster.cc
  Result<void> perform_in(World& common, std::uint32_t no, const Action& own,
                          std::vector<std::string>* notes);
  Result<void> arrive(World& common, const Arrive& action, std::vector<std::string>* notes);
  Result<void> deliver(World& common, const Deliver& action, std::vector<std::string>* notes);
  Result<void> drop(World& common, const Drop& action);
  Result<void> submit(World& common, const Submit& action, std::vector<std::string>* notes);
  Result<void> crash(World& common, const Crash& action, std::vector<std::string>* notes);
  Result<void> go_on(World& common, std::uint32_t member);
  Result<void> wait(World& common, const Wait& action);
  void wake_up(World& common, std::uint32_t member);
};

}  // namespace orrery::sim
