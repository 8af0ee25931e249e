#include "server/simulator/call_phase.h"

#include <array>
#include <cstddef>

namespace orrery::server {
namespace {

// `names` follows the order of the kind's own enum.
template <class Phase, std::size_t kCount>
CallPhase name_in(const std::array<CallPhase, kCount>& names, Phase phase) {
  return names.at(static_cast<std::size_t>(phase));
}

struct PhaseName {
  using enum CallPhase;

  CallPhase operator()(const WriteCall& call) const {
    return name_in(std::array{Admit, Propose, WaitApply, Answer}, call.phase);
  }
  CallPhase operator()(const ReadCall& call) const {
    return name_in(std::array{Admit, WaitRead, Serve, Read, Answer}, call.phase);
  }
  CallPhase operator()(const RenewCall& call) const {
    return name_in(std::array{Admit, Renew, Refresh, Answer, WaitRead, CatchUp, Forward, WaitPeer,
                              WaitRevoked, Propose, WaitApply},
                   call.phase);
  }
  CallPhase operator()(const LoginCall& call) const {
    return name_in(std::array{Admit, WaitRead, CheckPassword, Propose, WaitApply, Confirm, Answer},
                   call.phase);
  }
  CallPhase operator()(const AuthCall& call) const {
    return name_in(std::array{Admit, Propose, WaitApply, Answer}, call.phase);
  }
  CallPhase operator()(const LeaseQueryCall& call) const {
    return name_in(std::array{Admit, CatchUp, Forward, WaitPeer, Serve, Answer}, call.phase);
  }
  CallPhase operator()(const ClusterCall& call) const {
    return name_in(
        std::array{Admit, CatchUp, Forward, WaitPeer, Propose, WaitApply, WaitRead, Serve, Answer},
        call.phase);
  }
  CallPhase operator()(const MaintenanceCall& call) const {
    return name_in(std::array{Admit, WaitRead, Serve, Propose, WaitApply, WaitLeader, Defrag,
                              SnapshotCommit, SnapshotSend, Answer},
                   call.phase);
  }
};

template <class Wait, class Kind>
Wait* leader_wait_in(Kind& kind) {
  if (auto* call = get_if<RenewCall>(&kind)) return &call->wait;
  if (auto* call = get_if<LeaseQueryCall>(&kind)) return &call->wait;
  if (auto* call = get_if<ClusterCall>(&kind)) return &call->wait;
  return nullptr;
}

}  // namespace

CallPhase phase_of(const HandlerLane& handler) {
  return visit(PhaseName{}, handler.kind);
}

const LeaderWait* leader_wait_of(const HandlerLane& handler) {
  return leader_wait_in<const LeaderWait>(handler.kind);
}

LeaderWait* leader_wait_of(HandlerLane& handler) {
  return leader_wait_in<LeaderWait>(handler.kind);
}

const HeldRead* held_read_of(const HandlerLane& handler) {
  const auto* call = get_if<ReadCall>(&handler.kind);
  return call != nullptr && call->held ? &**call->held : nullptr;
}

const DefragFrame* defrag_of(const HandlerLane& handler) {
  const auto* call = get_if<MaintenanceCall>(&handler.kind);
  return call != nullptr && call->defrag ? &*call->defrag : nullptr;
}

const CommitFrame* commit_of(const HandlerLane& handler) {
  const auto* call = get_if<MaintenanceCall>(&handler.kind);
  if (call == nullptr) return nullptr;
  if (call->defrag && call->defrag->commit) return &*call->defrag->commit;
  return call->snapshot && call->snapshot->commit ? &*call->snapshot->commit : nullptr;
}

}  // namespace orrery::server
