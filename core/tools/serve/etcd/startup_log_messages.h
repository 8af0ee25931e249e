// Writes etcd's startup log messages: the configuration, the listen addresses and their TLS status.
//   from: etcd server/embed/etcd.go (print, serveClients, serveMetrics), serve.go (serve), etcdmain/etcd.go
#pragma once

#include "serve/etcd/etcd_flags.h"
#include "serve/etcd/etcd_log.h"
#include "serve/server/live_server.h"

namespace orrery::etcd {

// Logs deprecated flags, flags without an effect, and the effective configuration.
void say_start(const EtcdLog& log, const EtcdFlags& flags, server::Version version);
// Logs that the server accepts clients. Test suites wait for the last line.
void say_ready(const EtcdLog& log, const net::LiveServer& api_server);

// Logs advice for a member that the discovery service had no place for. `why` is the service's last error.
void say_undiscovered(const EtcdLog& log, const EtcdOptions& options, const std::string& why);

}  // namespace orrery::etcd
