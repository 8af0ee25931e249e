// Defines the named crash points (failpoints) used by commands such as "crash n2 at raftBeforeSave". A point is a
// lane phase that is about to run, and etcd's gofail names map to the phase that follows them. Most phases are also
// named LANE.PHASE ("apply.take-tx"), and a backend commit uses "commit.PHASE" in whichever lane runs it.
//   differs: two etcd failpoints are one crash point in Orrery if nothing durable or visible happens between them.
//   from: etcd's gofail sites (server/etcdserver/raft.go, storage/wal, storage/backend, storage/mvcc)
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "server/member.h"

namespace orrery::server {

// A phase of a lane, and what must hold beside it.
struct CrashPlace {
  enum class Also : std::uint8_t {
    Nothing,
    Follower,        // the Ready was taken by a follower
    NobodyToTell,    // no watcher hears of the transaction, so its end follows in the same phase
    LastBatch,       // this batch of the compaction finishes it
    AfterLastBatch,  // the batch before this commit finished it
    AfterBatch,      // the batch before this commit did not finish it
    ForCompaction,   // the commit writes a scheduled compaction
    ConfChange,      // the entry is a configuration change
    Normal,          // the entry is none
    WithSnapshot,    // the Ready brings a snapshot
    TimeToLive,      // a lease's time to live is asked for
    Publishes,       // the member has not told the others its name
    Forwarded,       // another member forwarded the call
    ForwardedTimeToLive,
  };
  std::string lane;   // "raft"; "commit" also stands for a commit inside another lane
  std::string phase;  // as position_of() says
  Also also = Also::Nothing;

  friend bool operator==(const CrashPlace&, const CrashPlace&) = default;
};

struct CrashPoint {
  std::string name;
  std::vector<CrashPlace> places;  // any of them
  bool is_after_phase = false;     // no phase follows the point, so a crash comes after this one

  friend bool operator==(const CrashPoint&, const CrashPoint&) = default;
};

// Errors: WrongUse, listing the points there are.
Result<CrashPoint> find_crash_point(std::string_view name);
std::vector<std::string> crash_point_names();
// Is this lane of the member, which the schedule is about to run, at the point?
bool is_at(const Member& member, const LaneId& lane, const CrashPoint& point,
           const Settings& settings);
// The same by name, for a failpoint.
bool is_at_failpoint(const Member& member, const LaneId& lane, std::string_view name,
                     const Settings& settings);
// Reports whether the failpoint has code to run for the term `return`.
bool can_return(std::string_view name);
// Errors: WrongUse, if there is no such failpoint or the term would have no effect on it.
Result<void> check_failpoint(std::string_view name, const FailpointTerm& term);

}  // namespace orrery::server
