// Compound calls: the etcdctl commands that take several requests.
//
// Most commands are one unary call. But `auth enable` may first have to create the root role, `alarm disarm` lists the
// alarms before it clears each, and `endpoint status` asks one member after another. Such a command is still one Call
// in the history, with one answer. Its variables are in command_state.h, and each response decides what it sends next.
//   in: compound_calls.cc, each_endpoint.cc
//   from: etcd etcdctl/ctlv3/command (auth_command.go, user_command.go); client/v3/maintenance.go (AlarmDisarm)
#pragma once

#include <optional>

#include "sim/client/context.h"

namespace orrery::client {

// The command's answer, or kSendsAnother if it has prepared another request.
using CommandOutcome = std::optional<server::CallAnswer>;
inline constexpr std::nullopt_t kSendsAnother = std::nullopt;

// Decides with which request a new command begins.
void plan_first_request(Call& call);
// Takes a member's response or error for the pending request.
CommandOutcome take_response(ClientContext& context, Call& call, server::CallAnswer answer);

// ---- Commands that go to several endpoints (each_endpoint.cc)

// Makes a command that has to find its endpoints begin with that.
void begin_search(Call& call);
CommandOutcome take_member_list(ClientContext& context, Call& call, server::CallAnswer answer);
CommandOutcome take_leader_status(Call& call, server::CallAnswer answer);
// Records one endpoint's result, and turns to the next.
CommandOutcome take_endpoint_result(ClientContext& context, Call& call, server::CallAnswer answer);
// Whether a failed login is only one endpoint's result.
bool survives_failed_login(const Call& call);
void choose_endpoint_options(const Call& call, CallOptions& options);

}  // namespace orrery::client
