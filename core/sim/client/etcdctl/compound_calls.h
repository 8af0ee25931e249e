// Compound calls: the etcdctl commands that take several requests.
//
// Most commands are one unary call. But `auth enable` may first have to create the root role, `alarm disarm` lists the
// alarms before it clears each, and `endpoint status` asks one member after another. Such a command is still one Call
// with one result. Its auxiliary requests wait in Call::auxiliary, and each response decides what is sent next.
//   in: compound_calls.cc, each_endpoint.cc
//   from: etcd etcdctl/ctlv3/command (auth_command.go, user_command.go); client/v3/maintenance.go (AlarmDisarm)
#pragma once

#include <cstdint>

#include "sim/client/context.h"

namespace orrery::client {

// Decides with which request a new call begins.
void plan_first_request(Call& call);

// ---- Calls that go to each endpoint

// Makes a call that has to find its endpoints begin with that.
void begin_search(Call& call);
// Handles the response to a request with which a call looks for its endpoints. Returns false for any other.
bool searches_on(ClientContext& context, std::uint64_t number, const server::CallAnswer& answer);

}  // namespace orrery::client
