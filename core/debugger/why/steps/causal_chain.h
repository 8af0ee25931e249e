// Traces a step back to the earlier steps that caused it.
// The cause of a delivery is the step that sent the message. The cause of a lane's step is the step that gave it the
// work: an append, a commit or a request. Steps that merely happened earlier are not causes.
//   units: a step is identified by the timeline position that it leads to
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "narration/step_context.h"
#include "sim/world_lookups.h"
#include "trace/request_trace.h"
#include "trace/run_past.h"
#include "trace/step_subject.h"

namespace orrery::narration {

using trace::of_member;

class CausalChain {
 public:
  // `past` must outlive this object.
  explicit CausalChain(trace::RunPast& past) : past_(past) {}

  // Returns the direct causes of a step. There are none for most user actions and timers. In a batch, it stays with
  // the subject of the later step that had this one as its cause.
  std::vector<std::size_t> causes_of(std::size_t position);
  // Returns the fact behind the error or failed compare that the step carries, if it carries one. deciding_fact.cc
  std::optional<trace::DecidingFact> deciding_fact(std::size_t position);

  const sim::World& at(std::size_t position) { return past_.world_at(position); }
  sim::Action action(std::size_t position) const { return past_.run().action_before(position); }

 private:
  using Steps = std::vector<std::size_t>;  // 0 stands for an unknown step

  static void append(Steps& steps, const Steps& more);
  const server::VolatileState* memory(std::size_t position, std::uint32_t member);

  // Finds the step before `position` that made the fact true of the member's volatile state.
  template <class Fact>
  std::size_t earlier(std::size_t position, std::uint32_t member, const Fact& fact) {
    return past_.since_on(member, position - 1, fact);
  }
  std::size_t logged(std::size_t position, std::uint32_t member, raft::EntryId entry);
  std::size_t logged_of_batch(std::size_t position, std::uint32_t member,
                              const raftpb::Entry& last);
  std::size_t committed(std::size_t position, std::uint32_t member, Index entry);
  std::size_t compacted(std::size_t position, std::uint32_t member, std::int64_t revision);
  std::size_t watched(std::size_t position, std::uint32_t member, watch::WatcherKey watcher_key);

  Steps of_step(std::size_t position);
  std::size_t of_late_commit(std::size_t position, const sim::MessageId& message, std::size_t sent);
  Steps of_arrival(std::size_t position, const sim::MessageId& message);
  std::size_t of_message(std::size_t position, const sim::MessageId& message);
  std::size_t last_message(std::size_t position, const server::Address& from,
                           const server::Address& to) const;
  Steps of_lane(std::size_t position, const sim::RunLane& run);
  Steps of_read_lane(std::size_t position, std::uint32_t member);
  std::size_t of_raft_lane(std::size_t position, std::uint32_t member);
  std::size_t back_since(std::size_t position, std::uint32_t member, std::uint32_t other);
  std::size_t ready_before(std::size_t position, std::uint32_t member);
  std::size_t of_message_to_send(std::size_t position, std::uint32_t member,
                                 const raftpb::Message& message);
  Steps of_apply_lane(std::size_t position, std::uint32_t member);
  Steps of_tick(std::size_t position, std::uint32_t member);
  Steps hindrances(std::size_t position, std::uint32_t member);
  Steps of_handler(std::size_t position, std::uint32_t member, std::uint64_t no);
  Steps of_watcher_behind(std::size_t position, std::uint32_t member);
  Steps of_watch_lane(std::size_t position, const sim::RunLane& lane);
  Steps of_client(std::size_t position, const sim::ClientTimeout& late);
  std::size_t of_client_notification(std::size_t position, const server::Payload& payload,
                                     std::uint32_t client);
  Steps of_lost_entries(std::size_t position);
  std::size_t of_refusal(std::size_t position, std::uint32_t member, Errc why);
  std::size_t stopped_reading(std::size_t position, std::uint32_t client);
  std::size_t of_act(std::size_t position);
  std::size_t of_reply(std::size_t position, std::uint32_t member);
  std::size_t of_program_lane(std::size_t position, const sim::RunLane& run);
  std::optional<trace::DecidingFact> fact_of_request(std::size_t begun, std::size_t position);
  std::optional<trace::DecidingFact> fact_on_member(const StepScene& scene, std::size_t position);

  struct Carried {
    trace::StepSubject subject;
    Blob proposal;  // the entry's data, while it is on its way to the leader
  };

  trace::RunPast& past_;                    // not state
  std::map<std::size_t, Carried> carried_;  // by step
  Carried current_;
};

}  // namespace orrery::narration
