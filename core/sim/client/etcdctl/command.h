// A command of etcdctl: the first caller of a unary call (connections/unary_call.h).
//
// clientv3 knows nothing of commands. It gets a request and some options, and returns a response or an error. So a
// command does two things:
//
//   begin_command       it makes a client, chooses its deadline, and sends its first request
//   on_command_result   it looks at each result, and either ends or sends another request
//
// Most commands, such as `put` and `get`, end with their first result. Every response passes through take_response in
// compound_calls.h, which hands theirs back, and goes on only for a command that needs several requests.
//
//   differs: a member ends a call at the client's own deadline, so timing decides whether etcdctl prints the member's
//            error or its own "context deadline exceeded". Orrery's prints its own, except "no leader" for
//            `member promote`.
//   from: etcd etcdctl/ctlv3/command; its flags --dial-timeout and --command-timeout
#pragma once

#include <cstdint>
#include <optional>

#include "sim/client/commands.h"
#include "sim/client/context.h"

namespace orrery::client {

void begin_command(ClientContext& context, const BeginCall& command);
void on_command_result(ClientContext& context, std::uint64_t number, CallResult result);

// The options of the command's next request, which follow from its plan.
CallOptions options_for(const Call& call, const server::Settings& settings);
// The time that the command has for its request. Absent if it has no deadline.
std::optional<Nanos> timeout_of(const BeginCall& command, const server::Settings& settings);
// The error with which the call ends at its deadline.
Error error_at_deadline(const ClientContext& context, const Call& call);

}  // namespace orrery::client
