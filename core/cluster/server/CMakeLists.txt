orrery_library(server
  SOURCES
    alarms.cc cluster_plan.cc crash_points.cc http2.cc lane.cc life.cc locks.cc member.cc membership.cc
    membership_json.cc packet.cc recover.cc reset.cc
    lanes/apply_around.cc lanes/apply_checks.cc lanes/apply_lane.cc lanes/apply_plan.cc lanes/apply_services.cc lanes/call_checks.cc
    lanes/commit_frame.cc lanes/commit_lane.cc lanes/defrag_frame.cc lanes/handler_cluster.cc lanes/handler_lane.cc
    lanes/handler_services.cc lanes/handler_snapshot.cc lanes/handler_timeouts.cc lanes/node_lane.cc lanes/raft_lane.cc
    lanes/read_lane.cc lanes/snapshot_install.cc
    lanes/snapshots/purge_lane.cc lanes/snapshots/snapshot_lane.cc lanes/snapshots/snapshot_receive.cc
    lanes/snapshots/snapshot_send.cc
    lanes/upkeep/compact_lane.cc lanes/upkeep/compactor_lane.cc lanes/upkeep/corruption_lane.cc lanes/upkeep/lease_lane.cc
    lanes/upkeep/token_lane.cc lanes/upkeep/versions_lane.cc
    lanes/watching/old_watch.cc lanes/watching/stream_lanes.cc lanes/watching/sync_lane.cc lanes/watching/transport_lane.cc
    lanes/watching/victim_lane.cc
    played/calls.cc played/events.cc played/program.cc played/shown.cc program/effects.cc program/told.cc
    release/quirk_table.cc release/quirks.cc release/release.cc release/rules.cc
  USES base proto raft disk wal backend mvcc datadir watch lease auth legacy)
