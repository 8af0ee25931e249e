// ClusterPacer brings a real cluster to where the simulated one is at the end of a wait. Real elections are random, but
// the script's later lines rely on the member that leads in the simulator, and on the members that have caught up.
//
// A bug may split the real cluster or stop its members, and then it never gets there. So once it has failed to, later
// waits give it only a moment.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "real_etcd/confirm/plan.h"
#include "real_etcd/confirm/real_terms.h"

namespace orrery::real_etcd {

class ClusterPacer {
 public:
  // `meanwhile` is called at intervals while it waits. requires: the first two outlive this object
  ClusterPacer(const RealMembers& members, const RealTerms& terms,
               const std::vector<MemberCommand>& commands, std::function<void()> meanwhile);

  // Each returns false if the cluster has not followed in time.
  bool follow_leader(const real::WaitUntil& step);
  bool catch_up(const real::WaitUntil& step);

 private:
  bool wait_until(Nanos limit, const std::function<bool()>& condition) const;
  bool has_lost_quorum(const real::WaitUntil& step) const;
  bool have_caught_up(const std::vector<std::uint32_t>& members) const;
  void move_leader(std::uint32_t from, const rpc::StatusResponse& target,
                   std::vector<std::uint32_t> running) const;

  const RealMembers& members_;
  const RealTerms& terms_;
  std::function<void()> meanwhile_;
  bool must_elect_;  // a member is too old to hand its leadership over
  // At the last wait.
  bool has_lost_leader_ = false;
  bool has_fallen_behind_ = false;
};

}  // namespace orrery::real_etcd
