// The apply lane applies committed entries to the store, in order, and then answers the clients that wait for them. A
// client is answered no earlier, because an entry that is only proposed may still be overwritten.
//
//   [Install] -> Begin -> TakeTx -> Change -> Notify -> SendWatch -> End -> [Commit] -> Applied -> Wake
//                  |                   |                              ^                    ^
//                  |                   +------ no key changed --------+                    |
//                  +------------------- refused, empty or already applied -----------------+
//   then the next entry, and after a job's last one:
//   [Decide -> CommitFirst -> AwaitSnapshot] -> [CommitMerge -> Merge]
//
// A job is the committed part of one Ready. A put runs the phases with a star.
// * Begin          compare the entry with the consistent index; decode, authorize and plan it
// * TakeTx         take the batch tx lock; the entry's index becomes the consistent index
// * Change         make one change (one record); repeats
// * Notify         take the watch mutex and find the synced watchers; with none, End follows in the same phase
// * SendWatch      send to one watcher's channel; repeats
// * End            advance the store's revision, which makes the changes visible, and release both locks
//   Commit         commit the backend (backend_commit.h), if the batch is full or the entry requires it
// * Applied        set the applied index, whatever the outcome
// * Wake           hand the response to the handler, if it waits on this member
//   Install        install the job's snapshot from the leader (snapshot_install.h)
//   Decide         if a snapshot is due, wait until Raft's storage has every applied entry
//   CommitFirst    commit the backend, so that its consistent index is not behind the snapshot
//   AwaitSnapshot  from 3.6 on, wait until the snapshot lane has saved it
//   CommitMerge    if a follower needs a snapshot, commit the backend
//   Merge          send Raft's MsgSnap together with the backend file
//
// Members stay identical only if each applies every entry exactly once, even across crashes. The WAL is synced for each
// batch of entries, but the backend only from time to time, so a restart replays the log from the last snapshot over a
// backend that already has part of it. The consistent index says which part. It names the last entry applied, and must
// be saved in the same backend transaction as that entry's changes:
// - If it lags behind the data, a restart applies entries twice (etcd #11651).
// - If it runs ahead of the data, a restart skips entries (etcd #13766).
// Either way, this member silently diverges from the others, and Raft cannot notice, because the logs still match.
//
// Changes go into the backend's batch, which one lane at a time may change under the batch tx lock. An entry advances
// the consistent index while it holds that lock, so no commit can fall between the index and the changes.
//
//   also in: apply/
//   from: etcd server/etcdserver/server.go (applyAll)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "auth/tokens.h"
#include "base/containers/copy_on_write.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "mvcc/store.h"
#include "proto/raftpb.h"
#include "proto/rpc/rpc.h"
#include "server/cluster_plan.h"
#include "server/effects.h"
#include "server/lane.h"
#include "server/lanes/backend_commit.h"
#include "server/lanes/snapshot_install.h"
#include "watch/event_delivery_progress.h"

namespace orrery::server {

// What the Raft lane hands to the apply lane: the committed part of one Ready.
struct ApplyJob {
  std::uint64_t no = 0;
  raftpb::Snapshot snapshot;  // to be installed before the entries; empty = none
  std::vector<raftpb::Entry> entries;

  ORRERY_FIELDS(no, snapshot, entries);
  friend bool operator==(const ApplyJob&, const ApplyJob&) = default;
};

// The record of a slow entry, like etcd's "apply request took too long" warning and its trace.
struct ApplyTrace {
  Index index;
  std::string request;  // "put", "txn", ...
  Nanos began;
  Nanos took;
  std::string error;  // why the entry was refused; empty if it was not
  Index committed;    // these three indexes are as of the entry's end
  Index applied;
  Index consistent;
  bool hashes_prose = false;  // not state: see digests_cover_prose()

  ORRERY_FIELDS(index, request, began, took, error, committed, applied, consistent);
  Digest digest() const;  // in: apply/apply_trace.cc
  friend bool operator==(const ApplyTrace&, const ApplyTrace&) = default;
};

inline constexpr std::size_t kTraces = 1000;

struct ApplyLane {
  enum class Phase : std::uint8_t {
    Begin,
    TakeTx,
    Change,
    Notify,
    SendWatch,
    End,
    Commit,
    Applied,
    Wake,
    Install,
    Decide,
    CommitFirst,
    AwaitSnapshot,
    CommitMerge,
    Merge
  };
  Phase phase = Phase::Begin;
  Sequence<CopyOnWrite<ApplyJob>> jobs;  // the front is being applied
  std::uint64_t next_entry = 0;          // within the front job
  std::uint64_t jobs_taken = 0;          // number of the newest job handed over
  std::uint64_t jobs_done = 0;           // number of the newest job finished
  std::uint64_t installed_job = 0;       // number of the newest job whose snapshot was installed
  // -- the current entry
  std::uint64_t request_id = 0;  // 0 = no request (a leader's first entry)
  // What the Change phase does: run the operations of `txn`, delete one key of a revoked lease, or apply all of a
  // Lease, Auth, Cluster or Maintenance request.
  enum class Work : std::uint8_t { Operations, Revocation, Whole };
  Work work = Work::Operations;
  rpc::InternalRequest request;  // set for Revocation, Whole and a compaction
  Sequence<Blob> keys;           // in a Revocation, the keys that are still to be deleted
  bool schedules_compaction = false;
  bool over_quota = false;    // the entry is still applied, but answered with NoSpace
  bool force_commit = false;  // commit the backend before releasing the lock
  mvcc::TxnCursor txn;
  watch::NotifyPlan notify;
  std::optional<Error> error;
  rpc::Response response;
  std::optional<CommitFrame> commit;
  std::optional<InstallFrame> install;
  Nanos began;                  // when the current entry began
  std::string what;             // the name of its request, if every entry is traced
  Sequence<ApplyTrace> traces;  // the newest last, at most kTraces

  ORRERY_FIELDS(phase, jobs, next_entry, jobs_taken, jobs_done, installed_job, request_id, work,
                request, keys, schedules_compaction, over_quota, force_commit, txn, notify, error,
                response, commit, install, began, what, traces);
  friend bool operator==(const ApplyLane&, const ApplyLane&) = default;
};
std::string_view to_text(ApplyLane::Phase phase);

Readiness apply_readiness(const ConstContext& context);
void run_apply(Context& context);

}  // namespace orrery::server
