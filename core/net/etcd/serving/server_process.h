// ServerProcess: what the process of a server has to do, `serve` and `etcd` alike: end when it is asked to, let in only
// who is meant, and begin with numbers that nobody can guess.
//   used by: etcd.cc, etcd_server_options.cc, etcd_peers.cc, cli (serve.cc)    uses: door (live_server.h)
#pragma once

#include <cstdint>
#include <string>

#include "base/result.h"
#include "net/server/live_server.h"

namespace orrery::etcd {

// The seed itself, or one from the system.
std::uint64_t fresh_seed(std::uint64_t seed);
// May one listen there without being told that others can reach it?
bool is_loopback(const std::string& host);
// Before any thread: SIGINT and SIGTERM are left to run_until_signal.
void hold_back_signals();
// Serves until one of the two comes, and tells which. Errors: as LiveServer::run.
Result<int> run_until_signal(net::LiveServer& api_server);

}  // namespace orrery::etcd
