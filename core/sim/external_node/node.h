// Runs a member whose Raft is an external program, such as a student's (docs/reference/node-protocol.md).
// Whatever happens to the member becomes an event that waits for the program's reply, and the effects in that reply are
// carried out here. Saves go to the disk in a lane of their own, and the effects after a save wait for it. A protocol
// error ends the member like a panic, with one sentence for the program's author.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "server/member.h"
#include "server/simulator/effects.h"

namespace orrery::external_node {

// -- node.cc
// Starts the program and queues its start event, which carries the state saved on its disk.
void start_program(server::Effects& effects, server::Member& member);
// Stops the program and discards the state that it has reported.
void stop_program(server::Member& member);
// Makes the pending saves durable, for a crash in which the unsynced write survives.
void keep_writes(server::Member& member);
void deliver_to_program(server::Effects& effects, server::Member& member,
                        const server::Packet& packet);
std::vector<server::LaneId> program_lanes(const server::Member& member);
server::Readiness program_readiness(const server::Member& member, const server::LaneId& lane);
void run_program_lane(server::Effects& effects, server::Member& member, const server::LaneId& lane);
// Applies the program's reply to its oldest pending event. `output` and `error` are as in sim::Reply.
// requires: an event is pending
void take_answer(server::Effects& member_effects, server::Member& member, const std::string& output,
                 const std::string& error);
// Queues an event for the program.
void notify_program(server::Member& member, std::string event);

// -- event_encoding.cc: one line of JSON each
std::string start_event(const server::Effects& effects, const server::Member& member);
std::string message_event(const server::Effects& effects, std::uint32_t sender,
                          const server::ProgramMessage& message);
std::string timer_event(const server::Effects& effects, const std::string& name);
std::string ask_event(
    const server::Effects& effects, const std::string& id, std::string_view op,
    const std::vector<std::pair<std::string_view, std::optional<BytesView>>>& more);

// -- client_calls.cc: translates between etcd client calls and a program's events
// Refuses requests that programs do not support.
void ask_program(server::Effects& effects, server::Member& member, const server::Packet& packet,
                 const server::CallRequest& request);
void refuse_watch(server::Effects& effects, const server::Member& member,
                  const server::Packet& packet, const server::WatchCall& call);
// Returns the error in a malformed response or rejection, or an empty string.
std::string call_error(const server::ProgramState& program,
                       const server::ProgramOperation& operation);
void answer_call(server::Effects& effects, server::Member& member,
                 const server::ProgramOperation& operation);
void refuse_call(server::Effects& effects, server::Member& member,
                 const server::ProgramOperation& operation);

// -- reported_state.cc: copies reported state into the member's running(), for views and invariants
struct Shown;
void show_program(server::Effects& effects, server::Member& member, const Shown& shown);
void show_applied(server::Member& member);

}  // namespace orrery::external_node
