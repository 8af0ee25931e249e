// The client of server models 1 to 9. Saved runs and lab records replay with it, so nothing here may change. It only
// approximates clientv3: it has no connections, dials again every 500 ms, and sends each renewal to the next endpoint.
// To learn how etcd's client works, read client.h instead.
//
// Worlds of external nodes use it too. Those nodes speak no gRPC, and the grades of students' programs depend on when
// this client retries and on its following their hints about the leader.
//
// It shares the current client's state, and whatever the two do alike. Each function here replaces the one that calls
// it, or a part of that.
//   in: legacy/old_calls.cc, legacy/old_watches.cc, legacy/old_programs.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/client/context.h"
#include "sim/client/program_api.h"

namespace orrery::client::legacy {

inline constexpr std::uint32_t kLastModel = 9;
// The delay before it connects again after no endpoint has accepted it.
inline constexpr Nanos kRedial = millis(500);

// -- calls
std::uint64_t open_call(ClientContext& context, Call call, bool for_ever = false);
void send_call(ClientContext& context, std::uint64_t number);
void on_call_answer(ClientContext& context, std::uint32_t from, const server::CallAnswer& answer);
void on_reset(ClientContext& context, std::uint32_t from, const server::ConnectionReset& reset);
void time_out(ClientContext& context, std::uint64_t number);
void wake(ClientContext& context, TimerId timer);
bool ends_unproposed(const ClientContext& context, const Call& call, const Error& error);

// -- endpoints. An empty `among` means all members.
std::size_t endpoint_count(const ClientContext& context, const std::vector<std::uint32_t>& among);
std::uint32_t following(const ClientContext& context, const std::vector<std::uint32_t>& among,
                        std::uint32_t via);
// Moves `via` past the silent endpoints of `among`. Returns false if all are silent.
bool skip_silent(const ClientContext& context, const std::vector<std::uint32_t>& among,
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
std::uint32_t next_endpoint(ClientContext& context, const Program& own, bool needs_leader);
std::uint64_t ask(ProgramApi& api, rpc::Request request);
void keep_alive(ProgramApi& api, const Call* grant);
void stop_keep_alive(ProgramApi& api);
void on_input(ProgramApi& api, const PendingInput& notice);
void schedule_program(ClientContext& context, std::uint64_t number);
// Gives the session of a program that resumes another second.
void spare_session(const ClientContext& context, Program& program);

}  // namespace orrery::client::legacy
