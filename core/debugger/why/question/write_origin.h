// Follows a change of the replicated state back to the log entry and the request that made it.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "sim/world_lookups.h"
#include "why/question/inquiry.h"
#include "why/question/world_facts.h"

namespace orrery::explain {

struct WriteOrigin {
  std::size_t step = 0;      // in which a member applied it; 0 = before the run began
  std::uint32_t member = 0;  // that member
  Index entry;               // 0 = the step applied no entry, as in a restart
  std::optional<rpc::Request> request = {};
  std::uint32_t client = 0;  // 0 = a member proposed it itself, or its client is not known
  std::uint64_t call = 0;
  bool is_internal = false;  // a member proposed it itself
  std::size_t sent = 0;      // the step in which the client sent it
};

// The origin of an entry that the step appended or applied.
WriteOrigin origin_of_entry(Inquiry& inquiry, std::size_t step, const raftpb::Entry& entry);
// The origin of what the step applied.
WriteOrigin origin_of_step(Inquiry& inquiry, std::size_t step);

// The origin of a monotonic fact about a member's memory, on the member that had it first.
template <class Predicate>
WriteOrigin origin_of_state(Inquiry& inquiry, std::size_t until, const Predicate& holds) {
  const auto on_any = [&](const sim::World& world) {
    return std::ranges::any_of(sim::all_running(world),
                               [&](const server::VolatileState* memory) { return holds(*memory); });
  };
  WriteOrigin out = origin_of_step(inquiry, inquiry.since(until, on_any));
  // A restart makes the fact true a second time, without an entry.
  for (std::size_t from = out.step == 0 ? until : out.step; out.entry == Index(0);) {
    from = trace::last_stop(inquiry.run(), from);
    if (from == 0) break;
    const std::size_t earlier = inquiry.since(--from, on_any);
    if (earlier != 0) out = origin_of_step(inquiry, earlier);
  }
  return out;
}
// The origin of a revision that exists, or was acknowledged, at the inquiry's position.
WriteOrigin origin_of_revision(Inquiry& inquiry, std::int64_t revision);

// `c1's "put k v"`, `the leader's own "lease revoke L1"`
std::string origin_text(Inquiry& inquiry, const WriteOrigin& origin);
// Adds the link in which the client sent the request.
void add_request_link(Inquiry& inquiry, const WriteOrigin& origin, LinkRole role = LinkRole::Setup);
// The same for a call that was made up to the inquiry's position. Returns its origin_text().
std::string add_call_link(Inquiry& inquiry, const FoundCall& call, LinkRole role);
// The lease that the entry revoked, or 0.
LeaseId revoked_lease(const WriteOrigin& origin);

}  // namespace orrery::explain
