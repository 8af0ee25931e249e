// The variables of one etcdctl command, between two of its requests. Only this folder writes them.
#pragma once

#include <cstdint>
#include <vector>

#include "base/field_reflection.h"
#include "proto/rpc/rpc.h"
#include "server/simulator/packet.h"
#include "sim/client/etcdctl/call_plan.h"

namespace orrery::client {

// The result of one of a command's several requests, such as one endpoint's status.
struct CallPart {
  enum class Stage : std::uint8_t { Request, Login, Alarms };
  std::uint32_t via = 0;
  Nanos took;
  server::CallAnswer answer;
  Stage stage = Stage::Request;  // what `answer` responds to

  ORRERY_FIELDS(via, took, answer);
  friend bool operator==(const CallPart&, const CallPart&) = default;
};

// A command with a single request, such as `put`, has only its plan.
struct CommandState {
  CallPlan plan;      // what is left of it
  bool each = false;  // it goes to each endpoint in turn (each_endpoint.cc)
  // The requests that it sends, one by one, in place of its main request (compound_calls.cc).
  std::vector<rpc::Request> auxiliary;
  std::vector<CallPart> parts;           // the results that it has collected
  std::vector<rpc::AlarmMember> alarms;  // those that `alarm disarm` has disarmed so far

  ORRERY_FIELDS(plan, each, auxiliary, parts, alarms);
  friend bool operator==(const CommandState&, const CommandState&) = default;
};

}  // namespace orrery::client
