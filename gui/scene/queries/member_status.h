// Answers what several of the debugger's views ask about a member: whether it is partitioned, whether
// its store has diverged from the others', and what its Raft log holds, in memory or on disk.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "gui/scene/base/scene.h"
#include "sim/world.h"

namespace orrery::scene {

bool is_link_cut(const sim::World& world, std::uint32_t from, std::uint32_t to);
// Whether cut links leave the member without a two-way connection to a majority of the voters.
bool is_partitioned(const sim::World& world, std::uint32_t no);
// Asks the newest leader, because a member that has just joined does not know its own status yet.
bool is_learner(const sim::World& world, std::uint32_t no);
// The watchers in etcd's three groups. One that a compaction canceled lingers until its client cancels it too.
// `memory` is null while the member is down.
std::size_t live_watcher_count(const server::VolatileState* memory);
// The members that have a watcher, even one that a compaction has canceled.
std::vector<std::uint32_t> members_with_watchers(const sim::World& world);
// The client whose linearizable read the member is working on; 0 if there is none, or `memory` is null.
std::uint32_t waiting_reader(const server::VolatileState* memory);
// Describes how a member differs from most others that have applied the same entries, as in
// "auth revision 7, not 6". It is empty if the member agrees with them.
std::string divergence_of(const sim::World& world, std::uint32_t no);

// The Raft log of a running member, or the one that a crashed member would read from its WAL.
class MemberLog {
 public:
  explicit MemberLog(const server::Member& member);

  const server::VolatileState* running() const { return memory_; }
  bool is_readable() const { return memory_ != nullptr || disk_->is_readable; }
  std::uint64_t first() const;  // earlier entries are in a snapshot
  std::uint64_t last() const;
  std::uint64_t committed() const;
  std::uint64_t snapshot() const;  // the index of the newest snapshot on disk
  // Null if the log does not hold the entry.
  const raftpb::Entry* at(std::uint64_t index) const;

 private:
  struct OnDisk {
    bool is_readable = false;
    std::uint64_t snapshot = 0;
    std::uint64_t committed = 0;
    std::vector<raftpb::Entry> entries = {};  // those after the snapshot
  };

  static OnDisk read(disk::Disk disk);

  const server::VolatileState* memory_ = nullptr;
  std::shared_ptr<const OnDisk> disk_;
};

}  // namespace orrery::scene
