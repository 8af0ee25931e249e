// Implements the ways in which a member's process ends: a crash, a panic, a clean shutdown and the replacement of its
// disk.
#include <utility>

#include "server/context.h"

namespace orrery::server {
namespace {

// etcd stops on purpose when it cannot write or finds its data damaged, because continuing could lose more.
bool is_reaction_to_fault(const Member& member, std::string_view text) {
  return member.faults().is_damaged || text.starts_with("failpoint panic: ") ||
         text.ends_with(disk::kNoSpace) || text.ends_with(disk::kIoError);
}

}  // namespace

void crash(Member& member, const disk::CrashOutcome& survivors) {
  member.edit_disk().crash(survivors);
  member.edit_faults().end_process();
  member.edit_running() = VolatileState{};
  member.set_status(Status::Down);
}

void panic(Member& member, const std::string& text) {
  // A panicking process writes nothing more; the page cache belongs to the machine, which lives on.
  member.edit_running() = VolatileState{};
  member.set_status(Status::Panicked, text);
  member.edit_faults().end_process();
  if (!is_reaction_to_fault(member, text)) return;
  member.edit_faults().stopped_by_fault = true;
  // The kernel writes the dirty pages back. Otherwise the next process would take unsynced entries for durable ones.
  member.edit_disk().crash({.writes = disk::KeepAll{}, .files = {}, .names = {}});
}

// from: etcd server/etcdserver/server.go (Cleanup), server/storage/backend/backend.go (Close)
Result<disk::Disk> close(Member member, const Settings& settings) {
  const Guards quiet;
  Effects step(Nanos(0), 0, settings, quiet, nullptr);
  Context context(step, member);
  try {
    must(context, context.run.wal.sync(member.edit_disk()), "cannot sync the log");
    const Lock& batch = context.run.batch_tx;
    // Any other holder of the batch lock is in the middle of a transaction.
    if (batch.free() || batch.owner == LaneKind::Commit) {
      do {
        run_commit(context);
      } while (context.run.commit.commit);
    }
  } catch (const MemberPanic& panic) {
    return fail(Errc::Io, panic.text);
  }
  return member.disk();
}

void install(Member& member, disk::Disk disk, ClusterPlan plan) {
  member.edit_running() = VolatileState{};
  member.set_status(Status::Down);
  member.edit_disk() = std::move(disk);
  member.edit_faults() = {.fsync_latency = {},
                          .wall_offset = member.faults().wall_offset,
                          .failpoints = {},
                          .sleeping = {}};
  member.set_plan(std::move(plan));
  member.count_install();
}

}  // namespace orrery::server
