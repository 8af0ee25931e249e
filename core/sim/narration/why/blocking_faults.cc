// Finds what blocked a request or a leader: a crashed member, a cut link or a missing quorum.
#include <algorithm>

#include "datadir/entry_payload.h"
#include "sim/narration/key_and_entry_format.h"
#include "sim/narration/list_format.h"
#include "sim/narration/why/failure_reasons.h"
#include "sim/world_lookups.h"

namespace orrery::narration {
namespace {

using server::Address;

constexpr std::string_view kReason = "reason-why";

bool is_down(const sim::World& world, const Address& one) {
  return one.kind == Address::Kind::Member && one.no <= world.member_count() &&
         !world.member(one.no).up();
}

bool are_apart(const sim::World& world, const Address& a, const Address& b) {
  return world.network().is_cut(a, b) || world.network().is_cut(b, a);
}

// Whether a message of this call is in flight between the two addresses.
template <class Message>
bool is_on_its_way(const sim::World& world, const Address& from, const Address& to,
                   std::uint64_t call) {
  return std::ranges::any_of(world.network().channels(), [&](const auto& row) {
    if (row.first.from != from || row.first.to != to) return false;
    return std::ranges::any_of(row.second.queue, [&](const sim::InFlight& flying) {
      const auto* message = get_if<Message>(&flying.payload);
      return message != nullptr && message->call == call;
    });
  });
}

// Returns the voters that the leader cannot reach, because they are down or their link is cut.
std::vector<std::string> out_of_reach(const sim::World& world, std::uint32_t leader) {
  std::vector<std::string> out;
  const Address here = server::member_address(leader);
  for (const NodeId id : world.member(leader).running().raft.cluster().voters.ids()) {
    const std::uint32_t no = world.number_of(id);
    const Address there = server::member_address(no);
    const bool is_silent =
        no == 0 || is_down(world, there) || world.is_paused(there) || are_apart(world, here, there);
    if (no != leader && is_silent)
      out.push_back(no == 0 ? "an unknown member" : server::to_text(there));
  }
  std::ranges::sort(out);
  return out;
}

std::string without_majority(const sim::World& world, std::uint32_t leader) {
  const std::vector<std::string> lost = out_of_reach(world, leader);
  const std::size_t voters = world.member(leader).running().raft.cluster().voters.ids().size();
  if (voters - std::min(voters, lost.size()) >= raft::majority_of(voters)) return {};
  return text("n{} is the leader but cannot reach {}: nothing commits without a quorum.", leader,
              list_words(lost));
}

// Explains why the member can serve neither writes nor linearizable reads. Empty if nothing blocks it.
std::string trouble_of(const sim::World& world, std::uint32_t no) {
  const std::uint32_t leader = world.number_of(world.member(no).running().raft.leader());
  if (leader == 0) return text("n{} knows of no leader, and nothing commits without one.", no);
  const Address there = server::member_address(leader);
  if (leader != no && is_down(world, there)) {
    return text("n{} needs the leader for this request, and n{} is down.", no, leader);
  }
  if (leader != no && world.is_paused(there)) {
    return text("n{} needs the leader for this request, and n{} is paused.", no, leader);
  }
  if (leader != no && are_apart(world, server::member_address(no), there)) {
    return text("n{} needs the leader for this request, and the link to n{} is cut.", no, leader);
  }
  const bool leads = world.member(leader).running().raft.is_leader();
  return leads ? without_majority(world, leader) : std::string();
}

bool asks_for(const std::vector<raftpb::Entry>& entries, std::uint64_t request) {
  return std::ranges::any_of(entries, [&](const raftpb::Entry& entry) {
    if (entry.type != raftpb::EntryType::Normal || entry.data.empty()) return false;
    const auto payload = datadir::decode_payload(entry.data.view());
    return payload && payload->id == request;
  });
}

// Whether the request is among the member's unapplied entries or outgoing messages.
bool may_bring(const server::VolatileState& run, std::uint64_t request) {
  const raft::Log& log = run.raft.log();
  for (Index at = log.last_index(); at > run.applied && at >= log.first_index(); --at) {
    if (asks_for({log.at(at)}, request)) return true;
  }
  const auto carries = [&](const raftpb::Message& message) {
    return asks_for(message.entries, request);
  };
  return std::ranges::any_of(run.raft.state().messages, carries) ||
         std::ranges::any_of(run.raft_lane.ready->messages, carries);
}

bool is_under_way(const sim::World& world, std::uint64_t request) {
  return std::ranges::any_of(world.network().channels(), [&](const auto& row) {
    return std::ranges::any_of(row.second.queue, [&](const sim::InFlight& flying) {
      const auto* message = get_if<raftpb::Message>(&flying.payload);
      return message != nullptr && asks_for(message->entries, request);
    });
  });
}

// Returns the handler that is waiting for the call to be applied, or null.
const server::HandlerLane* waiting_for(const sim::World& world, std::uint32_t client,
                                       std::uint64_t call) {
  const client::Client* found = sim::find_client(world, client);
  const client::Call* asked = found == nullptr ? nullptr : found->calls().find(call);
  const server::VolatileState* run =
      asked == nullptr ? nullptr : sim::find_running(world, asked->via);
  if (run == nullptr) return nullptr;
  for (const auto& [no, handler] : run->handlers) {
    const bool is_its = handler.client == server::client_address(client) && handler.call == call;
    const bool waits = handler.phase == server::HandlerLane::Phase::WaitApply && !handler.woken;
    if (is_its && waits && !handler.change) return &handler;
  }
  return nullptr;
}

// Explains why a client timed out.
std::string trouble_of_call(const sim::World& world, std::uint32_t client, std::uint64_t number) {
  const client::Call* call = sim::find_client(world, client)->calls().find(number);
  if (call == nullptr || call->via == 0 || call->via > world.member_count()) return {};
  const Address here = server::client_address(client);
  const Address there = server::member_address(call->via);
  if (is_down(world, there)) return text("n{} is down, so it could not respond.", call->via);
  if (world.is_paused(there)) return text("n{} is paused, so it could not respond.", call->via);
  if (are_apart(world, here, there)) {
    return text("The link between c{} and n{} is cut, so no response could arrive.", client,
                call->via);
  }
  if (is_on_its_way<server::CallRequest>(world, here, there, number)) {
    return text("The request is still in flight to n{}.", call->via);
  }
  if (is_on_its_way<server::CallAnswer>(world, there, here, number)) {
    return text("n{} has responded, but the response is still in flight.", call->via);
  }
  if (is_request_lost(world, client, number)) {
    return text("c{}'s write is no longer in any log, so n{} will never apply it.", client,
                call->via);
  }
  return trouble_of(world, call->via);
}

bool tell_trouble(const StepScene& s, const std::string& words, SentenceValues& v) {
  v.set(kReason, words);
  for (std::uint32_t no = 1; no <= s.before.member_count(); ++no) {
    const bool is_named = words.find(text("n{} ", no)) != std::string::npos ||
                          words.find(text("n{}:", no)) != std::string::npos;
    if (is_named) v.about().members.push_back(no);
  }
  return !words.empty();
}

std::string obstacle(const StepScene& s) {
  if (const auto* late = get_if<sim::ClientTimeout>(&s.action)) {
    return trouble_of_call(s.before, late->client, late->call);
  }
  const bool is_answer =
      s.arrived<server::CallAnswer>() != nullptr && s.message->from.kind == Address::Kind::Member;
  if (!is_answer || is_down(s.before, s.message->from)) return {};
  return trouble_of(s.before, s.message->from.no);
}

}  // namespace

// Returns false while any member is down, because its disk may still have the entry.
bool is_request_lost(const sim::World& world, std::uint32_t client, std::uint64_t call) {
  const server::HandlerLane* handler = waiting_for(world, client, call);
  if (handler == nullptr || is_under_way(world, handler->request_id)) return false;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!world.member(no).up()) return false;
    if (may_bring(world.member(no).running(), handler->request_id)) return false;
  }
  return true;
}

