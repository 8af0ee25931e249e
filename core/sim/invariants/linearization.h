// Places the linearization points that the debugger's Clients view draws. This is no checker and does not search: the
// revisions in the responses fix the order, in which a write precedes the reads of its revision, which precede the next
// write. Each call gets the earliest point that is not before its invocation or the previous call's point, and none if
// it had returned by then. Verdicts on histories come from sim/linearizability and real_etcd/robustness.
//   from: Herlihy and Wing, Linearizability (1990); etcd tests/robustness/validate
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "base/strong_types.h"
#include "proto/rpc/rpc.h"

namespace orrery::invariants {

// A call that was answered.
struct AnsweredCall {
  Nanos invoked;
  Nanos returned;
  std::int64_t revision = 0;  // from the response's header
  bool writes = false;        // the call created that revision
};

// Returns nothing for a failed call or one without an ordering guarantee, such as a serializable read or a non-KV
// call.
std::optional<AnsweredCall> effect_of(const rpc::Request& request, const rpc::Response& response,
                                      Nanos invoked, Nanos returned);

// Returns each call's linearization point, or nothing for a call that has none between its invocation and return.
std::vector<std::optional<Nanos>> linearization_points(std::span<const AnsweredCall> effects);

}  // namespace orrery::invariants
