// Implements `orrery serve`, which runs a cluster that real etcd clients can connect to.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "serve/etcd/serving/grpc_flags.h"
#include "serve/tls/tls_terminator.h"

namespace orrery::cli {

struct ServeOptions {
  std::string as;         // the release (etcd::set_release); empty = the default
  bool has_bugs = false;  // it was named with --preset
  std::uint32_t members = 1;
  std::uint64_t seed = 0;  // 0 = unpredictable
  std::string host = "127.0.0.1";
  std::vector<std::uint16_t> ports;          // one per member; empty = 2379, 22379, 32379, ...
  std::vector<std::uint16_t> metrics_ports;  // ports that serve only HTTP; empty = none
  bool listen_any = false;                   // accept connections from other hosts
  // Where durable state is mirrored, with a subfolder per member if there are several. Empty keeps it in memory.
  std::string data_dir;
  etcd::GrpcFlags grpc;
  net::TlsOptions tls;
  std::string auth_token = "simple";
  bool paused = false;  // open a console; the cluster advances only when stepped there
  // Executes commands from stdin even if it is not a terminal (etcd::LiveConsole).
  bool console = false;
  std::string control;  // HOST:PORT at which to accept script lines over HTTP; empty = nowhere
  std::string record;   // a file for the session; empty = none
};

int serve(const ServeOptions& options);

}  // namespace orrery::cli
