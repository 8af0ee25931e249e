// A saved run is checked against the digests of its worlds, so a digest can never change. The structs can. This file
// maps those that have changed to the fields and numbers that the digests were first computed from.
#include <algorithm>
#include <array>
#include <optional>
#include <type_traits>

#include "base/digest.h"
#include "server/member.h"

namespace orrery::server {
namespace {

template <class Phase, std::size_t kCount>
std::uint64_t position_in(const std::array<Phase, kCount>& order, Phase phase) {
  return static_cast<std::uint64_t>(std::ranges::find(order, phase) - order.begin());
}

std::uint64_t stored_number(CallPhase phase) {
  using enum CallPhase;
  return position_in(std::array{Admit, Propose, WaitApply, WaitRead, Serve, CheckPassword, Confirm,
                                Renew, WaitRevoked, Refresh, Forward, WaitPeer, WaitLeader, Defrag,
                                SnapshotCommit, SnapshotSend, Answer, CatchUp, Read},
                     phase);
}

std::uint64_t stored_number(RaftPhase phase) {
  using enum RaftLane::Phase;
  return position_in(
      std::array{TakeReady, Demote, LeaderSend, SaveSnap, SyncSnap, RecordSnap, SyncRecord,
                 WalWrite, WalSync, WalCut, SyncState, StoreSnap, Release, Append, Advance},
      phase);
}

template <class... Fields>
Digest continued(Digest so_far, const Fields&... fields) {
  ((so_far = combine(so_far, digest_of(fields))), ...);
  return so_far;
}

// A handler's digest has a place for the variables of every kind of call.
struct CallVariables {
  std::optional<rpc::Request> proposal;
  std::optional<raftpb::ConfChange> change;
  NodeId added;
  CallPhase after_apply = CallPhase::Answer;
  std::uint64_t password_revision = 0;
  LeaderWait wait;
};

CallVariables variables_of(const HandlerLane& handler) {
  CallVariables out;
  if (const LeaderWait* wait = leader_wait_of(handler)) out.wait = *wait;
  if (const auto* call = get_if<RenewCall>(&handler.kind); call && call->clears_checkpoint) {
    out.proposal = cleared_checkpoint(renewed(handler));
    out.after_apply = CallPhase::Refresh;
  }
  if (const auto* call = get_if<LoginCall>(&handler.kind); call && call->password_revision) {
    out.password_revision = *call->password_revision;
    out.after_apply = CallPhase::Confirm;
  }
  if (const auto* call = get_if<ClusterCall>(&handler.kind); call && call->change) {
    out.change = call->change;
    out.change->id = handler.request_id;
    if (holds_alternative<rpc::MemberAddRequest>(get<rpc::ClusterRequest>(handler.request)))
      out.added = call->change->node_id;
    out.after_apply = CallPhase::Serve;
  }
  if (const auto* call = get_if<MaintenanceCall>(&handler.kind)) {
    out.wait.retry_at = call->next_look;
    if (call->downgrade) {
      out.proposal = rpc::ClusterRequest(*call->downgrade);
      out.after_apply = CallPhase::Serve;
    }
  }
  return out;
}

}  // namespace

Digest HandlerLane::digest() const {
  static const MaintenanceCall no_maintenance;
  const auto* held = get_if<MaintenanceCall>(&kind);
  const MaintenanceCall& maintenance = held != nullptr ? *held : no_maintenance;
  const CallVariables own = variables_of(*this);
  Digest out = continued(0, stored_number(phase_of(*this)), client, call, request, token, user);
  out = continued(out, own.proposal, own.change, own.added, maintenance.defrag,
                  maintenance.snapshot, stored_number(own.after_apply), own.password_revision);
  out = continued(out, request_id, maintenance.over_quota_request, own.wait.forwarded_to,
                  own.wait.retry_at, deadline, woken, error, response);
  if (own.wait.awaited != Index(0)) out = continued(out, own.wait.awaited);
  if (const auto* read = get_if<ReadCall>(&kind); read && read->held)
    out = continued(out, *read->held);
  if (client_deadline) out = continued(out, *client_deadline);
  if (own.wait.was_hanging) out = continued(out, own.wait.was_hanging);
  return own.wait.dials_until ? continued(out, *own.wait.dials_until) : out;
}

Digest RaftLane::digest() const {
  Digest out = 0;
  fields([&]<class Field>(const char*, const Field& field) {
    if constexpr (std::is_same_v<Field, Phase>) {
      out = continued(out, stored_number(field));
    } else {
      out = continued(out, field);
    }
  });
  return out;
}

// Digests number the kind of the last entry that took the batch tx lock, even while a later entry is being applied.
void update_stored_work(ApplyLane& lane) {
  if (lane.phase != ApplyLane::Phase::TakeTx) return;
  lane.stored_work = 0;
  if (holds_alternative<RevocationWork>(lane.work)) lane.stored_work = 1;
  if (holds_alternative<ServiceWork>(lane.work)) lane.stored_work = 2;
}

Digest ApplyLane::digest() const {
  static const RevocationWork nothing{};
  const rpc::InternalRequest* entry = request_entry_of(work);
  const auto* revocation = get_if<RevocationWork>(&work);
  const auto* service = get_if<ServiceWork>(&work);
  Digest out = continued(0, phase, jobs, next_entry, jobs_taken, jobs_done, installed_job);
  out = continued(out, request_id, stored_work, entry != nullptr ? *entry : nothing.entry,
                  revocation != nullptr ? revocation->keys : nothing.keys);
  out = continued(out, holds_alternative<CompactionWork>(work), over_quota,
                  service != nullptr && service->forces_commit);
  out = continued(out, cursor, notify, error, response, commit, install);
  return continued(out, slow_entries.began, slow_entries.request, slow_entries.traces);
}

// The read lane has only errors with etcd's own message. A handler that gets an error is always touched.
void hash_prose(Member& member) {
  VolatileState& memory = member.running_;
  member.panic_text_.hashes_prose = true;
  if (memory.apply.error) memory.apply.error->hashes_prose = true;
  for (const LaneId& lane : member.touched_) {
    if (lane.kind != LaneKind::Handler) continue;
    HandlerLane* handler = memory.handlers.edit(lane.no);
    if (handler != nullptr && handler->error) handler->error->hashes_prose = true;
  }
}

}  // namespace orrery::server
