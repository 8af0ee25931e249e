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

// A phase of a lane at which a crash point lies, with a further condition.
struct CrashPlace {
  enum class Also : std::uint8_t {
    Nothing,
    Follower,           // the Ready was taken by a follower
    NoWatcherToNotify,  // no watcher gets an event, so End runs in the same phase
    LastBatch,          // this batch of the compaction finishes it
    AfterLastBatch,     // the batch before this commit finished it
    AfterBatch,         // the batch before this commit did not finish it
    ForCompaction,      // the commit writes a scheduled compaction
    ConfChange,         // the entry is a configuration change
    Normal,             // the entry is not a configuration change
    WithSnapshot,       // the Ready contains a snapshot
    TimeToLive,         // the call is LeaseTimeToLive
    Publishes,          // the member has not published its name yet
    Forwarded,          // another member forwarded the call
    ForwardedTimeToLive,
  };
  std::string lane;   // "raft"; "commit" also stands for a commit inside another lane
  std::string phase;  // as position_of() names it
  Also also = Also::Nothing;

  friend bool operator==(const CrashPlace&, const CrashPlace&) = default;
};

struct CrashPoint {
  std::string name;
  std::vector<CrashPlace> places;  // the member is at the point if it is at any of these
  bool is_after_phase = false;     // no phase follows the point, so a crash comes after this one

  friend bool operator==(const CrashPoint&, const CrashPoint&) = default;
};

// Fails with NotFound for an unknown name, and lists the valid ones.
Result<CrashPoint> find_crash_point(std::string_view name);
std::vector<std::string> crash_point_names();
// Reports whether the phase that this lane runs next is at the crash point.
bool is_at(const Member& member, const LaneId& lane, const CrashPoint& point,
           const Settings& settings);
// The same for a failpoint's name.
bool is_at_failpoint(const Member& member, const LaneId& lane, std::string_view name,
                     const Settings& settings);
// Reports whether the failpoint has code to run for the term `return`.
bool can_return(std::string_view name);
// Errors: NotFound, Unsupported or InvalidArgument, if there is no such failpoint or the term would have no effect on
// it.
Result<void> check_failpoint(std::string_view name, const FailpointTerm& term);

}  // namespace orrery::server
