// Follows a change of the store back to the log entry and the request that made it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "explain/question/inquiry.h"
#include "explain/question/world_facts.h"

namespace orrery::explain {

struct WriteOrigin {
  std::size_t step = 0;      // in which a member applied it; 0 = before the run began
  std::uint32_t member = 0;  // that member
  Index entry;               // 0 = the step applied no entry, as in a restart
  std::optional<rpc::Request> request = {};
  std::uint32_t client = 0;  // 0 = a member proposed it itself, or its client is not known
  bool is_internal = false;  // a member proposed it itself
  std::size_t sent = 0;      // the step in which the client sent it
};

// The origin of what the step applied.
WriteOrigin origin_of_step(Inquiry& inquiry, std::size_t step);
// The origin of a revision that exists, or was acknowledged, at the inquiry's position.
WriteOrigin origin_of_revision(Inquiry& inquiry, std::int64_t revision);

// The step in which the client made the call.
std::size_t step_of_call(Inquiry& inquiry, std::uint32_t client, std::uint64_t call,
                         std::size_t until);

// `c1's "put k v"`, "the leader's revocation of L1", "entry 7"
std::string origin_text(Inquiry& inquiry, const WriteOrigin& origin);
// Adds the link in which the client sent the request.
void add_request_link(Inquiry& inquiry, const WriteOrigin& origin);
// The lease that the entry revoked, or 0.
LeaseId revoked_lease(const WriteOrigin& origin);

}  // namespace orrery::explain
