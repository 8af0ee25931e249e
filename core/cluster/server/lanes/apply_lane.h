// The apply lane applies committed entries to the store, in order. Changes go into the backend's batch, which one
// lane at a time may change under the batch tx lock. The consistent index names the last entry in the batch and is
// saved with it, so that an entry replayed after a crash is not applied twice.
//   in: apply_lane.cc, apply_checks.cc, apply_services.cc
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

// What the raft lane hands to the apply lane: the committed part of one Ready.
struct ApplyJob {
  std::uint64_t no = 0;
  raftpb::Snapshot snapshot;  // to be installed before the entries; empty = none
  std::vector<raftpb::Entry> entries;

  ORRERY_FIELDS(no, snapshot, entries);
  friend bool operator==(const ApplyJob&, const ApplyJob&) = default;
};

// What an entry left behind that took long to apply (etcd: "apply request took too long", and its trace).
struct ApplyTrace {
  Index index;
  std::string request;  // "put", "txn", ...
  Nanos began;
  Nanos took;
  std::string error;  // why it was refused; empty = it was not
  Index committed;    // the three gauges when it was done
  Index applied;
  Index consistent;

  ORRERY_FIELDS(index, request, began, took, error, committed, applied, consistent);
  friend bool operator==(const ApplyTrace&, const ApplyTrace&) = default;
};

inline constexpr std::size_t kTraces = 1000;

// The phases of an entry, in their order. A put takes those with a star.
// * Begin      next entry: compare with the consistent index; remember it as the applying index; decode, plan
// * TakeTx     take the batch tx lock: the applying index becomes the consistent index
// * Change     one change of the transaction (one row)
// * Notify     take the watch store's lock; find the synced watchers; with none, End follows in the same phase
// * SendWatch  one send to one watcher's channel
// * End        readers see the changes, and the store's revision moves on; both locks released
//   Commit     (backend_commit.h) the store's file is saved, when the batch is full or must be forced
// * Applied    set the applied index, whatever the outcome
// * Wake       hand the answer to the waiting handler
// and around the entries of a job:
//   Install       (snapshot_install.h) a snapshot that the leader sent, before them
//   Decide        (only when it is time for a snapshot) once raft's storage has all that is applied
//   CommitFirst   (backend_commit.h) the store's file before a snapshot, so that its consistent index is not behind
//   AwaitSnapshot (from 3.6 on) until the snapshot is made
//   CommitMerge   (backend_commit.h) the store's file before a follower gets it
//   Merge         raft's MsgSnap and the store's file as it is now go on their way together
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
  Sequence<Shared<ApplyJob>> jobs;  // the front is being applied
  std::uint64_t next_entry = 0;     // within the front job
  std::uint64_t jobs_taken = 0;     // number of the newest job handed over
  std::uint64_t jobs_done = 0;      // number of the newest job finished
  std::uint64_t installed_job = 0;  // the newest one whose snapshot was installed
  // -- the entry at hand
  std::uint64_t request_id = 0;  // 0 = no request (a leader's first entry)
  // What Change does: the operations of `txn`; a revocation's deletions, one key each; or all of `request` at once.
  enum class Work : std::uint8_t { Operations, Revocation, Whole };
  Work work = Work::Operations;
  rpc::InternalRequest request;  // Revocation, Whole
  Sequence<Blob> keys;           // Revocation: those still to be deleted
  bool schedules_compaction = false;
  bool over_quota = false;    // done all the same, and answered with NoSpace
  bool force_commit = false;  // before the lock is released
  mvcc::TxnCursor txn;
  watch::NotifyPlan notify;
  std::optional<Error> error;
  rpc::Response response;
  std::optional<CommitFrame> commit;
  std::optional<InstallFrame> install;
  Nanos began;                  // the entry at hand
  std::string what;             // it asks for; only while traces are wanted of all
  Sequence<ApplyTrace> traces;  // the newest last, at most kTraces

  ORRERY_FIELDS(phase, jobs, next_entry, jobs_taken, jobs_done, installed_job, request_id, work,
                request, keys, schedules_compaction, over_quota, force_commit, txn, notify, error,
                response, commit, install, began, what, traces);
  friend bool operator==(const ApplyLane&, const ApplyLane&) = default;
};
std::string_view to_text(ApplyLane::Phase phase);

Readiness apply_readiness(const ConstContext& look);
void run_apply(Context& context);

// -- Snapshots
// The readiness of a phase between two jobs or around the entries of one; nothing = inside an entry.
std::optional<Readiness> readiness_around(const ConstContext& look);
// Runs such a phase. False = it is one of an entry's.
bool run_around(Context& context);
void end_job(Context& context);

// -- Planning: sets up the lane for an entry, and names its next phase
void apply_conf_change(Context& context, const raftpb::Entry& entry, bool is_new);
void plan_request(Context& context, const rpc::InternalRequest& request);
void refuse(ApplyLane& lane, Error error);
// At the first entry of a leader's term: from here on it counts the leases' time.
void promote_lessor(Context& context);

// -- apply_checks.cc: what is asked before the store is, in etcd's order: Corrupt, NoSpace, Auth, Quota
Result<void> may_apply(const Context& context, const rpc::InternalRequest& request);
bool fits_quota(const Context& context, const rpc::Request& request);
// A transaction that only reads isn't written into the log: the member that answers asks.
Result<void> may_read_txn(const Context& context, const auth::AuthInfo& who,
                          const rpc::TxnRequest& txn);

// -- apply_services.cc: what an entry about leases, users, members or alarms does, under the batch tx lock
void apply_service(Context& context, const rpc::InternalRequest& request);

}  // namespace orrery::server
