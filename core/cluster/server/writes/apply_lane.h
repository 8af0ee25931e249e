// The apply lane is the replicated state machine. It executes the committed entries, one at a time and in the order of
// the log, and is the only code that ever changes a key. Equal logs then give equal stores, provided that each entry
// takes effect exactly once, and that its effect depends on nothing but the entry and the store.
//
// The store never overwrites. Its revision starts at 1 and grows with each write, and each change is kept as a new
// record under its revision (mvcc/store.h). Readers see only what is at or below the current revision. So an entry can
// write its records one by one, and then reveal them all at once by advancing that number.
//
// Here is what the lane does for each entry, with its phases on the left:
//
//   Begin      if the backend already has the entry, go to Applied
//              decode it and plan its changes; if it must be refused, go to Applied
//   TakeTx     lock the backend's batch (the batch tx lock), and make this entry the consistent index
//   Change     for each change, write a record into the batch
//   Notify     lock the watchers, and find those of the changed keys
//   SendWatch  for each of them, queue the events
//   End        advance the revision, and release both locks
//   Commit     only if the batch is full or the entry requires it, End keeps the batch's lock for a backend commit
//   Applied    make this entry the applied index
//   Wake       if the entry's handler waits on this member, give it the result
//
// An entry that changes no key skips Notify. If nobody watches its keys, Notify does the work of End too.
//
// The two indexes are easy to confuse. The consistent index is the last entry whose changes the backend has. It is
// saved with them, and tells a restart which entries to skip (consistent_index.h). The applied index is the last
// entry that this lane has finished, whatever the outcome. It is only in memory, and linearizable reads wait for it.
//
// Example: a client watches a, and `put a 1` is committed as entry 3 of a cluster of one. The last column is the
// consistent index that the backend's file has. After each phase, named as in the debugger, we have:
//
//                 consistent index  revision  a is readable  locks held       applied  index on disk
//   begin         2                 1         no             none             2        0
//   take-tx       3                 1         no             batch tx         2        0
//   change        3                 1         no             batch tx         2        0
//   notify        3                 1         no             batch tx, watch  2        0
//   send-watch    3                 1         no             batch tx, watch  2        0
//   end           3                 2         yes            none             2        0
//   applied       3                 2         yes            none             3        0
//   wake          3                 2         yes            none             3        0
//   100 ms later  3                 2         yes            none             3        3
//
// The client has its answer before the backend has anything on disk (backend_commit.h). That is safe, because a
// majority has the entry in its WAL, and a member that crashes now will apply it again.
//
// apply_lane.cc has the loop, and apply_plan.cc the planning in Begin. A put needs nothing else. apply_work.h lists
// the other kinds of request, and snapshots are in snapshots/apply_snapshots.cc.
//
//   also in: simulator/lane.cc, legacy/digests.cc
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
#include "server/simulator/effects.h"
#include "server/simulator/lane.h"
#include "server/snapshots/snapshot_install.h"
#include "server/startup/cluster_plan.h"
#include "server/writes/apply_trace.h"
#include "server/writes/apply_work.h"
#include "server/writes/backend_commit.h"
#include "watch/store.h"

namespace orrery::server {

// What the Raft lane hands to the apply lane: the committed part of one Ready.
struct ApplyJob {
  std::uint64_t no = 0;       // jobs are numbered from 1
  raftpb::Snapshot snapshot;  // to be installed before the entries; nearly always empty
  std::vector<raftpb::Entry> entries;

  ORRERY_FIELDS(no, snapshot, entries);
  friend bool operator==(const ApplyJob&, const ApplyJob&) = default;
};

struct ApplyLane {
  enum class [[nodiscard]] Phase : std::uint8_t {
    Begin,
    TakeTx,
    Change,
    Notify,
    SendWatch,
    End,
    Commit,
    Applied,
    Wake,
    // These deal with snapshots, between two jobs (snapshots/apply_snapshots.cc).
    Install,
    Decide,
    CommitFirst,
    AwaitSnapshot,
    CommitMerge,
    Merge
  };
  Phase phase = Phase::Begin;

  // -- The queue from the Raft lane
  Sequence<CopyOnWrite<ApplyJob>> jobs;  // the front one is being applied
  std::uint64_t next_entry = 0;          // the position of the current entry in that job
  std::uint64_t jobs_taken = 0;          // the number of the newest job that was handed over
  std::uint64_t jobs_done = 0;           // and of the newest that is finished
  std::uint64_t installed_job = 0;       // and of the newest whose snapshot was installed

  // -- The current entry
  std::uint64_t request_id = 0;  // by which its handler is found; 0 if it holds no request
  ApplyWork work;                // what kind of request that is (apply_work.h)
  mvcc::TxnCursor cursor;        // its transaction of the store: the plan, and the changes so far
  watch::NotifyPlan notify;      // the watchers that are still to be told
  rpc::Response response;
  std::optional<Error> error;  // why it was refused
  bool over_quota = false;     // it is applied all the same, but answered with NoSpace

  // -- Work that takes several phases of its own
  std::optional<CommitFrame> commit;    // set while this lane commits the backend
  std::optional<InstallFrame> install;  // set while it installs the leader's snapshot

  // -- Bookkeeping, on which no entry's effect depends
  SlowEntryLog slow_entries;
  std::uint8_t stored_work = 0;  // for the digests of saved runs (legacy/digests.cc)

  ORRERY_FIELDS(phase, jobs, next_entry, jobs_taken, jobs_done, installed_job, request_id, work,
                over_quota, cursor, notify, error, response, commit, install, slow_entries);
  Digest digest() const;
  friend bool operator==(const ApplyLane&, const ApplyLane&) = default;
};
std::string_view to_text(ApplyLane::Phase phase);

// Runs one phase, and returns the next.
ApplyLane::Phase apply_loop(Context& context, ApplyLane& lane);
Readiness apply_readiness(const ConstContext& context);
// Reports whether the lane's next phase must wait until no read transaction is open (simulator/locks.h). A put's never
// does.
bool needs_store_lock(const ApplyLane& lane);
// The simulator calls this after each phase, to keep `stored_work` up to date.
void update_stored_work(ApplyLane& lane);

}  // namespace orrery::server
