# Start reading at member.h.
orrery_library(server
  SOURCES
    alarms.cc bootstrap.cc bugs.cc client_disconnect.cc client_port.cc cluster_plan.cc consistent_index.cc
    crash_points.cc dispatch.cc
    failpoint_terms.cc failpoints.cc http2.cc lane.cc locks.cc member.cc membership.cc packet.cc receive.cc recover.cc
    peer_urls.cc restart.cc select_choice.cc server_flags.cc shutdown.cc start_checks.cc zombie_members.cc
    lanes/apply_lane.cc lanes/backend_commit.cc lanes/raft_lane_detours.cc lanes/backend_defrag.cc
    lanes/handler_lane.cc lanes/node_lane.cc lanes/raft_lane.cc lanes/read_lane.cc lanes/snapshot_install.cc
    lanes/apply/apply_auth.cc lanes/apply/apply_checks.cc lanes/apply/apply_compaction.cc
    lanes/apply/apply_conf_change.cc lanes/apply/apply_leases.cc lanes/apply/apply_plan.cc lanes/apply/apply_other.cc
    lanes/apply/apply_services.cc lanes/apply/apply_snapshots.cc lanes/apply/apply_trace.cc
    lanes/handler/auth_calls.cc lanes/handler/cluster_calls.cc lanes/handler/forwarding.cc
    lanes/handler/lease_calls.cc lanes/handler/lease_renewal.cc lanes/handler/maintenance_calls.cc
    lanes/handler/own_calls.cc lanes/handler/request_checks.cc lanes/handler/serve_read.cc
    lanes/handler/wait_applied.cc lanes/handler/snapshot_call.cc lanes/handler/timeouts.cc
    lanes/maintenance/compact_lane.cc lanes/maintenance/compactor_lane.cc lanes/maintenance/corruption_lane.cc
    lanes/maintenance/lease_lane.cc lanes/maintenance/token_lane.cc lanes/maintenance/versions_lane.cc
    lanes/snapshots/purge_lane.cc lanes/snapshots/snapshot_lane.cc lanes/snapshots/snapshot_receive.cc
    lanes/snapshots/snapshot_send.cc
    lanes/watch/stream_lanes.cc lanes/watch/sync_lane.cc lanes/watch/transport_lane.cc lanes/watch/v2_watch.cc
    lanes/watch/victim_lane.cc
    lanes/handler/write_call.cc lanes/handler/held_read.cc lanes/handler/leadership_check.cc
    lanes/handler/renewal_admission.cc lanes/auth_by_release.cc stop_reason.cc
  USES base proto raft disk wal backend mvcc datadir watch lease auth v2watch compat)
