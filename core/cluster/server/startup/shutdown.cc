// The ways in which a member's process ends. All erase its memory, and they differ in what the disk keeps:
// - A crash is a power failure. What was synced survives, and any part of the rest.
// - A panic ends only the process. The kernel still has its unsynced writes.
// - A clean shutdown hands over the leadership, syncs the WAL and commits the backend. That shortens the outage, but
//   nothing depends on it: the restart is the same in all three cases.
//
//   from: etcd server/etcdserver/server.go (Stop, Cleanup)
#include <optional>
#include <utility>

#include "server/context.h"

namespace orrery::server {
namespace {

// etcd stops on purpose when it cannot write or finds its data damaged, because continuing could lose more.
bool is_reaction_to_fault(const Member& member, StopReason reason) {
  const Behavior& behavior = member.behavior();
  const bool is_fault = member.faults().is_damaged || reason == StopReason::Failpoint ||
                        is_failed_write(reason) || is_refusal_to_start(reason);
  if (!behavior.has_correction(Correction::OlderBinaryExits)) return is_fault;
  return is_fault || reason == StopReason::OlderBinary;
}

// from: etcd server/etcdserver/server.go (Cleanup), server/storage/backend/backend.go (Close)
void close_files(Context& context) {
  must(context, context.memory.wal.sync(context.member.edit_disk()), "cannot sync the log");
  const Lock& batch = context.memory.batch_tx;
  // Any other holder of the batch lock is in the middle of a transaction.
  if (!batch.free() && batch.owner != LaneKind::Commit) return;
  do {
    commit_loop(context);
  } while (context.memory.commit.commit);
}

// Returns the other voter that has been connected for the longest time, if any is.
// from: etcd server/etcdserver/util.go (longestConnected)
std::optional<NodeId> longest_connected_voter(const Context& context) {
  std::optional<std::pair<Nanos, NodeId>> best;
  for (const auto& [id, other] : context.memory.membership.members()) {
    if (id == context.member.id() || other.is_learner) continue;
    if (!context.memory.active_since.contains(id)) continue;
    const std::uint32_t no = number_of(context.member, id);
    const auto since = context.effects.stream_between(context.member.no(), no).open_since;
    if (since && (!best || *since < best->first)) best = std::pair(*since, id);
  }
  return best ? std::optional(best->second) : std::nullopt;
}

}  // namespace

void crash(Member& member, const disk::CrashOutcome& survivors) {
  member.edit_disk().crash(survivors);
  member.edit_faults().end_process();
  member.edit_running() = VolatileState{};
  member.set_status(Status::Down);
}

void panic(Member& member, const std::string& text, StopReason reason) {
  // A panicking process writes nothing more; the page cache belongs to the machine, which lives on.
  member.edit_running() = VolatileState{};
  member.set_status(Status::Panicked, text, reason);
  member.edit_faults().end_process();
  if (!is_reaction_to_fault(member, reason)) return;
  member.edit_faults().stopped_by_fault = true;
  // The kernel writes the dirty pages back. Otherwise the next process would take unsynced entries for durable ones.
  member.edit_disk().crash({.writes = disk::KeepAll{}, .files = {}, .names = {}});
}

// differs: after SIGTERM, etcd refuses new client calls at once. Orrery serves them until it exits, a moment later.
// differs: etcd can take seconds to stop and start again, and a simulated member takes milliseconds. So a peer may
//          still lead when the simulated member returns, and have stepped down when etcd does.
// from: etcd server/etcdserver/server.go (Stop, TryTransferLeadershipOnShutdown)
void begin_shutdown(Effects& effects, Member& member) {
  Context context(effects, member);
  const auto heir = is_leader(context.memory) ? longest_connected_voter(context) : std::nullopt;
  member.edit_faults().stops_by = context.now();
  /// Go on only if this member leads, and another voter is connected.
  if (!heir.has_value()) return;
  member.edit_faults().stops_by = context.now() + context.settings().calls.request_timeout.value();
  context.memory.raft.transfer_leader(raft_io(context), *heir);
  after_raft(context);
}

// The apply loop finishes its jobs first, so that the backend is committed between two entries.
bool may_exit(const Member& member, Nanos now) {
  const VolatileState& memory = member.running();
  const std::optional<Nanos>& deadline = member.faults().stops_by;
  if (!deadline || !memory.apply.jobs.empty() || !memory.batch_tx.free()) return false;
  const bool has_successor = !is_leader(memory) && memory.seen_leader != NodeId(0);
  return has_successor || now >= *deadline;
}

void exit_cleanly(Effects& effects, Member& member) {
  Context context(effects, member);
  close_files(context);
  context.note("has shut down");
  crash(member, {.writes = disk::KeepAll{}, .files = {}, .names = {}});
}

Result<disk::Disk> close(Member member, const Settings& settings) {
  Effects effects(Nanos(0), 0, settings, nullptr);
  Context context(effects, member);
  try {
    close_files(context);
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
