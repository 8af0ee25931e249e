// Finds what blocked a leader: a crashed member, a cut link, a slow clock or a missing quorum.
#include <algorithm>

#include "base/strings/plural.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "sim/world_lookups.h"
#include "trace/obstacles.h"
#include "why/steps/failure_reasons.h"

namespace orrery::narration {
namespace {

std::string how_leader_is_lost(const trace::Obstacle& obstacle) {
  using Kind = trace::Blocker::Kind;
  if (obstacle.blockers.empty()) return "has sent nothing recently";
  const Kind kind = obstacle.blockers.front().kind;
  if (kind == Kind::Down) return "is down";
  if (kind == Kind::Paused) return "is paused";
  if (kind == Kind::CutLink) return "is unreachable: the link is cut";
  if (kind == Kind::SlowClock) return "sends heartbeats too rarely: its clock is slow";
  return "is silent: " + obstacle.text;
}

// Returns the handler that is waiting for the call to be applied, or null.
const server::HandlerLane* waiting_for(const sim::World& world, std::uint32_t client,
                                       std::uint64_t call) {
  const client::Client* found = sim::find_client(world, client);
  const client::Call* pending_call = found == nullptr ? nullptr : found->calls().find(call);
  const server::VolatileState* memory =
      pending_call == nullptr ? nullptr : sim::find_running(world, pending_call->via);
  if (memory == nullptr) return nullptr;
  for (const auto& [no, handler] : memory->handlers) {
    const bool is_its = handler.client == server::client_address(client) && handler.call == call;
    const bool waits = phase_of(handler) == server::CallPhase::WaitApply && !handler.woken;
    if (is_its && waits && !holds_alternative<server::ClusterCall>(handler.kind)) return &handler;
  }
  return nullptr;
}

}  // namespace

// Returns false while any member is down, because its disk may still have the entry.
bool is_request_lost(const sim::World& world, std::uint32_t client, std::uint64_t call) {
  const server::HandlerLane* handler = waiting_for(world, client, call);
  return handler != nullptr && sim::all_running(world).size() == world.member_count() &&
         !trace::is_proposal_alive(world, handler->request_id);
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
  v.set("silent", format_list(silent) + plural(silent.size(), " has not", " have not"));
  return true;
}

bool names_lost_leader(const StepScene& s, SentenceValues& v) {
  const std::uint32_t leader = s.was == nullptr ? 0 : s.before.number_of(s.was->raft.leader());
  if (leader == 0 || leader == s.member) return false;
  const trace::Obstacle obstacle = trace::heartbeat_obstacle(s.before, leader, s.member);
  v.set("lost", text("The leader n{} {}", leader, how_leader_is_lost(obstacle)));
  v.about().members.push_back(leader);
  return true;
}

}  // namespace orrery::narration
