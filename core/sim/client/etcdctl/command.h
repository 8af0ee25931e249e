// A command of etcdctl: the caller of the unary calls in connections/unary_call.h.
//
// clientv3 knows nothing of commands. It gets a request and some options, and returns a response or an error. etcdctl
// chooses the options when the command begins, and decides afterward whether the command is over. The layer below
// calls the functions here, and reads the options in Call::plan.
//
//   differs: a member ends a call at the client's own deadline, so timing decides whether etcdctl prints the member's
//            error or its own "context deadline exceeded". Orrery's prints its own, except "no leader" for
//            `member promote`.
//   in: command.cc, compound_calls.cc, each_endpoint.cc
//   from: etcd etcdctl/ctlv3/command
#pragma once

#include <cstdint>
#include <optional>

#include "sim/client/commands.h"
#include "sim/client/context.h"

namespace orrery::client {

// ---- The options of a call

// The time that the command has for its request. Absent if it has no deadline.
std::optional<Nanos> timeout_of(const BeginCall& command, const server::Settings& settings);
// gRPC's WaitForReady: whether a call waits for a member that is down, and is retried.
bool waits_for_ready(const Call& call);
// Whether a failed login is only one endpoint's result, and the command goes on to the next.
bool survives_failed_login(const Call& call);
// Whether a deadline that passes during the login counts as a failure of that login.
bool blames_login_for_deadline(const Call& call);
Error error_at_deadline(const ClientContext& context, const Call& call);

// ---- What the command does next

// After a login, which may have used another endpoint than the one whose turn it is.
void return_to_own_endpoint(Call& call);
// Handles the final response to the pending request. The command sends its next request, or ends.
void take_response(ClientContext& context, std::uint64_t number, const server::CallAnswer& answer);
// Records one endpoint's response, and then calls the next endpoint or ends the command.
void record_endpoint_result(ClientContext& context, std::uint64_t number,
                            server::CallAnswer answer);

}  // namespace orrery::client
