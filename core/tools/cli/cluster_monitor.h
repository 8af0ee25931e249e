// Implements `orrery monitor`, which checks that the members of a running cluster (Orrery or upstream etcd) hold the
// same data.
//
// Each round asks every endpoint for its status, key count and auth revision, and then for its hash at the lowest
// revision among them. Members have diverged if their hashes differ at the same compaction revision, if their
// revisions differ at the same applied index, or if an auth revision is lower than one that another member reported
// earlier. Lag is reported separately, when a member trails the highest applied index by more than the tolerance for
// several rounds. cluster_monitor_premises.h checks that the comparison means something.
//
// Exit status with --once: 0 if all agree, 1 if some differ, 2 if none answers, 3 if not all could be compared.
//   from: etcd pull request 11652, a divergence that went unnoticed for years; etcdctl endpoint hashkv
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace orrery::cli {

struct MonitorOptions {
  std::vector<std::string> endpoints;
  std::string user;    // NAME:PASSWORD; empty = unauthenticated
  std::string cacert;  // PEM files as in etcdctl; setting any of them enables TLS
  std::string cert;
  std::string key;
  std::int64_t every_seconds = 10;
  std::int64_t tolerance = 100;  // entries that a member may be behind
  std::int64_t rounds = 3;       // consecutive rounds before a lagging member is reported
  bool once = false;
  std::optional<std::uint16_t> metrics_port;  // on 127.0.0.1; none = no /metrics
};

int monitor(const MonitorOptions& options);

}  // namespace orrery::cli
