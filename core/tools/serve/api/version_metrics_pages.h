// Renders a member's /version and /metrics pages. Health checks also need reads, so they are in health_probes.h.
//   differs: on /metrics, etcd metrics that Orrery does not measure are NaN or empty histograms. Orrery's backend
//            commit and WAL sync durations measure the host's fsync calls, for all members together.
//   from: etcd server/etcdserver/api/etcdhttp (metrics.go, version.go)
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/histogram.h"
#include "serve/api/kv_operation_metrics.h"
#include "serve/api/peer_counters.h"
#include "sim/world.h"

namespace orrery::net {

struct HttpResponse {
  int status = 200;
  std::string type = "text/plain; charset=utf-8";
  std::string body;
  std::string allowed = {};  // the Allow header of a 405 response
  // The CORS origin that may read the response, or empty for none (http_access.h).
  std::string origin = "*";
};

// Measurements for /metrics that come from outside the member's own state.
struct ProcessFacts {
  std::uint64_t resident_bytes = 0;
  std::uint64_t virtual_bytes = 0;
  std::uint64_t max_virtual_bytes = 0;
  std::uint64_t open_files = 0;
  std::uint64_t max_fds = 0;
  double cpu_seconds = 0;
  double began = 0;  // units: seconds of Unix time
  std::vector<std::string> command_line;
};

struct ServerMetrics {
  struct Handled {
    std::string path;  // "/etcdserverpb.KV/Put"
    int code = 0;      // the gRPC status code
    friend auto operator<=>(const Handled&, const Handled&) = default;
  };
  std::map<std::string, std::uint64_t> started;  // calls, by path
  std::map<Handled, std::uint64_t> handled;
  struct Traffic {
    std::uint64_t received = 0;  // messages
    std::uint64_t sent = 0;
    std::uint64_t received_bytes = 0;
    std::uint64_t sent_bytes = 0;
    std::optional<Histogram> times = {};  // total duration; absent if not measured
  };
  std::map<std::string, Traffic> traffic;  // by path
  // By the client's API version and "unary" or "stream".
  std::map<std::pair<std::string, std::string_view>, std::uint64_t> requests;
  std::uint64_t leader_changes = 0;
  std::uint64_t healthy_answers = 0;  // successful responses of /health
  std::uint64_t unhealthy_answers = 0;
  ProcessFacts process;                // this and the next two cover all members together
  std::optional<Histogram> log_syncs;  // WAL fsync times; none = no data directory
  std::optional<Histogram> store_syncs;
  Operations operations;
  FiguresByPeer others;  // traffic with members in other processes
  // Counts the results of one /livez or /readyz check.
  struct Checked {
    std::uint64_t successes = 0;
    std::uint64_t failures = 0;
    bool is_good = false;  // the latest result
  };
  std::map<std::pair<std::string_view, std::string_view>, Checked> checks;  // by "readyz" and name
};

HttpResponse version_page(const sim::World& world, std::uint32_t member);
// In Prometheus's text format.
HttpResponse metrics_page(const sim::World& world, std::uint32_t member,
                          const ServerMetrics& metrics);
HttpResponse not_found_page();
// Returns a 405 response that names `method` as the allowed one.
HttpResponse method_not_allowed_page(std::string_view method);

}  // namespace orrery::net
