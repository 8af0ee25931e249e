// Provides the process setup that `serve` and `etcd` share: shutting down on a signal, restricting who can connect,
// and choosing an unpredictable random seed.
#pragma once

#include <cstdint>
#include <string>

#include "base/result.h"
#include "serve/server/live_server.h"

namespace orrery::etcd {

// Returns `seed`, or an unpredictable one from the operating system if it is 0.
std::uint64_t fresh_seed(std::uint64_t seed);
// Reports whether only this machine can reach the host, so that listening there needs no warning.
bool is_loopback(const std::string& host);
// Treats SIGHUP like SIGTERM, unless `nohup` has disabled it. Call it before hold_back_signals().
void stop_on_hangup();
// Blocks SIGINT and SIGTERM, so that run_until_signal receives them. Call this before starting any thread.
void hold_back_signals();
// Serves until a termination signal arrives, and returns that signal. Errors: as LiveServer::run.
Result<int> run_until_signal(net::LiveServer& api_server);

}  // namespace orrery::etcd
