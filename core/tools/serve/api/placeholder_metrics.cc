#include "serve/api/placeholder_metrics.h"

#include <array>
#include <string>
#include <string_view>

#include "base/text.h"

namespace orrery::net {

namespace {

struct NameRow {
  std::string_view name;
  std::string_view kind;
  std::string_view lines;  // the releases that have it: "56" = 3.5 and 3.6
};

constexpr auto kNames = std::to_array<NameRow>({
    {"etcd_debugging_disk_backend_commit_rebalance_duration_seconds", kHistogram, "4567"},
    {"etcd_debugging_disk_backend_commit_spill_duration_seconds", kHistogram, "4567"},
    {"etcd_debugging_disk_backend_commit_write_duration_seconds", kHistogram, "4567"},
    {"etcd_debugging_lease_renewed_total", kCounter, "4567"},
    {"etcd_debugging_lease_ttl_total", kHistogram, "4567"},
    {"etcd_debugging_mvcc_db_compaction_keys_total", kCounter, "4567"},
    {"etcd_debugging_mvcc_db_compaction_last", kGauge, "567"},
    {"etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds", kHistogram, "4567"},
    {"etcd_debugging_mvcc_db_compaction_total_duration_milliseconds", kHistogram, "4567"},
    {"etcd_debugging_mvcc_events_total", kCounter, "4567"},
    {"etcd_debugging_mvcc_index_compaction_pause_duration_milliseconds", kHistogram, "4567"},
    {"etcd_debugging_server_lease_expired_total", kCounter, "4567"},
    {"etcd_debugging_server_watch_send_loop_control_stream_duration_seconds", kHistogram, "7"},
    {"etcd_debugging_server_watch_send_loop_progress_duration_seconds", kHistogram, "7"},
    {"etcd_debugging_server_watch_send_loop_watch_stream_duration_per_event_seconds", kHistogram,
     "7"},
    {"etcd_debugging_server_watch_send_loop_watch_stream_duration_seconds", kHistogram, "7"},
    {"etcd_debugging_snap_save_marshalling_duration_seconds", kHistogram, "4567"},
    {"etcd_debugging_snap_save_total_duration_seconds", kHistogram, "4567"},
    {"etcd_debugging_store_expires_total", kCounter, "4567"},
    {"etcd_debugging_store_reads_total", kCounter, "456"},
    {"etcd_debugging_store_watch_requests_total", kCounter, "4567"},
    {"etcd_debugging_store_watchers", kGauge, "4567"},
    {"etcd_debugging_store_writes_total", kCounter, "456"},
    {"etcd_disk_backend_commit_duration_seconds", kHistogram, "4567"},
    {"etcd_disk_backend_defrag_duration_seconds", kHistogram, "4567"},
    {"etcd_disk_backend_snapshot_duration_seconds", kHistogram, "4567"},
    {"etcd_disk_wal_fsync_duration_seconds", kHistogram, "4567"},
    {"etcd_disk_wal_write_bytes_total", kGauge, "4567"},
    {"etcd_disk_wal_write_duration_seconds", kHistogram, "567"},
    {"etcd_mvcc_db_open_read_transactions", kGauge, "4567"},
    {"etcd_mvcc_hash_duration_seconds", kHistogram, "4567"},
    {"etcd_mvcc_hash_rev_duration_seconds", kHistogram, "4567"},
    {"etcd_server_apply_duration_seconds", kHistogram, "567"},
    {"etcd_server_heartbeat_send_failures_total", kCounter, "4567"},
    {"etcd_server_learner_promote_successes", kCounter, "4567"},
    {"etcd_server_proposals_failed_total", kCounter, "4567"},
    {"etcd_server_range_duration_seconds", kHistogram, "67"},
    {"etcd_server_read_indexes_failed_total", kCounter, "4567"},
    {"etcd_server_request_duration_seconds", kHistogram, "7"},
    {"etcd_server_slow_apply_total", kCounter, "4567"},
    {"etcd_server_slow_read_indexes_total", kCounter, "4567"},
    {"etcd_snap_db_fsync_duration_seconds", kHistogram, "4567"},
    {"etcd_snap_db_save_total_duration_seconds", kHistogram, "4567"},
    {"etcd_snap_fsync_duration_seconds", kHistogram, "4567"},
    {"go_gc_gogc_percent", kGauge, "67"},
    {"go_gc_gomemlimit_bytes", kGauge, "67"},
    {"go_goroutines", kGauge, "4567"},
    {"go_memstats_alloc_bytes", kGauge, "4567"},
    {"go_memstats_alloc_bytes_total", kCounter, "4567"},
    {"go_memstats_buck_hash_sys_bytes", kGauge, "4567"},
    {"go_memstats_frees_total", kCounter, "4567"},
    {"go_memstats_gc_cpu_fraction", kGauge, "5"},
    {"go_memstats_gc_sys_bytes", kGauge, "4567"},
    {"go_memstats_heap_alloc_bytes", kGauge, "4567"},
    {"go_memstats_heap_idle_bytes", kGauge, "4567"},
    {"go_memstats_heap_inuse_bytes", kGauge, "4567"},
    {"go_memstats_heap_objects", kGauge, "4567"},
    {"go_memstats_heap_released_bytes", kGauge, "4567"},
    {"go_memstats_heap_sys_bytes", kGauge, "4567"},
    {"go_memstats_last_gc_time_seconds", kGauge, "4567"},
    {"go_memstats_lookups_total", kCounter, "45"},
    {"go_memstats_mallocs_total", kCounter, "4567"},
    {"go_memstats_mcache_inuse_bytes", kGauge, "4567"},
    {"go_memstats_mcache_sys_bytes", kGauge, "4567"},
    {"go_memstats_mspan_inuse_bytes", kGauge, "4567"},
    {"go_memstats_mspan_sys_bytes", kGauge, "4567"},
    {"go_memstats_next_gc_bytes", kGauge, "4567"},
    {"go_memstats_other_sys_bytes", kGauge, "4567"},
    {"go_memstats_stack_inuse_bytes", kGauge, "4567"},
    {"go_memstats_stack_sys_bytes", kGauge, "4567"},
    {"go_memstats_sys_bytes", kGauge, "4567"},
    {"go_sched_gomaxprocs_threads", kGauge, "67"},
    {"go_threads", kGauge, "4567"},
    {"process_network_receive_bytes_total", kCounter, "67"},
    {"process_network_transmit_bytes_total", kCounter, "67"},
});

// A server is no proxy: these are 0 in etcd, too.
constexpr std::array<std::string_view, 4> kProxyLevels{
    "etcd_grpc_proxy_cache_hits_total", "etcd_grpc_proxy_cache_keys_total",
    "etcd_grpc_proxy_cache_misses_total", "etcd_grpc_proxy_watchers_coalescing_total"};

// From 3.6 on.
void add_known_peers(MetricsText& out, const server::Member& member) {
  constexpr Metric kKnown{"etcd_network_known_peers", kGauge, "The members of the cluster."};
  out.head(kKnown);  // a joining member knows none yet
  const std::string self = text("{:x}", member.id().value());
  for (const auto& [id, one] : member.running().membership.members()) {
    out.line(kKnown, text(R"(Local="{}",Remote="{:x}")", self, id.value()), 1);
  }
}

}  // namespace

void add_unmeasured_names(MetricsText& out, const server::Member& member) {
  const server::Version version = member.plan().version;
  const char line = server::to_text(version)[3];  // "v3.6": one digit will do for a while
  if (version >= server::Version::V3_6) add_known_peers(out, member);
  for (const NameRow& row : kNames) {
    const bool is_known = row.lines.contains(line);
    if (is_known && !out.has(row.name)) out.add_unmeasured(row.name, row.kind);
  }
  out.gauge("promhttp_metric_handler_requests_in_flight",
            "Requests for /metrics in progress (always 1).", 1);
  out.add_unmeasured("promhttp_metric_handler_requests_total", kCounter, R"(code="200")");
  out.add_unmeasured("go_gc_duration_seconds", "summary");
  out.label("go_info", "Orrery is written in C++23, so it has no Go version.", "version", "none");
  out.label("etcd_server_go_version", "Orrery is written in C++23, so it has no Go version.",
            "server_go_version", "none");
  for (const std::string_view name : kProxyLevels) {
    out.gauge(name, "Applies only to etcd's gRPC proxy.", 0);
  }
  out.counter("etcd_grpc_proxy_events_coalescing_total", "Applies only to etcd's gRPC proxy.", 0);
}

}  // namespace orrery::net
