// The retry rules: which failed requests a client may send again.
//
// When a request fails with the gRPC status Unavailable, the client often cannot tell whether a member has executed it.
// Sending it again is safe in only two cases. Either no member can have executed it, or executing it twice does no
// harm. etcd calls requests of the second kind repeatable. Reads are, and a put is not: if the first copy was committed
// and another client has written since, the second copy would overwrite that write.
//
//   the attempt's failure                             a repeatable request   any other
//   the connection was refused                        retried                retried
//   a learner refused it, and there are others        retried                retried
//   the member found no leader to propose it to       retried                retried
//   the connection broke, or its ping timed out       retried                fails, and may have taken effect
//   "request timed out", "leader changed" and so on   retried                fails, and may have taken effect
//   any other error                                   fails                  fails
//
//   differs: before 3.6, a learner's refusal has the status Unavailable, so clientv3 repeats a read at its only
//            endpoint for 2.5 s before it reports the refusal. Orrery's client reports it at once.
//   differs: if a connection breaks during a request that is not repeated, etcdctl prints gRPC's whole status, whose
//            words depend on the release. Orrery's prints only "transport is closing".
//   from: etcd client/v3/retry.go, retry_interceptor.go (isSafeRetry), client.go (roundRobinQuorumBackoff)
#pragma once

#include <cstddef>
#include <cstdint>

#include "base/result.h"
#include "base/strong_types.h"
#include "proto/rpc/rpc.h"
#include "sim/client/decision.h"

namespace orrery::client {

struct CallContext;
struct UnaryCall;

inline constexpr std::uint32_t kMaxAttempts = 100;

// Whether the call may be sent again after this failure, by the table above.
bool is_safe_to_retry(const CallContext& context, const UnaryCall& call, const Setback& setback);
// Whether the error says that the call's auth token is invalid or stale, so that logging in again may help.
bool wants_new_token(const UnaryCall& call, const Error& error);
// The same, and the call has an attempt left for that.
bool may_log_in_again(const CallContext& context, const UnaryCall& call, const Setback& setback);
// The pause before the next attempt, after `attempts` have failed.
Nanos retry_pause(std::uint32_t attempts, std::size_t endpoints);

bool is_repeatable(const rpc::Request& request);
// Whether the error has the gRPC status Unavailable.
bool is_unavailable(const Error& error);

}  // namespace orrery::client
