// Runs a client's programs: starts them, brings them their events, and pauses and ends them.
//
// A program has three kinds of input: the result of a call, the response of a watch, and its one timer. While it is
// paused, they wait in its inbox. The calls and the timer of its keep-alive stream take the same way, which is why a
// paused program loses its lease. All else goes to the handlers for its kind of work (handlers.h).
//
//   from: etcd client/v3/concurrency; etcdctl/ctlv3/command (lock_command.go, elect_command.go)
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/client/commands.h"
#include "sim/client/context.h"

namespace orrery::client {

class ProgramApi;

// ---- The user's commands

void begin_program(ClientContext& context, const BeginProgram& command);
void pause_program(ClientContext& context, std::string_view name, bool paused);
// Lets the program clean up, as an interrupt does.
void stop_program(ClientContext& context, std::string_view name);
void kill_program(ClientContext& context, std::string_view name);

// ---- Its inputs. Each does nothing for a call or a watch that no program owns.

// Ends the call with this result, and tells its program.
void on_program_result(ClientContext& context, std::uint64_t call, CallResult result);
// requires: the call has ended
void notify_of_call(ClientContext& context, std::uint64_t call);
void notify_of_watch(ClientContext& context, std::uint64_t watch,
                     const rpc::WatchResponse& response);
void wake_program(ClientContext& context, std::uint64_t program);

// ---- What happens to its connections, even while it is paused

void program_connection_lost(ClientContext& context, std::uint64_t program, const Setback& setback);
void program_endpoints_changed(ClientContext& context, std::uint64_t program);
// A watch has lost its stream. Returns true if its program does not let it resume, and has started a new one.
bool starts_over(ClientContext& context, std::uint64_t watch);
// Sets the program's timer to the earliest time that it or its keep-alive stream waits for.
void schedule_program(ClientContext& context, std::uint64_t program);

// ---- The kinds of work

// These pass an event to the handler for the program's kind of work.
void dispatch_response(ProgramApi& api, const PendingInput& input);
void dispatch_watch_response(ProgramApi& api, const PendingInput& input);
void dispatch_session_end(ProgramApi& api);
// Whether a later attempt may succeed where this one has failed.
bool is_transient(const Error& error);
// Whether a careful program repeats its request after a transient error.
bool asks_again(const Work& work);

}  // namespace orrery::client
