// The steps of a round in the order in which they run, then the loop itself, and last what it waits for.
#include "server/reads/read_lane.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/assert.h"
#include "base/big_endian.h"
#include "base/safety_rules.h"
#include "server/context.h"

namespace orrery::server {
namespace {

using ReadPhase = ReadLane::Phase;

// -- Asking

// A request carries some bytes, its context, which Raft returns with the answer. Ours are a request ID.
Blob context_of(std::uint64_t id) {
  return Blob(big_endian(id));
}

// Each retry needs a new ID. If one were reused, delayed heartbeat replies to the first request could confirm the
// second, and with it newer reads, on a leader that has since been deposed.
std::uint64_t next_id(Context& context) {
  std::vector<std::uint64_t>& ids = context.memory.read.ids;
  /// Bug #20418: a retry has the same ID as the first try. So `ids.size()` stays at 1.
  if (context.has_bug(Bug::ReadindexReusesRequestId) && !ids.empty()) return ids.back();
  ids.push_back(++context.memory.next_request_id);
  return ids.back();
}

// Raft answers a sole voter at once, even before it has committed an entry in its term, so after a crash the index
// could precede acknowledged writes. etcd opens its port only after such a commit. A simulated client can arrive
// earlier, so the request is left to a retry.
bool may_ask(const Context& context) {
  const raft::Raft& raft = context.memory.raft;
  const bool alone = raft.is_leader() && raft.cluster().is_singleton();
  const raft::Log& log = raft.log();
  /// True if there are other voters, or the only one has committed an entry of its own term.
  return !alone || log.term_or_zero(log.committed()) == raft.term();
}

// A follower's Raft passes the request on to the leader. The answer comes in a Ready, and from there to `read_states`.
void ask_for_read_index(Context& context) {
  VolatileState& memory = context.memory;
  ReadLane& lane = memory.read;
  lane.retry_at = context.now() + context.settings().calls.read_index_retry.value();
  /// Bug #12680: there is no retry, so a dropped request fails only when it times out.
  if (context.has_bug(Bug::ReadindexDroppedUntilTimeout)) lane.retry_at = lane.give_up_at;
  if (!may_ask(context)) return;
  const std::uint64_t id = next_id(context);
  memory.raft.read_index(raft_io(context), context_of(id));
  after_raft(context);
}

// -- Waiting for the answer

// Returns the answer to any request of this round, or null. An answer to an earlier round must not count: its index
// may precede a write that was acknowledged before these readers arrived.
const raft::ReadState* answer_for(const VolatileState& memory) {
  for (const raft::ReadState& state : memory.read_states) {
    for (const std::uint64_t id : memory.read.ids) {
      if (state.context == context_of(id)) return &state;
    }
  }
  return nullptr;
}

// Returns what has ended the wait, or nothing if it is only time to ask again. If several things have happened, Go's
// select takes any of them, so a script may choose which goes first.
std::optional<ReadCase> select_read_case(const Context& context) {
  const ReadLane& lane = context.memory.read;
  const std::array is_ready{lane.leader_changed, answer_for(context.memory) != nullptr,
                            context.now() >= lane.give_up_at};
  const ReadCase chosen = context.member.select_choices().read();
  for (const ReadCase one :
       {chosen, ReadCase::LeaderChanged, ReadCase::Answer, ReadCase::Timeout}) {
    if (is_ready.at(static_cast<std::size_t>(one))) return one;
  }
  return std::nullopt;
}

// Returns this round's read index if Raft has answered, and discards all other answers.
std::optional<Index> take_answer(VolatileState& memory) {
  std::optional<Index> index;
  if (const raft::ReadState* state = answer_for(memory)) index = state->index;
  memory.read_states.clear();
  return index;
}

// A deposed leader can get an answer and the news of its successor in one Ready. So even with an answer in hand, the
// loop has to look for that news. Otherwise it would serve an index that rests on an old heartbeat reply.
bool take_leader_change(const Context& context, ReadLane& lane) {
  const bool has_changed = std::exchange(lane.leader_changed, false);
  /// Bug #21375: the answer is used even if the leader has changed. `has_changed` is ignored.
  if (context.has_bug(Bug::ReadindexAnswerBeatsLeaderChange)) return false;
  return has_changed;
}

// -- Ending the round

// A read changes nothing, so its client can safely try again.
ReadPhase fail_round(ReadLane& lane, Errc why) {
  lane.error = fail(why).error();
  lane.leader_changed = false;
  return ReadPhase::Release;
}

void release_readers(Context& context) {
  VolatileState& memory = context.memory;
  ReadLane& lane = memory.read;
  for (const std::uint64_t no : lane.round) {
    HandlerLane* handler = memory.handlers.edit(no);
    check(handler != nullptr, "a waiting reader is there");
    handler->woken = true;
    handler->error = lane.error;
    context.touch_handler(no);
  }
  context.note("releases {} reader(s) at index {}", lane.round.size(), lane.index.value());
  lane.round.clear();
  lane.ids.clear();
}

}  // namespace

// -- The loop

// The simulator runs each phase as a step, with one exception: when the leader changes, notify_leader_changed (at the
// end of this file) runs WaitIndex at once, inside the step of the lane that has noticed.
// differs: etcd also repeats a ReadIndex request at once when a term's first entry is applied.
ReadPhase read_loop(Context& context, ReadLane& lane) {
  switch (lane.phase) {
    // Taking the waiting readers and asking are one phase, which stands in for etcd's readMu. So no reader joins a
    // round whose index may be older than its call.
    case ReadPhase::SendReadIndex:  // waits for a reader
      lane.round = std::exchange(lane.waiting, {});
      lane.error.reset();
      lane.give_up_at = context.now() + context.settings().calls.request_timeout.value();
      ask_for_read_index(context);
      return ReadPhase::WaitIndex;

    // The leader answers with its commit index, once a majority has confirmed that it still leads.
    case ReadPhase::WaitIndex: {  // waits for the answer, a new leader, the deadline or a retry
      const std::optional<ReadCase> event = select_read_case(context);
      const std::optional<Index> read_index = take_answer(context.memory);
      if (event == ReadCase::Answer) {
        if (take_leader_change(context, lane)) return fail_round(lane, Errc::LeaderChanged);
        lane.index = *read_index;
        return ReadPhase::WaitApplied;
      }
      if (event == ReadCase::LeaderChanged) return fail_round(lane, Errc::LeaderChanged);
      if (event == ReadCase::Timeout) return fail_round(lane, Errc::Timeout);
      ask_for_read_index(context);  // again, because a lost request or reply is never reported
      return ReadPhase::WaitIndex;
    }

    case ReadPhase::WaitApplied:  // waits until memory.applied >= lane.index
      return ReadPhase::Release;

    // Each reader goes on in read_call, with this member's store or with the error of a failed round.
    case ReadPhase::Release: release_readers(context); return ReadPhase::SendReadIndex;
  }
  return lane.phase;
}

// -- What each phase waits for

Readiness read_readiness(const ConstContext& context) {
  const VolatileState& memory = context.memory;
  const ReadLane& lane = memory.read;
  switch (lane.phase) {
    case ReadPhase::SendReadIndex:
      /// Go on only if a linearizable read waits.
      if (lane.waiting.empty()) return kBlocked;
      return kReady;

    case ReadPhase::WaitIndex:
      if (lane.leader_changed) return kReady;
      /// True if raft has answered with a read index.
      if (answer_for(memory) != nullptr) return kReady;
      return ready_at(std::min(lane.retry_at, lane.give_up_at));

    case ReadPhase::WaitApplied: {
      const Index applied = memory.applied;
      const Index read_index = lane.index;
      // Until then, the store may lack writes that other members have acknowledged (thesis 6.4).
      /// True if the applied index has reached the read index.
      return ready_if(by_rule(SafetyRule::ReadWaitsForApply, applied >= read_index));
    }

    case ReadPhase::Release: return kReady;
  }
  return kBlocked;
}

// The old leader will never answer, so the round had better fail now than at its deadline. Normally the goroutine is
// already parked in its select, and this news wakes it before any answer that has come with it.
void notify_leader_changed(Context& context) {
  VolatileState& memory = context.memory;
  ReadLane& lane = memory.read;
  if (lane.phase != ReadPhase::WaitIndex) return;
  lane.leader_changed = true;
  if (context.member.select_choices().read() != ReadCase::LeaderChanged) return;
  // Run WaitIndex now, which fails the round. The answers are set aside meanwhile, because the goroutine would wake
  // before they reach it, and WaitIndex discards all that it finds.
  auto later_answers = std::exchange(memory.read_states, {});
  lane.phase = read_loop(context, lane);
  memory.read_states = std::move(later_answers);
}

}  // namespace orrery::server
