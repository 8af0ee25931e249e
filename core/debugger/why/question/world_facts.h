// Reads from one world the facts that questions are about. A question and the check of its outcome on a replay use the
// same functions, so that they agree about what happened.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "sim/world.h"
#include "why/question/outcome.h"

namespace orrery::explain {

// Whether a copy of the world that simply goes on meets the condition within this time. The scenario's later lines are
// not played.
template <class Predicate>
bool comes_about(sim::World world, Nanos within, const Predicate& holds) {
  constexpr int kMaxSteps = 2'000;
  const Nanos end = world.now() + within.value();
  for (int i = 0; i < kMaxSteps && world.now() < end; ++i) {
    const std::optional<sim::Action> action = world.next();
    if (!action || !world.perform(*action)) break;
    if (holds(std::as_const(world))) return true;
  }
  return false;
}

// -- members

// The newest leader, if a quorum follows it and has recently heard from it. Otherwise 0.
std::uint32_t steady_leader(const sim::World& world);
// The running member that has applied most, or 0.
std::uint32_t furthest_member(const sim::World& world);
// The named member, or else the one that has applied most. Errors: NotFound, if it is down or runs no etcd.
Result<std::uint32_t> member_to_ask(const sim::World& world, std::uint32_t named);
// How many snapshots have been sent to the member.
std::int64_t snapshots_sent_to(const sim::World& world, std::uint32_t member);
// How many committed entries near `index` have this description, on the member that has most.
std::int64_t count_committed(const sim::World& world, Index index, const std::string& description);

// -- calls

struct FoundCall {
  std::uint32_t client = 0;
  std::uint64_t number = 0;
  const client::Call* call = nullptr;  // not state: points into a world

  explicit operator bool() const { return call != nullptr; }
};

// The matching call that was made last.
template <class Predicate>
FoundCall last_call(const sim::World& world, const Predicate& matches) {
  FoundCall out;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) {
      if ((!out || call.invoked >= out.call->invoked) && matches(call)) out = {no, number, &call};
    }
  }
  return out;
}

// The last call that succeeded and whose request matches.
template <class Predicate>
FoundCall last_success(const sim::World& world, const Predicate& matches) {
  return last_call(world, [&](const client::Call& call) {
    return call.answer && !call.answer->error && matches(call.request);
  });
}

const client::Call* find_call(const sim::World& world, std::uint32_t client, std::uint64_t number);
// The revision of an acknowledged write, or 0 for any other call.
std::int64_t acknowledged_revision(const client::Call& call);
// Whether the call is a deletion that found no key, or a transaction that succeeded without a write.
bool has_changed_nothing(const client::Call& call);
bool range_covers(const Blob& key, const Blob& range_end, const Blob& candidate);
// Whether the request writes a key of the range.
bool writes_into(const rpc::Request& request, const Blob& key, const Blob& range_end);
// Whether the call waits, timed out or lost its connection.
bool is_unanswered(const client::Call& call);
// Whether the response says that the lease does not exist.
bool has_found_no_lease(const client::Call& call);
// The lease that a put attaches its key to, or that a request about leases names. Otherwise 0.
LeaseId lease_named_by(const rpc::Request& request);
// A write to the keys of a successful read that was acknowledged before the read began, but that it did not see.
FoundCall write_missed_by(const sim::World& world, const client::Call& read);
// The call that was granted this lease.
FoundCall grant_of(const sim::World& world, LeaseId id);

// -- keys and watches

std::optional<mvccpb::KeyValue> key_on(const server::VolatileState& memory, const Blob& key,
                                       std::int64_t revision);
// The revision of the last deletion of a key that exists again, if the store has kept it. Otherwise 0.
std::int64_t last_tombstone(const server::VolatileState& memory, const mvccpb::KeyValue& kv);
// The last acknowledged deletion that removed the key, as far as the clients' calls show.
FoundCall last_deletion_of(const sim::World& world, const Blob& key);
// Whether the call put the key, alone or in a transaction, and was acknowledged.
bool has_put(const client::Call& call, const Blob& key);
// "k is absent", "k = v", "k = v with a lease"
std::string key_state_text(const server::VolatileState& memory, const Blob& key);

const client::Watch* find_watch(const sim::World& world, std::uint32_t client,
                                std::uint64_t number);
// The events of the key that the client has read, the oldest first. An empty key means any.
std::vector<mvccpb::Event> events_of(const client::Watch& watch, const Blob& key = {});
// Two events with one key and revision, or else the last two in a row that give a key the same value.
std::optional<std::pair<mvccpb::Event, mvccpb::Event>> repetition_in(
    const std::vector<mvccpb::Event>& events);
// 0 while the member has not confirmed a watch that starts now.
std::int64_t first_wanted_revision(const client::Watch& watch);
// The oldest change that the watch should deliver and that its client has not read. An empty key means any.
std::optional<mvccpb::Event> first_missing_event(const sim::World& world,
                                                 const client::Watch& watch, const Blob& key = {});
// Whether the watch's client is about to read the event, if the run simply goes on.
bool is_on_its_way(const sim::World& world, std::uint32_t client, std::uint64_t watch,
                   const mvccpb::Event& event, Nanos within = millis(50));
// The recent changes of any key that the client has not read from this watch, in no order.
std::vector<mvccpb::Event> changes_not_received(const sim::World& world,
                                                const client::Watch& watch);
// The type and value of an event. With the key, it identifies the event across replays.
std::string event_summary(const mvccpb::Event& event);
std::int64_t count_received(const client::Watch& watch, const Blob& key,
                            const std::string& summary);

// Whether a disk was damaged or the cluster restored, so that a store may never get back what clients have seen.
bool has_lost_data(const sim::World& world);

}  // namespace orrery::explain
