// Decision is the step in which a member evaluated a request, with everything that the member looked at. The
// explanations of errors, permissions and transactions all start from one.
//   in: decision.cc, error_causes.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/timeline.h"
#include "trace/lease_names.h"

namespace orrery::trace {

// How a member came to lack a simple auth token.
struct TokenLoss {
  enum class Kind : std::uint8_t { NeverKnown, Expired, Restarted, Revoked };
  Kind kind = Kind::NeverKnown;
  std::size_t step = 0;  // in which it dropped the token, or stopped
};

struct Decision {
  sim::World world;  // before the step
  std::size_t step = 0;
  std::uint32_t member = 0;
  rpc::Request request;  // a read of no key, if the read lane failed a whole round
  auth::AuthInfo user;
  std::string token;
  TokenLoss token_loss;  // set if it is a simple token that the member lacks
  std::optional<Error> error;
  std::vector<GuardRecord> guards;  // the conditions that the member's code checked
  LeaseNames leases;

  const server::VolatileState& run() const { return world.member(member).running(); }
  // Returns the last condition that did not hold and has this fact (any, if `fact` is empty), or null.
  const GuardRecord* failed_guard(std::string_view fact = {}) const;
  // The number that such a condition compared, or 0.
  std::int64_t failed_fact(std::string_view fact) const;
  // The lease that a failed condition was about.
  LeaseId failed_lease() const;
};

// Returns nothing unless a running member took the step. `timeline` may gain checkpoints.
std::optional<Decision> decision_at(sim::Timeline& timeline, std::size_t step);

// One sentence with the fact that caused the decision's error. requires: it has an error
std::string error_cause(const Decision& decision);

// The ID by which the proposer recognizes the entry, or 0.
std::uint64_t request_id_of(const raftpb::Entry& entry);
// Returns 0 while authentication is off.
std::int64_t auth_revision_of(const server::VolatileState& memory);

}  // namespace orrery::trace
