// Lists the places in which work waits between two steps, and reads their items from a world. A hand-over is an item
// that one step puts and another takes. Items are derived from the state, so the member has no code for them and no
// digest has them.
//
// To make the debugger follow a new queue, add it to Queue, read it in queues.cc or backlogs.cc, and name it in
// flow_text.cc.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "debugger/flow/cargo.h"

namespace orrery::flow {

// Of the items that a step puts, the one in the earliest of these says most about the step.
enum class Queue : std::uint8_t {
  NewEntries,        // in Raft's log, and in no Ready yet
  CommittedEntries,  // the same
  ApplyJobs,
  Network,
  Victims,
  EventChannel,
  Unsynced,
  Readers,      // handlers that wait for the read loop's next round
  ReadStates,   // in Raft
  ReadIndexes,  // passed on to the read loop
  RaftMessages,
  RaftReplies,  // they wait for the fsync
  WatchRequests,
  ControlChannel,
  Connection,
  Responses,
  CompactJobs,
  SnapshotJobs,
  SnapshotsToSend,
  ReceivedSnapshots,
  Handlers,     // those that wait for no other goroutine
  RaftChanges,  // anything for a Ready, such as a new term alone
  InHand,       // what a goroutine keeps from one phase to the next
  // These wait while their work goes on elsewhere.
  Waiters,  // handlers
  OpenCalls,
  OpenWatches,  // those that are being created
};

struct WorkItem {
  Queue queue = Queue::Network;
  server::Address at;  // whose queue it is; a packet's sender
  // Together with the two above, these identify it. Log entries have their term and a range of indexes.
  std::uint64_t group = 0;
  std::uint64_t first = 0;
  std::uint64_t last = first;

  Cargoes cargo = {};
  std::string_view name = {};  // "MsgApp", "put"; a literal
  server::Address to = {};     // of a message

  bool overlaps(const WorkItem& other) const {
    return queue == other.queue && at == other.at && group == other.group && first <= other.last &&
           other.first <= last;
  }
  bool only_waits() const { return queue >= Queue::Waiters; }
};

// The queues that one step can change. Reading no others keeps a step cheap among thousands of watchers or calls.
struct QueueScope {
  server::Address at;
  std::optional<server::LaneId> lane = {};
  std::uint64_t stream = 0;  // the member's number for it
  std::vector<watch::WatcherKey> watchers = {};
  bool has_watches = false;               // for a client
  std::vector<std::uint64_t> calls = {};  // a member's handlers, or a client's calls
  // Any goroutine but the Raft loop only appends to Raft's outgoing messages.
  std::size_t first_message = 0;
  std::size_t first_reply = 0;
};

// The handlers or open calls before a step. Only afterward is it known which of them the step has changed.
class CallsBefore {
 public:
  CallsBefore(const sim::World& world, const server::Address& at);
  // Adds the changed ones to the scope, and their former items to `before`.
  void add_changed(const sim::World& after, QueueScope& scope, std::vector<WorkItem>& before) const;

 private:
  OrderedMap<std::uint64_t, server::HandlerLane> handlers_;
  OrderedMap<std::uint64_t, bool> calls_;
};

QueueScope scope_of(const sim::World& before, const sim::Action& action);
// All but packets, sorted. It may be called between two lines of a step.
std::vector<WorkItem> items_in(const sim::World& world, const QueueScope& scope);
// The same without those of Backlogs, and in any order.
std::vector<WorkItem> items_outside_backlogs(const sim::World& world, const QueueScope& scope);
void sort_items(std::vector<WorkItem>& items);
// The items of `all`, or the parts of their ranges, that `others` lacks. requires: both are sorted
std::vector<WorkItem> without(const std::vector<WorkItem>& all,
                              const std::vector<WorkItem>& others);
// requires: `all` is sorted
bool has_part_of(const std::vector<WorkItem>& all, const WorkItem& item);
// Whether the item stands for the lane itself, whose every phase takes it and, unless it is the last, puts it again.
bool is_held_by(const WorkItem& item, const server::LaneId& lane);
// Whether the lane has begun some work that it has not finished.
bool is_at_work(const server::VolatileState& memory, const server::LaneId& lane);

// A packet that never entered the network has the number 0.
WorkItem packet_item(const sim::World& world, const sim::ChannelId& channel, std::uint64_t number,
                     const server::Payload& payload);

}  // namespace orrery::flow
