#include "real_etcd/diagnose/trial_cluster.h"

#include <algorithm>
#include <utility>

#include "real_etcd/diagnose/trial_start.h"
#include "server/context.h"
#include "server/writes/node_lane.h"

namespace orrery::diagnose {
namespace {

// Enough for three members to replay the 100,000 entries that etcd 3.4 keeps between two snapshots.
constexpr std::uint64_t kMaxTrialSteps = 3'000'000;

}  // namespace

TrialCluster::TrialCluster() : settings_(trial_settings()) {
  settings_.members.others_outside = true;
}

template <class Work>
void TrialCluster::step(Process& process, Work work) {
  server::Member& member = process.member;
  // Each member needs other random election timeouts, although all have the address n1.
  server::Effects effects(now_, member.id().value(), settings_, nullptr);
  active_ = process.directory;
  ++steps_;
  work(effects, member);
  (void)member.take_touched();
  for (server::Packet& packet : effects.outbox()) {
    const std::uint32_t no = packet.to.no;
    const auto& peers = member.plan().peers;
    const NodeId to = no >= 1 && no <= peers.size() ? peers[no - 1].id : NodeId(0);
    network_.push_back({.from = member.id(), .to = to, .packet = std::move(packet)});
  }
}

void TrialCluster::start(std::size_t directory, server::ClusterPlan plan, disk::Disk disk,
                         bool forces_new_cluster) {
  processes_.push_back({.directory = directory, .member = server::Member(1, std::move(plan))});
  step(processes_.back(), [&](server::Effects& effects, server::Member& member) {
    member.edit_disk() = std::move(disk);
    if (forces_new_cluster) (void)server::force_new_cluster(effects, member);
    server::restart(effects, member);
  });
}

void TrialCluster::join(std::size_t directory, server::ClusterPlan plan) {
  const server::Membership cluster = leader()->member.running().membership;
  processes_.push_back({.directory = directory, .member = server::Member(1, std::move(plan))});
  step(processes_.back(), [&](server::Effects& effects, server::Member& member) {
    server::join(effects, member, cluster);
  });
}

void TrialCluster::propose(raftpb::ConfChange change) {
  step(*find_running(leader()->member.id()), [&](server::Effects& effects, server::Member& member) {
    server::Context context(effects, member);
    (void)server::meet(member, change.node_id);
    change.id = ++context.memory.next_request_id;
    // The caller finds out from the member list whether the change was made.
    (void)context.memory.raft.propose_conf_change(server::raft_io(context), change);
    server::after_raft(context);
  });
}

TrialCluster::Process* TrialCluster::find_running(NodeId id) {
  const auto found = std::ranges::find_if(
      processes_, [&](const Process& one) { return one.member.id() == id && one.member.up(); });
  return found == processes_.end() ? nullptr : &*found;
}

void TrialCluster::deliver(Letter letter) {
  Process* const recipient = find_running(letter.to);
  if (recipient == nullptr) {
    Process* const sender = find_running(letter.from);
    if (sender == nullptr) return;
    return step(*sender, [&](server::Effects& effects, server::Member& member) {
      server::peer_unreachable(effects, member, letter.packet);
    });
  }
  step(*recipient, [&](server::Effects& effects, server::Member& member) {
    letter.packet.from = server::member_address(server::meet(member, letter.from));
    letter.packet.to = server::member_address(member.no());
    server::deliver(effects, member, letter.packet);
  });
}

Nanos TrialCluster::run_lanes(Nanos limit) {
  Nanos next = limit;
  for (Process& process : processes_) {
    if (!process.member.up()) continue;
    for (const server::LaneId& lane : server::lanes(process.member)) {
      if (!process.member.up()) break;
      const server::Readiness ready = server::readiness(process.member, lane);
      if (!ready.enabled) continue;
      next = std::min(next, std::max(ready.due, now_));
      if (ready.due > now_) continue;
      step(process, [&](server::Effects& effects, server::Member& member) {
        server::run(effects, member, lane);
      });
    }
  }
  return next;
}

bool TrialCluster::settle() {
  const Nanos limit = now_ + seconds(60).value();
  const auto is_done = [&](const Process& one) { return has_caught_up(one); };
  while (now_ < limit && !has_run_out()) {
    while (!network_.empty()) {
      Letter letter = std::move(network_.front());
      network_.pop_front();
      deliver(std::move(letter));
    }
    const Nanos next = run_lanes(limit);
    if (next > now_ && std::ranges::all_of(processes_, is_done)) return true;
    now_ = next;
  }
  return false;
}

bool TrialCluster::has_run_out() const {
  return steps_ >= kMaxTrialSteps;
}

const TrialCluster::Process* TrialCluster::leader() const {
  const Process* out = nullptr;
  for (const Process& one : processes_) {
    if (!one.member.up() || !one.member.running().raft.is_leader()) continue;
    if (out == nullptr || one.member.running().raft.term() > out->member.running().raft.term())
      out = &one;
  }
  return out;
}

bool TrialCluster::has_caught_up(const Process& process) const {
  const Process* const leading = leader();
  if (leading == nullptr || !process.member.up()) return false;
  const server::VolatileState& of_leader = leading->member.running();
  const server::VolatileState& own = process.member.running();
  return own.raft.term() == of_leader.raft.term() &&
         own.applied == of_leader.raft.log().last_index() &&
         of_leader.membership.find(process.member.id()) != nullptr;
}

}  // namespace orrery::diagnose
