// The simple client talks to members that speak no gRPC, which are the Rafts that students write. It has no
// connections. It tries one member after another, follows their hints about the leader, and dials again every 500 ms.
// To learn how etcd's client works, read client.h instead.
//
// Nothing here may change. The grades of students' programs depend on when it retries, and the saved runs of server
// models 1 to 9 replay with it, which is why it also has watches and leases.
//
// It shares clientv3's state, its commands and its programs. Each function here takes the place of the one that calls
// it under `if (context.is_simple())`.
//   in: simple_calls.cc, simple_watches.cc, simple_programs.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/client/context.h"

namespace orrery::client {
class ProgramApi;
}  // namespace orrery::client

namespace orrery::client::simple {

// The delay before it connects again after no endpoint has accepted it.
inline constexpr Nanos kRedial = millis(500);

// -- calls
void begin_command(ClientContext& context, Call call);
std::uint64_t open_call(ClientContext& context, Call call);
void send_call(ClientContext& context, std::uint64_t number);
void on_call_answer(ClientContext& context, std::uint32_t from, const server::CallAnswer& answer);
void on_reset(ClientContext& context, std::uint32_t from, const server::ConnectionReset& reset);
void time_out(ClientContext& context, std::uint64_t number);
void wake(ClientContext& context, TimerId timer);
bool ends_unproposed(const ClientContext& context, const Call& call, const Error& error);

// -- endpoints. An empty list means all members.
std::size_t endpoint_count(const ClientContext& context,
                           const std::vector<std::uint32_t>& endpoints);
std::uint32_t following(const ClientContext& context, const std::vector<std::uint32_t>& endpoints,
                        std::uint32_t via);
// Moves `via` past the endpoints that are silent. Returns false if all are silent.
bool skip_silent(const ClientContext& context, const std::vector<std::uint32_t>& endpoints,
                 std::uint32_t& via);

// -- watches
void open_watch(ClientContext& context, std::uint64_t number);
void move_watch(ClientContext& context, std::uint64_t number);
bool stop_waiting(ClientContext& context, std::uint64_t number);
void watches_lost(ClientContext& context, std::uint32_t from);
void resume_stream(ClientContext& context, std::uint64_t stream);
void close_silent_connection(ClientContext& context, std::uint64_t number);
bool follows_endpoints(const ClientState& client);
void endpoints_changed(ClientContext& context);

// -- programs
std::uint32_t next_endpoint(ClientContext& context, const Program& own);
std::uint64_t ask(ProgramApi& api, rpc::Request request);
void keep_alive(ProgramApi& api, const Call* grant);
void stop_keep_alive(ProgramApi& api);
void on_input(ProgramApi& api, const PendingInput& notice);
void schedule_program(ClientContext& context, std::uint64_t number);
// Gives the session of a program that resumes another second.
void spare_session(const ClientContext& context, Program& program);

}  // namespace orrery::client::simple
