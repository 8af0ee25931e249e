// The events that a program can get, with a function for each kind of work that cares. Each returns at once, after
// starting calls, watches or sleeps through its ProgramApi. programs.cc chooses among them.
//   in: concurrency/lock_program.cc (LockHold), concurrency/observe_program.cc (Observe),
//       concurrency/stm_program.cc (Transfer), etcdctl/keep_alive_command.cc (KeepAlive),
//       list_watch_program.cc (ListWatch), auth_chaos_program.cc (Monkey)
#pragma once

#include <cstdint>

#include "sim/client/programs/program_api.h"

namespace orrery::client {

// The program begins.
void start(ProgramApi& api, LockHold& work);
void start(ProgramApi& api, Observe& work);
void start(ProgramApi& api, KeepAlive& work);
void start(ProgramApi& api, Transfer& work);
void start(ProgramApi& api, ListWatch& work);
void start(ProgramApi& api, Monkey& work);

// The response to a request from ask() has come, or its error.
void answered(ProgramApi& api, LockHold& work, const PendingInput& input);
void answered(ProgramApi& api, Observe& work, const PendingInput& input);
void answered(ProgramApi& api, Transfer& work, const PendingInput& input);
void answered(ProgramApi& api, ListWatch& work, const PendingInput& input);
void answered(ProgramApi& api, Monkey& work, const PendingInput& input);

// A watch has a response.
void on_notification(ProgramApi& api, LockHold& work, const PendingInput& input);
void on_notification(ProgramApi& api, Observe& work, const PendingInput& input);
void on_notification(ProgramApi& api, ListWatch& work, const PendingInput& input);
// Reports whether the program forgets its revision when its connection breaks, and so starts a new watch.
bool forgets_its_place(const ListWatch& work, std::uint64_t watch);
void watch_lost(ProgramApi& api, ListWatch& work);

// The time given to sleep_until() is reached.
void woken(ProgramApi& api, Monkey& work);

// Its lease has been renewed.
void renewed(ProgramApi& api, KeepAlive& work, const rpc::Response& response);
// The client has given up its lease.
void session_ended(ProgramApi& api, LockHold& work);
void session_ended(ProgramApi& api, KeepAlive& work);

// The program is canceled, so it cleans up and exits.
void stop(ProgramApi& api, LockHold& work);
void stop(ProgramApi& api, Observe& work);
void stop(ProgramApi& api, ListWatch& work);

}  // namespace orrery::client
