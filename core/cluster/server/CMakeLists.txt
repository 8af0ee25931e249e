# Start reading at member.h.
orrery_library(server
  SOURCES
    consistent_index.cc member.cc receive.cc
    calls/client_disconnect.cc calls/client_port.cc calls/forwarding.cc calls/handler_lane.cc calls/own_calls.cc
    calls/request_checks.cc calls/timeouts.cc calls/wait_applied.cc
    writes/apply_checks.cc writes/apply_lane.cc writes/apply_other.cc writes/apply_plan.cc writes/apply_services.cc
    writes/apply_trace.cc writes/backend_commit.cc writes/node_lane.cc writes/raft_lane.cc writes/raft_lane_detours.cc
    writes/write_call.cc
    reads/held_read.cc reads/read_lane.cc reads/serve_read.cc
    watches/http2.cc watches/stream_lanes.cc watches/sync_lane.cc watches/transport_lane.cc watches/v2_watch.cc
    watches/victim_lane.cc
    leases/apply_leases.cc leases/leadership_check.cc leases/lease_calls.cc leases/lease_lane.cc
    leases/lease_renewal.cc leases/renewal_admission.cc
    auth/apply_auth.cc auth/auth_by_release.cc auth/auth_calls.cc auth/token_lane.cc
    membership/apply_conf_change.cc membership/cluster_calls.cc membership/membership.cc membership/peer_urls.cc
    membership/version_numbers.cc membership/versions_lane.cc membership/zombie_members.cc
    snapshots/apply_snapshots.cc snapshots/purge_lane.cc snapshots/snapshot_call.cc snapshots/snapshot_install.cc
    snapshots/snapshot_lane.cc snapshots/snapshot_receive.cc snapshots/snapshot_send.cc
    maintenance/alarms.cc maintenance/apply_compaction.cc maintenance/backend_defrag.cc maintenance/compact_lane.cc
    maintenance/compactor_lane.cc maintenance/corruption_lane.cc maintenance/maintenance_calls.cc
    startup/bootstrap.cc startup/cluster_plan.cc startup/recover.cc startup/restart.cc startup/server_flags.cc
    startup/shutdown.cc startup/start_checks.cc startup/stop_reason.cc
    simulator/bugs.cc simulator/call_phase.cc simulator/crash_points.cc simulator/dispatch.cc simulator/failpoint_terms.cc
    simulator/failpoints.cc simulator/lane.cc simulator/locks.cc simulator/packet.cc simulator/select_choice.cc
    legacy/digests.cc legacy/old_checks.cc
  USES base proto raft disk wal backend mvcc datadir watch lease auth v2watch compat)
