// Checks the assertions that etcd makes about its consistent index when it runs with ETCD_VERIFY=all. Some are about
// a running member, and the others about the files of one that has stopped.
//
// They are not among Orrery's invariants, because a healthy etcd violates some of them. A new commit index waits in the
// WAL's buffer until the next synced write, while the backend commits every 100 ms. A member that is killed in between
// has a backend that is ahead of its WAL's commit index (etcd #22028), and recovers from that without harm. So a failed
// assertion changes nothing in a run, and only a condition such as `fails_verify` asks about it.
//   from: etcd server/verify/verify.go, server/etcdserver/server.go (verifySnapshotIndex,
//         verifyConsistentIndexIsLatest), server/storage/schema/cindex.go (unsafeUpdateConsistentIndex)
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/strong_types.h"
#include "disk/disk.h"
#include "server/member.h"

namespace orrery::script {

// The messages of all these assertions, with a hole for each number.
std::span<const std::string_view> assertion_formats();

// These read the files of a simulated member or of real etcd. Errors: the file is missing or damaged.
Result<Index> stored_consistent_index(const disk::Disk& disk);
Result<Index> stored_commit_index(const disk::Disk& disk);
// Returns the error of etcd's verify.Verify for a data directory, or an empty string if it passes.
std::string verify_data_directory(const disk::Disk& disk);

// What the assertions need to know about a member before a step.
struct AssertedState {
  std::uint64_t process = 0;  // counts the member's starts; 0 while it is not running
  std::uint64_t disks = 0;    // counts the replacements of its disk
  std::uint64_t next_transfer = 0;
  Index saved_index = {};
  Index snapshot = {};
  bool opens_snapshot = false;
};
AssertedState asserted_state(const server::Member& member);

// Returns the messages of the assertions that failed in the member's last step. If the step has stopped the member,
// they are about the files that it has left.
std::vector<std::string> failed_assertions(const AssertedState& was, const server::Member& member);

}  // namespace orrery::script
