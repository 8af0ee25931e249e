// VolatileState is a member's memory. A crash erases it, and a restart rebuilds it from the disk (restart.cc).
//
// The fields are grouped by the lane (simulated goroutine) that owns them. Any lane may read a field, and a comment
// says when another one changes it. Phases are atomic, so a lock is needed only for a change that spans several
// (locks.h).
//
//   invariant: applied <= Raft's commit index, and the consistent index never decreases while the member runs.
//   invariant: a lock's owner is a lane that is in a phase that needs the lock.
//   from: etcd server/etcdserver/server.go (EtcdServer)
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "auth/auth_store.h"
#include "backend/backend.h"
#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "lease/lessor.h"
#include "mvcc/store.h"
#include "raft/raft.h"
#include "server/auth/token_lane.h"
#include "server/calls/client_port.h"
#include "server/calls/handler_lane.h"
#include "server/consistent_index.h"
#include "server/leases/lease_lane.h"
#include "server/maintenance/alarms.h"
#include "server/maintenance/compact_lane.h"
#include "server/maintenance/compactor_lane.h"
#include "server/maintenance/corruption_lane.h"
#include "server/membership/membership.h"
#include "server/membership/versions_lane.h"
#include "server/reads/read_lane.h"
#include "server/simulator/call_phase.h"
#include "server/simulator/lane.h"
#include "server/simulator/locks.h"
#include "server/snapshots/purge_lane.h"
#include "server/snapshots/snapshot_lane.h"
#include "server/snapshots/snapshot_receive.h"
#include "server/snapshots/snapshot_send.h"
#include "server/watches/http2.h"
#include "server/watches/stream_lanes.h"
#include "server/watches/sync_lane.h"
#include "server/watches/victim_lane.h"
#include "server/writes/apply_lane.h"
#include "server/writes/backend_commit.h"
#include "server/writes/node_lane.h"
#include "server/writes/raft_lane.h"
#include "v2watch/watcher_hub.h"
#include "wal/wal.h"
#include "watch/store.h"

namespace orrery::server {

struct VolatileState : ConsistentIndex {
  // -- The node lane: Raft's clock and incoming messages
  NodeLane node;
  raft::Raft raft;  // other lanes call it too, each time followed by after_raft()
  // The connected peers and when they connected (etcd's rafthttp peerStatus). A peer is active from its first message
  // until a message to it is lost.
  OrderedMap<NodeId, Nanos> active_since;
  // The addresses of senders that joined after the last entry that this member has applied (etcd's rafthttp remotes).
  // Without them, it could not reply to such a leader and would never catch up.
  OrderedMap<NodeId, std::uint32_t> remotes;

  // -- The Raft lane: the WAL, and the server's view of the leader
  RaftLane raft_lane;
  wal::Wal wal;  // the snapshot and purge lanes also record snapshots in it and delete segments
  raftpb::HardState saved_hard_state;  // as last written to the WAL
  // The role and the leader as of the last Ready that the lane took. Raft itself may be further on.
  raft::RoleName seen_role = raft::RoleName::Follower;
  NodeId seen_leader;
  Nanos leader_since;  // when the current leader was first seen; 0 = none has been
  std::vector<raft::ReadState> read_states;  // Raft's answers, which the read lane takes

  // -- The apply lane: the replicated state machine
  ApplyLane apply;
  mvcc::Store store;     // the key index and the revisions; the compact lane removes old ones
  lease::Lessor lessor;  // on the leader, handlers renew leases and the lease lane expires them
  auth::AuthStore auth;  // handlers extend its tokens, and the token lane expires them
  Alarms alarms;
  Membership membership;  // the backend's member list, which is ahead of `applied` during a replay
  // The member list as of `applied`, which etcd keeps in its v2 store. A membership change is validated against it, so
  // that every member and every replay decides alike.
  Membership v2_members;
  raftpb::ConfState conf_state;  // Raft's configuration as of `applied`

  // -- The apply lane: how far the log is applied, together with the fields of ConsistentIndex
  // The last entry that was applied, refused or skipped. A restart resets it to the snapshot's.
  Index applied;
  Term applied_term;
  // The applied index from before a snapshot was installed, until the next entry is applied. Only Status reads it, so
  // it reaches the digest through that response.
  std::optional<Index> applied_before_snapshot;
  Index snapshot_index;   // of the newest snapshot on disk
  Index memory_snapshot;  // of the newest snapshot in Raft's storage

  // -- The lane that holds the batch tx lock: apply, commit, compact, or a handler that needs the file
  Lock batch_tx;
  backend::Backend backend;  // the bbolt file, and the batch of changes that is not yet in it
  CommitLane commit;
  CompactLane compact;

  // -- The lane that holds the watch mutex: apply, sync-watchers, sync-victims, or a stream's receive loop
  Lock watch_mutex;
  watch::WatchStore watches;
  SyncLane sync;
  VictimLane victims;

  // -- The stream and transport lanes: two lanes for each watch stream, and one for each connection
  OrderedMap<std::uint64_t, StreamLane> streams;  // by watch::StreamId
  // Maps a client and its own number for a stream to the key in `streams`.
  OrderedMap<std::pair<Address, std::uint64_t>, std::uint64_t> stream_numbers;
  OrderedMap<std::uint64_t, bool> waiting_streams;  // the streams that have requests to handle
  std::uint64_t next_stream = 1;
  OrderedMap<std::uint32_t, Http2Connection> connections;  // by client
  v2watch::Hub v2_watches;  // the long polls of etcd's v2 API, which the apply lane answers

  // -- The handler lanes, one for each call in flight, and the read lane
  ClientPort client_port;
  OrderedMap<std::uint64_t, HandlerLane> handlers;  // by number
  std::uint64_t next_handler = 1;
  std::uint64_t next_request_id = 0;  // the last ID given to a proposal or a ReadIndex request
  // Maps a proposal's request ID to the handler that waits for it, which the apply lane wakes (etcd's wait.Wait).
  OrderedMap<std::uint64_t, std::uint64_t> waiters;
  // Handlers whose auth token or lease comes from an entry that is not applied here yet.
  std::vector<std::uint64_t> waiting_for_apply;
  std::vector<std::uint64_t> waiting_for_batch_tx;  // handlers of Defragment and Snapshot calls
  ReadLane read;

  // -- The snapshot and maintenance lanes, which own only their own state
  SnapshotLane snapshot;
  SnapSendLane snap_send;
  SnapReceiveLane snap_receive;
  PurgeLane purge;
  LeaseLane lease_lane;
  TokenLane token_lane;
  CompactorLane compactor;
  VersionsLane versions;
  CorruptionLane corruption;

  ORRERY_FIELDS(raft, wal, saved_hard_state, backend, store, watches, lessor, auth, membership,
                v2_members, alarms, applied, applied_term, consistent, consistent_term, applying,
                applying_term, consistent_in_tx, consistent_on_disk, snapshot_index,
                memory_snapshot, conf_state, seen_role, leader_since, active_since, remotes,
                seen_leader, read_states, batch_tx, watch_mutex, node, raft_lane, apply, commit,
                compact, sync, victims, read, lease_lane, token_lane, compactor, snapshot,
                snap_send, snap_receive, purge, versions, corruption, handlers, streams,
                stream_numbers, connections, v2_watches, waiting_streams, waiters,
                waiting_for_apply, waiting_for_batch_tx, next_handler, next_stream,
                next_request_id);
  friend bool operator==(const VolatileState&, const VolatileState&) = default;
};

}  // namespace orrery::server
