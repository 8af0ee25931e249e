// Finds the causes of client responses, timeouts and lost writes.
#include <algorithm>

#include "narration/entry_durability.h"
#include "why/steps/causal_chain.h"
#include "why/steps/failure_reasons.h"

namespace orrery::narration {
namespace {

// Whether one of the client's watches has gained a response that it does not read.
bool leaves_unread(const client::Client& was, const client::Client& is) {
  return std::ranges::any_of(was.watches(), [&](const auto& row) {
    const client::Watch* now = is.watches().find(row.first);
    return now != nullptr && now->unread.size() > row.second.unread.size();
  });
}

}  // namespace

CausalChain::Steps CausalChain::of_client(std::size_t position, const sim::ClientTimeout& late) {
  const client::Client* client = sim::find_client(at(position - 1), late.client);
  if (client == nullptr || !client->open_calls().contains(late.call)) return {};
  Steps out{past_.step_of_call(late.client, late.call, position - 1)};
  const client::Call* call = client->calls().find(late.call);
  if (call == nullptr || call->via == 0) return out;
  const trace::Obstacle link = trace::link_obstacle(
      at(position - 1), server::member_address(call->via), server::client_address(late.client));
  append(out, link.empty() ? hindrances(position - 1, call->via)
                           : past_.steps_behind(link.blockers, position - 1));
  out.push_back(past_.since(position - 1, [&](const sim::World& world) {
    return is_request_lost(world, late.client, late.call);
  }));
  return out;
}

// Finds a second cause of a delivery to a client, in addition to the step that sent the message.
std::size_t CausalChain::of_client_notification(std::size_t position,
                                                const server::Payload& payload,
                                                std::uint32_t client) {
  const bool is_watch_answer = holds_alternative<server::WatchAnswer>(payload);
  if (!is_watch_answer && !holds_alternative<server::ConnectionReset>(payload)) return 0;
  const client::Client* was = sim::find_client(at(position - 1), client);
  const client::Client* is = sim::find_client(at(position), client);
  if (was == nullptr || is == nullptr) return 0;
  // A pause matters only to the watch that is paused, and not to the client's other watches.
  if (is_watch_answer) return leaves_unread(*was, *is) ? stopped_reading(position - 1, client) : 0;
  // A connection reset also points at the request that it aborted.
  for (const auto& [call, open] : was->open_calls()) {
    if (!is->open_calls().contains(call)) return past_.step_of_call(client, call, position - 1);
  }
  return 0;
}

// Finds the step since which the member returns this error. Returns 0 if the request alone is the cause.
std::size_t CausalChain::of_refusal(std::size_t position, std::uint32_t member, Errc why) {
  using server::VolatileState;
  if (why == Errc::NoSpace || why == Errc::CorruptCluster) {
    const auto alarm = why == Errc::NoSpace ? rpc::AlarmType::NoSpace : rpc::AlarmType::Corrupt;
    return earlier(position, member,
                   [=](const VolatileState& memory) { return memory.alarms.any(alarm); });
  }
  if (why == Errc::Compacted) {
    return compacted(position, member, memory(position - 1, member)->store.compact_revision());
  }
  if (why != Errc::PermissionDenied && why != Errc::UserEmpty && why != Errc::AuthFailed) return 0;
  return earlier(position, member,
                 [](const VolatileState& memory) { return memory.auth.enabled(); });
}

// Finds the step that paused the client's watch. Returns 0 if it is reading.
std::size_t CausalChain::stopped_reading(std::size_t position, std::uint32_t client) {
  return past_.since(position, [&](const sim::World& world) {
    const client::Client* found = sim::find_client(world, client);
    return found != nullptr &&
           std::ranges::any_of(found->watches(), [](const auto& row) { return row.second.paused; });
  });
}

// When a leader overwrites a follower's entries, the causes are their append, the election of that leader and the
// faults that kept them from committing.
CausalChain::Steps CausalChain::of_lost_entries(std::size_t position) {
  const sim::Action taken = action(position);
  const StepScene scene(at(position - 1), taken, at(position));
  const raftpb::Message* append_message = scene.arrived(raftpb::MessageType::App);
  if (append_message == nullptr) return {};
  const auto lost = taken_from(scene, *append_message).thrown_away;
  if (!lost) return {};
  const std::uint32_t member = scene.member;
  const raft::Log& log = scene.was->raft.log();
  const raft::EntryId entry{log.term_or_zero(lost->last), lost->last};
  const std::size_t put = logged(position, member, entry);
  const sim::MessageId& message = *scene.message;
  const std::size_t elected =
      past_.since(of_message(position, message),
                  of_member(message.from.no, [&](const server::VolatileState& memory) {
                    return memory.raft.is_leader() && memory.raft.term() == append_message->term;
                  }));
  Steps out{put, elected};
  const server::VolatileState* holder = put == 0 ? nullptr : memory(put, member);
  const std::uint32_t old = holder == nullptr ? 0 : at(put).number_of(holder->raft.leader());
  if (old == 0) return out;
  // The entry's leader could not reach a quorum when it was appended, or was lost before the election.
  append(out, hindrances(put, old));
  if (elected > put && old != message.from.no) {
    const trace::Obstacle silence =
        trace::heartbeat_obstacle(at(elected - 1), old, message.from.no);
    append(out, past_.steps_behind(silence.blockers, elected - 1));
  }
  return out;
}

}  // namespace orrery::narration
