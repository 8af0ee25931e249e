#include "serve/api/version_metrics_pages.h"

#include <array>

#include "base/text.h"
#include "compat/release.h"
#include "proto/rpc/methods.h"
#include "script/console/show/world_terms.h"
#include "serve/api/metrics_text.h"
#include "serve/api/peer_metrics.h"
#include "serve/api/placeholder_metrics.h"

namespace orrery::net {

namespace {

using server::Member;
using server::VolatileState;

// "3.4" of "3.4.0"
std::string without_patch(const std::string& version) {
  return version.substr(0, version.rfind('.'));
}

void add_server(MetricsText& out, const Member& member, std::int64_t quota) {
  const VolatileState& memory = member.running();
  out.label("etcd_cluster_version", "The cluster version.", "cluster_version",
            without_patch(memory.membership.version()));
  out.gauge("etcd_server_has_leader", "Whether a leader is known.",
            memory.seen_leader != NodeId(0) ? 1 : 0);
  out.gauge("etcd_server_is_leader", "Whether this member is the leader.",
            memory.seen_role == raft::RoleName::Leader ? 1 : 0);
  out.gauge("etcd_server_is_learner", "Whether this member is a learner.",
            memory.membership.is_learner(member.id()) ? 1 : 0);
  out.gauge("etcd_server_proposals_committed_total", "The index of the last committed entry.",
            memory.raft.log().committed().value());
  out.gauge("etcd_server_proposals_applied_total", "The index of the last applied entry.",
            memory.applied.value());
  out.gauge("etcd_server_proposals_pending", "Pending proposals.", memory.waiters.size());
  out.gauge("etcd_server_quota_backend_bytes", "The backend's size quota in bytes.", quota);
  out.label("etcd_server_version", "The etcd version of this member.", "server_version",
            server::release_of(member.plan().release()));
  out.label("etcd_server_id", "The id of this member.", "server_id",
            text("{:x}", member.id().value()));
}

struct FeatureRow {
  std::string_view name;
  std::string_view stage;
  bool (*is_on)(const server::Settings& settings);
  server::Version since = server::Version::V3_6;
};

bool is_never_on(const server::Settings& /*settings*/) {
  return false;
}
bool is_always_on(const server::Settings& /*settings*/) {
  return true;
}

// Features that have no effect in Orrery are reported with their defaults.
//   from: etcd server/features/etcd_features.go
constexpr std::array kFeatures{
    FeatureRow{"AllAlpha", "ALPHA", is_never_on},
    FeatureRow{"AllBeta", "BETA", is_never_on},
    FeatureRow{"CompactHashCheck", "ALPHA",
               [](const auto& settings) { return settings.checks.compactions_every != Nanos(0); }},
    FeatureRow{"FastLeaseKeepAlive", "BETA", is_always_on, server::Version::V3_7},
    FeatureRow{"InitialCorruptCheck", "ALPHA",
               [](const auto& settings) { return settings.checks.at_start; }},
    FeatureRow{"LeaseCheckpoint", "ALPHA",
               [](const auto& settings) { return settings.leases.checkpoints; }},
    FeatureRow{"LeaseCheckpointPersist", "ALPHA", is_never_on},
    FeatureRow{"PriorityRequest", "ALPHA", is_never_on, server::Version::V3_7},
    FeatureRow{"SetMemberLocalAddr", "ALPHA", is_never_on},
    FeatureRow{"StopGRPCServiceOnDefrag", "ALPHA", is_never_on},
    FeatureRow{"TxnModeWriteWithSharedBuffer", "BETA", is_always_on}};

void add_features(MetricsText& out, const server::Settings& settings, server::Version version) {
  constexpr Metric kEnabled{"etcd_server_feature_enabled", kGauge,
                            "Whether the feature gate is enabled (1) or not (0)."};
  if (version < server::Version::V3_6) return;
  for (const FeatureRow& row : kFeatures) {
    if (row.since > version) continue;
    out.line(kEnabled, text(R"(name="{}",stage="{}")", row.name, row.stage),
             row.is_on(settings) ? 1 : 0);
  }
}

void add_store(MetricsText& out, const VolatileState& memory, server::Version version) {
  if (version == server::Version::V3_4) {
    out.gauge("etcd_debugging_mvcc_db_total_size_in_bytes", "The size of the backend's file.",
              memory.backend.size());
  }
  out.gauge("etcd_mvcc_db_total_size_in_bytes", "The size of the backend's file.",
            memory.backend.size());
  out.gauge("etcd_mvcc_db_total_size_in_use_in_bytes",
            "Bytes of the backend's file that are in use.", memory.backend.size_in_use());
  const auto all = mvcc::KeyInterval::of(BytesView(), BytesView("\0", 1));
  out.gauge("etcd_debugging_mvcc_keys_total", "Keys that exist.",
            memory.store.index().count(all, memory.store.current_revision()));
  out.gauge("etcd_debugging_mvcc_current_revision", "The newest revision.",
            memory.store.current_revision());
  out.gauge("etcd_debugging_mvcc_compact_revision", "The revision of the last compaction.",
            memory.store.compact_revision());
  out.gauge("etcd_debugging_auth_revision", "The current revision of the auth store.",
            memory.auth.revision());
}

std::uint64_t calls_ended(const ServerMetrics& metrics, std::string_view path, int code) {
  const auto found = metrics.handled.find({.path = std::string(path), .code = code});
  return found == metrics.handled.end() ? 0 : found->second;
}

// Counts the proposals that failed because they timed out or the caller disconnected.
std::uint64_t failed_proposals(const ServerMetrics& metrics) {
  constexpr std::array<std::string_view, 6> kWrites{
      "/etcdserverpb.KV/Put",           "/etcdserverpb.KV/DeleteRange",
      "/etcdserverpb.KV/Txn",           "/etcdserverpb.KV/Compact",
      "/etcdserverpb.Lease/LeaseGrant", "/etcdserverpb.Lease/LeaseRevoke"};
  constexpr std::array kCodes{1, 4, 14};  // Canceled, DeadlineExceeded, Unavailable
  std::uint64_t out = 0;
  for (const std::string_view path : kWrites) {
    for (const int code : kCodes) out += calls_ended(metrics, path, code);
  }
  return out;
}

// 3.4 also exports these counters as etcd_debugging_mvcc_*. 3.5 keeps that name only for the range counter.
void add_operations(MetricsText& out, const ServerMetrics& metrics, server::Version version) {
  const Operations& operations = metrics.operations;
  const std::uint64_t ranges =
      operations.ranges + calls_ended(metrics, "/etcdserverpb.KV/Range", 0);
  for (const std::string_view name : {"etcd_mvcc", "etcd_debugging_mvcc"}) {
    if (name != "etcd_mvcc" && version != server::Version::V3_4) continue;
    out.counter(text("{}_put_total", name), "Puts applied.", operations.puts);
    out.counter(text("{}_delete_total", name), "Deletes applied.", operations.deletes);
    out.counter(text("{}_txn_total", name), "Applied transactions with more than one operation.",
                operations.txns);
    out.counter(text("{}_range_total", name),
                "Range requests served, including ranges inside write transactions.", ranges);
  }
  if (version == server::Version::V3_5) {
    out.counter("etcd_debugging_mvcc_range_total", "Range requests served.", ranges);
  }
  out.counter("etcd_server_proposals_failed_total", "Failed proposals.", failed_proposals(metrics));
  out.gauge("etcd_debugging_mvcc_total_put_size_in_bytes",
            "Total bytes of the keys and values written by puts.", operations.put_bytes);
  out.counter("etcd_debugging_lease_granted_total", "Leases granted.", operations.leases_granted);
  out.counter("etcd_debugging_lease_revoked_total", "Leases that were revoked or expired.",
              operations.leases_revoked);
}

// Counts the events that the store has handed to a stream, and that its send loop has not begun to write.
//   from: etcd server/storage/mvcc/metrics.go (ReportEventReceived)
std::size_t pending_events(const VolatileState& memory) {
  std::size_t out = 0;
  for (const auto& [id, stream] : memory.watches.streams()) {
    for (const watch::WatchBatch& batch : stream.events.queue()) out += batch.events->size();
  }
  for (const auto& [no, lane] : memory.streams) {
    for (const auto& [id, responses] : lane.stream.pending) {
      for (const rpc::WatchResponse& response : responses) out += response.events.size();
    }
  }
  return out;
}

void add_watches(MetricsText& out, const VolatileState& memory) {
  out.gauge("etcd_debugging_mvcc_watch_stream_total", "Watch streams.", memory.streams.size());
  out.gauge("etcd_debugging_mvcc_watcher_total", "Watchers.", memory.watches.watchers().size());
  out.gauge("etcd_debugging_mvcc_slow_watcher_total",
            "Watchers that are behind the current revision: unsynced ones and victims.",
            memory.watches.unsynced().size() + script::victim_count(memory));
  out.gauge("etcd_debugging_mvcc_pending_events_total", "Watch events that wait to be sent.",
            pending_events(memory));
}

void add_work_in_progress(MetricsText& out, const VolatileState& memory) {
  bool is_defragmenting = false;
  for (const auto& [no, handler] : memory.handlers) {
    if (defrag_of(handler) != nullptr) is_defragmenting = true;
  }
  out.gauge("etcd_disk_defrag_inflight", "Whether the backend is being defragmented.",
            is_defragmenting ? 1 : 0);
  out.gauge("etcd_server_snapshot_apply_in_progress_total",
            "Whether a snapshot from the leader is being installed.", memory.apply.install ? 1 : 0);
}

// from: etcd server/etcdserver/api/etcdhttp/health.go (recordMetrics)
void add_checks(MetricsText& out, const ServerMetrics& metrics) {
  constexpr Metric kLast{"etcd_server_healthcheck", kGauge,
                         "The last result of each /livez and /readyz check."};
  constexpr Metric kAll{"etcd_server_healthchecks_total", kCounter,
                        "How often each /livez and /readyz check succeeded or failed."};
  for (const auto& [which, checked] : metrics.checks) {
    out.line(kLast, text(R"(name="{}",type="{}")", which.second, which.first),
             checked.is_good ? 1 : 0);
  }
  for (const auto& [which, checked] : metrics.checks) {
    for (const auto& [status, times] :
         {std::pair("error", checked.failures), std::pair("success", checked.successes)}) {
      if (times == 0) continue;
      out.line(kAll, text(R"(name="{}",status="{}",type="{}")", which.second, status, which.first),
               times);
    }
  }
}

// "/etcdserverpb.KV/Put" as the labels that Go's library has.
std::string labels_of(std::string_view path) {
  const std::size_t slash = path.rfind('/');
  const rpc::Method* method = rpc::find_method(path);
  const rpc::Streaming shape = method == nullptr ? rpc::Streaming::Unary : method->shape;
  std::string_view type = "unary";
  if (shape != rpc::Streaming::Unary || path.ends_with("/Observe")) type = "server_stream";
  if (shape == rpc::Streaming::Watch || shape == rpc::Streaming::KeepAlive) type = "bidi_stream";
  return text(R"(grpc_method="{}",grpc_service="{}",grpc_type="{}")", path.substr(slash + 1),
              path.substr(1, slash - 1), type);
}

// As Go's library names it: "InvalidArgument".
std::string_view code_name(int code) {
  constexpr std::array<std::string_view, 17> kNames{
      "OK",       "Canceled",       "Unknown",          "InvalidArgument",   "DeadlineExceeded",
      "NotFound", "AlreadyExists",  "PermissionDenied", "ResourceExhausted", "FailedPrecondition",
      "Aborted",  "OutOfRange",     "Unimplemented",    "Internal",          "Unavailable",
      "DataLoss", "Unauthenticated"};
  const auto at = static_cast<std::size_t>(code);
  return at < kNames.size() ? kNames.at(at) : "Unknown";
}

void add_calls(MetricsText& out, const ServerMetrics& metrics) {
  out.counter("etcd_server_leader_changes_seen_total", "Leader changes seen.",
              metrics.leader_changes);
  out.counter("etcd_server_health_success", "Successful /health checks.", metrics.healthy_answers);
  out.counter("etcd_server_health_failures", "Failed /health checks.", metrics.unhealthy_answers);
  add_checks(out, metrics);
  constexpr Metric kStarted{"grpc_server_started_total", kCounter, "RPCs started."};
  for (const auto& [path, calls] : metrics.started) out.line(kStarted, labels_of(path), calls);
  constexpr Metric kHandled{"grpc_server_handled_total", kCounter,
                            "RPCs completed, by status code."};
  for (const auto& [which, calls] : metrics.handled) {
    const std::string code = text(R"(grpc_code="{}",)", code_name(which.code));
    out.line(kHandled, code + labels_of(which.path), calls);
  }
}

// from: etcd server/storage/schema/schema.go (DetectSchemaVersion)
std::string storage_version(const Member& member) {
  if (!member.up()) return "unknown";
  const backend::Backend& store = member.running().backend;
  const auto find = [&](std::string_view key) {
    return store.get(backend::View::Read, backend::Bucket::Meta, key);
  };
  if (const auto stored = find("storageVersion")) return std::string(stored->view());
  return find("confState") && find("term") ? "3.5.0" : "unknown";
}

void add_traffic(MetricsText& out, const ServerMetrics& metrics) {
  if (metrics.traffic.empty()) return;
  using Traffic = ServerMetrics::Traffic;
  std::uint64_t received = 0;
  std::uint64_t sent = 0;
  for (const auto& [path, traffic] : metrics.traffic) {
    received += traffic.received_bytes;
    sent += traffic.sent_bytes;
  }
  out.counter("etcd_network_client_grpc_received_bytes_total", "Bytes received from gRPC clients.",
              received);
  out.counter("etcd_network_client_grpc_sent_bytes_total", "Bytes sent to gRPC clients.", sent);
  for (const auto& [name, field] : {std::pair("grpc_server_msg_received_total", &Traffic::received),
                                    std::pair("grpc_server_msg_sent_total", &Traffic::sent)}) {
    for (const auto& [path, traffic] : metrics.traffic) {
      out.line({name, kCounter, "The number of gRPC messages, by method."}, labels_of(path),
               traffic.*field);
    }
  }
  constexpr Metric kRequests{"etcd_server_client_requests_total", kCounter,
                             "Client requests, by the client's API version."};
  for (const auto& [labels, calls] : metrics.requests) {
    out.line(kRequests,
             text(R"(client_api_version={},type="{}")", quoted(labels.first), labels.second),
             calls);
  }
  for (const auto& [path, traffic] : metrics.traffic) {
    if (!traffic.times) continue;
    out.times("grpc_server_handling_seconds", "The latency of gRPC calls.", labels_of(path),
              *traffic.times);
  }
}

void add_syncs(MetricsText& out, const ServerMetrics& metrics) {
  if (metrics.log_syncs) {
    out.times("etcd_disk_wal_fsync_duration_seconds", "The latency of WAL fsyncs.", {},
              *metrics.log_syncs);
  }
  if (metrics.store_syncs) {
    out.times("etcd_disk_backend_commit_duration_seconds", "The latency of backend commits.", {},
              *metrics.store_syncs);
  }
}

void add_process(MetricsText& out, const ProcessFacts& process) {
  // `etcdctl check datascale` reads it.
  out.gauge("process_resident_memory_bytes", "Resident memory of the whole process.",
            process.resident_bytes);
  out.gauge("process_virtual_memory_bytes", "Virtual memory of the whole process.",
            process.virtual_bytes);
  out.gauge("process_virtual_memory_max_bytes", "The limit on virtual memory.",
            static_cast<double>(process.max_virtual_bytes));
  out.gauge("process_open_fds", "Open files.", process.open_files);
  out.gauge("process_max_fds", "The limit on open file descriptors.", process.max_fds);
  out.gauge("os_fd_used", "Open files.", process.open_files);
  out.gauge("os_fd_limit", "The limit on open file descriptors.", process.max_fds);
  out.counter("process_cpu_seconds_total", "CPU time of the whole process.", process.cpu_seconds);
  out.gauge("process_start_time_seconds", "The start time of the process, in Unix time.",
            process.began);
}

}  // namespace

HttpResponse version_page(const sim::World& world, std::uint32_t no) {
  const Member& member = world.member(no);
  const std::string known = member.up() ? member.running().membership.version() : "";
  const std::string cluster = known.empty() ? "not_decided" : known;
  const std::string storage = member.plan().version >= server::Version::V3_6
                                  ? text(R"(,"storage":"{}")", storage_version(member))
                                  : "";
  return {.type = "application/json",
          .body = text(R"({{"etcdserver":"{}","etcdcluster":"{}"{}}})",
                       server::release_of(member.plan().release()), cluster, storage)};
}

HttpResponse metrics_page(const sim::World& world, std::uint32_t no, const ServerMetrics& metrics) {
  const Member& member = world.member(no);
  MetricsText out;
  if (member.up()) {
    add_server(out, member, world.config().settings.store.quota_bytes);
    add_features(out, world.config().settings, member.plan().version);
    add_store(out, member.running(), member.plan().version);
    add_operations(out, metrics, member.plan().version);
    add_watches(out, member.running());
    add_work_in_progress(out, member.running());
    add_calls(out, metrics);
    add_traffic(out, metrics);
    add_syncs(out, metrics);
    add_peer_metrics(out, member, metrics.others);
  }
  add_process(out, metrics.process);
  if (member.up()) add_unmeasured_names(out, member);
  out.counter("orrery_world_steps_total", "Steps that Orrery's simulator has executed.",
              world.steps());
  out.gauge("orrery_messages_in_flight", "Messages in flight on all simulated network links.",
            world.network().in_flight());
  return {.type = "text/plain; version=0.0.4; charset=utf-8", .body = out.contents()};
}

HttpResponse not_found_page() {
  return {.status = 404, .body = "404 page not found\n"};
}

HttpResponse method_not_allowed_page(std::string_view method) {
  return {.status = 405, .body = "Method Not Allowed\n", .allowed = std::string(method)};
}

}  // namespace orrery::net
