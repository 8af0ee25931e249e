// TrialCluster runs simulated servers on copies of data directories, over a network without delays or faults. Each
// server knows the others only by their IDs, as `orrery etcd` does, so real names and addresses need no translation.
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "real_etcd/diagnose/directory_scan.h"
#include "server/member.h"

namespace orrery::diagnose {

// Every function but the const ones may throw the server's MemberPanic or ContractViolation. active() then says whose
// it is.
class TrialCluster {
 public:
  struct Process {
    std::size_t directory = 0;  // the caller's number for it
    server::Member member;
  };

  TrialCluster();

  void start(std::size_t directory, server::ClusterPlan plan, disk::Disk disk,
             bool forces_new_cluster);
  // Starts a member that has been added, with an empty directory. requires: leader()
  void join(std::size_t directory, server::ClusterPlan plan);
  // Proposes the change at the leader. It bypasses the API, which would need the root user's password.
  // requires: leader()
  void propose(raftpb::ConfChange change);
  // Runs until there is a leader, and every member has applied its whole log. Returns false if that does not happen
  // within a simulated minute, or if has_run_out().
  bool settle();

  // Whether the cluster has taken as many steps as a diagnosis can afford.
  bool has_run_out() const;
  // Returns the running leader with the highest term, or null.
  const Process* leader() const;
  // Whether the process runs, and has applied the leader's whole log.
  bool has_caught_up(const Process& process) const;
  const std::vector<Process>& processes() const { return processes_; }
  const server::Settings& settings() const { return settings_; }
  // The directory of the process that ran last.
  std::size_t active() const { return active_; }

 private:
  struct Letter {
    NodeId from;
    NodeId to;
    server::Packet packet;
  };

  template <class Work>
  void step(Process& process, Work work);
  Process* find_running(NodeId id);
  void deliver(Letter letter);
  // Runs each lane that is due once. Returns when the next one is due.
  Nanos run_lanes(Nanos limit);

  server::Settings settings_;
  std::vector<Process> processes_;
  std::deque<Letter> network_;
  Nanos now_;
  std::uint64_t steps_ = 0;
  std::size_t active_ = 0;
};

}  // namespace orrery::diagnose
