// Implements the /health, /livez and /readyz endpoints and their subpaths. Each probe is a list of checks. Some
// inspect the member's state directly, and others issue a read and wait for its response.
//   differs: in /livez and /readyz responses, Orrery lists the checks in a fixed order, etcd in Go's map order.
//   from: etcd server/etcdserver/api/etcdhttp/health.go (3.4: metrics.go)
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "serve/api/rpc_events.h"
#include "serve/api/version_metrics_pages.h"
#include "sim/client/external_clients.h"
#include "sim/world.h"

namespace orrery::net {

class Probes {
 public:
  // Reports whether the path is a probe in this release. A probe is answered at once, or after a read.
  static bool is_probe(std::string_view path, const server::Release& release);

  using Answer = std::pair<HttpRequest, HttpResponse>;

  // Starts a probe, and appends the reads that it needs to `events`. Returns nothing if the response waits for them.
  std::optional<HttpResponse> begin(const HttpRequest& request, const sim::World& world, Nanos now,
                                    std::vector<RpcEvent>& events);
  bool owns(CallId read) const { return reads_.contains(read); }
  // requires: owns(response.ticket)
  std::optional<Answer> on_response(const client::ExternalClientResponse& response,
                                    const sim::World& world);
  // Fails the probes whose reads have timed out, and cancels those reads.
  std::vector<Answer> end_late(const sim::World& world, Nanos now, std::vector<RpcEvent>& events);

  struct Counts {
    std::uint64_t successes = 0;
    std::uint64_t failures = 0;
    decltype(ServerMetrics::checks) checks = {};
  };
  // Returns a member's counts for /health and for each check of the other probes.
  Counts counts_of(std::uint32_t member) const;

 private:
  struct Check {
    std::string_view name;
    std::optional<CallId> read;  // the read that the probe waits for
    std::string error = {};      // why the check failed; empty if it passed
  };
  struct Probe {
    HttpRequest request;
    std::vector<Check> checks;
    Nanos deadline;
  };

  static std::string check_error(std::string_view check, const sim::World& world,
                                 std::uint32_t member);
  void add_health_checks(Probe& probe, const sim::World& world, std::vector<RpcEvent>& events);
  void add_named_checks(Probe& probe, const sim::World& world, std::vector<RpcEvent>& events);
  void read(const Probe& probe, Check& check, bool is_serializable, std::vector<RpcEvent>& events);
  HttpResponse answer(const Probe& probe, server::Version version);
  HttpResponse health_answer(const Probe& probe, server::Version version);

  std::map<std::uint64_t, Probe> probes_;  // by number
  std::map<CallId, std::uint64_t> reads_;  // maps each read to its probe
  std::map<std::uint32_t, Counts> counts_;
  std::uint64_t next_ = 1;
};

}  // namespace orrery::net
