// A call that renews a lease. lease_renewal.cc gives the whole procedure.
//   also in: leadership_check.cc, renewal_admission.cc
#pragma once

#include <cstdint>
#include <optional>

#include "base/field_reflection.h"
#include "base/result.h"
#include "proto/rpc/rpc.h"
#include "server/calls/leader_wait.h"
#include "server/simulator/lane.h"

namespace orrery::server {

struct RenewCall {
  enum class [[nodiscard]] Phase : std::uint8_t {
    Admit,
    Renew,
    Refresh,
    Answer,
    // The detours, of which a healthy leader takes none
    WaitRead,
    CatchUp,
    Forward,
    WaitPeer,
    WaitRevoked,
    Propose,
    WaitApply
  };
  Phase phase = Phase::Admit;
  LeaderWait wait;
  bool clears_checkpoint = false;  // it goes through the log on its way to Refresh

  ORRERY_FIELDS(phase, wait, clears_checkpoint);
  friend bool operator==(const RenewCall&, const RenewCall&) = default;
};
using RenewPhase = RenewCall::Phase;

// Runs one phase of the handler numbered `no`, and returns the next.
std::optional<RenewPhase> renew_call(Context& context, std::uint64_t no, HandlerLane& handler);

LeaseId renewed(const HandlerLane& handler);
// Returns the request that makes a lease's whole TTL count again after a change of leader.
rpc::Request cleared_checkpoint(LeaseId id);
Readiness wait_revoked_readiness(const ConstContext& context, const HandlerLane& handler);
// Rechecks the renewals that wait for an expired lease to be revoked.
void touch_renewals(Context& context);

// -- leadership_check.cc

bool must_confirm_leadership(const Context& context, const HandlerLane& handler);
Error not_primary();
// Returns the error of a renewal whose deadline has passed, or whose leader has been replaced.
std::optional<Error> why_too_late(const Context& context, const HandlerLane& handler);

// -- renewal_admission.cc

void begin_response_on_arrival(const Context& context, HandlerLane& handler);
bool must_apply_first(const Context& context, const HandlerLane& handler);
// Reports whether this member leads, and must first apply the entries that its Raft loop has handed over.
bool waits_for_apply(const Context& context, const HandlerLane& handler);
// requires: waits_for_apply()
Index last_handed_over(const VolatileState& memory);
void begin_renewal(Context& context, std::uint64_t no, HandlerLane& handler);
Readiness renew_readiness(const ConstContext& context, const HandlerLane& handler);

}  // namespace orrery::server