bool names_obstacle(const StepScene& s, SentenceValues& v) {
  return tell_trouble(s, obstacle(s), v);
}

bool names_trouble(const StepScene& s, SentenceValues& v) {
  if (!s.runs() || s.lane == nullptr) return false;
  const server::HandlerLane* handler =
      s.on_lane(server::LaneKind::Handler) ? s.is->handlers.find(s.lane->no) : nullptr;
  const std::optional<Error>& error = handler != nullptr ? handler->error : s.was->read.error;
  const bool is_late =
      error && (error->code == Errc::Timeout || error->code == Errc::TimeoutConnectionLost);
  return is_late && tell_trouble(s, trouble_of(s.before, s.member), v);
}

bool names_silent(const StepScene& s, SentenceValues& v) {
  if (s.was == nullptr || s.was->raft.progress() == nullptr) return false;
  std::vector<std::string> silent;
  for (const auto& [id, progress] : *s.was->raft.progress()) {
    const bool counts = id != s.was->raft.id() && s.was->raft.cluster().is_voter(id);
    const std::uint32_t no = number_of(s.before, id);
    if (!counts || progress.recent_active || no == 0) continue;
    silent.push_back(text("n{}", no));
    v.about().members.push_back(no);
  }
  if (silent.empty()) return false;
  std::ranges::sort(silent);
  v.set("silent", list_words(silent) + (silent.size() == 1 ? " has not" : " have not"));
  return true;
}

bool beats_too_rarely(const sim::World& world, std::uint32_t leader, std::uint32_t member) {
  const server::VolatileState* leads = sim::find_running(world, leader);
  const server::VolatileState* waits = sim::find_running(world, member);
  if (leads == nullptr || waits == nullptr) return false;
  const auto pace_of = [&](std::uint32_t no) {
    const sim::Clock* clock = world.clocks().find(no);
    return clock == nullptr ? sim::kRightPace : clock->pace();
  };
  const auto beat = static_cast<std::uint32_t>(leads->raft.state().config.heartbeat_ticks);
  const auto time_limit =
      static_cast<std::uint32_t>(waits->raft.state().randomized_election_timeout);
  return pace_of(leader) < sim::kRightPace &&
         beat * pace_of(member) >= time_limit * pace_of(leader);
}

bool names_lost_leader(const StepScene& s, SentenceValues& v) {
  const std::uint32_t leader = s.was == nullptr ? 0 : s.before.number_of(s.was->raft.leader());
  if (leader == 0 || leader == s.member) return false;
  const Address there = server::member_address(leader);
  std::string_view how = "has sent nothing recently";
  if (beats_too_rarely(s.before, leader, s.member))
    how = "sends heartbeats too rarely: its clock is slow";
  if (are_apart(s.before, server::member_address(s.member), there)) {
    how = "is unreachable: the link is cut";
  }
  if (s.before.is_paused(there)) how = "is paused";
  if (is_down(s.before, there)) how = "is down";
  v.set("lost", text("The leader n{} {}", leader, how));
  v.about().members.push_back(leader);
  return true;
}

}  // namespace orrery::narration
