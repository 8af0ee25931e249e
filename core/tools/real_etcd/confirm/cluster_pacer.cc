#include "real_etcd/confirm/cluster_pacer.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "real_etcd/confirm/processes.h"

namespace orrery::real_etcd {
namespace {

constexpr Nanos kFollowLimit = seconds(10);
constexpr Nanos kLostCauseLimit = seconds(1);
constexpr Nanos kElectionLimit = seconds(5);
// Each election gives the simulator's leader only an even chance.
constexpr Nanos kElectionsLimit = seconds(30);

bool can_move_leader(std::string_view version) {
  return minor_of(version) >= 3;
}

}  // namespace

ClusterPacer::ClusterPacer(const RealMembers& members, const RealTerms& terms,
                           const std::vector<MemberCommand>& commands,
                           std::function<void()> meanwhile)
    : members_(members),
      terms_(terms),
      meanwhile_(std::move(meanwhile)),
      must_elect_(!std::ranges::all_of(commands, can_move_leader, &MemberCommand::version)) {}

bool ClusterPacer::follow_leader(const real::WaitUntil& step) {
  const auto is_free = [&](std::uint32_t no) {
    return std::ranges::count(step.caught_up, no) > 0 && members_.at(no)->is_up();
  };
  if (!is_free(step.leader)) return true;
  const bool is_lost_cause = has_lost_leader_ || has_lost_quorum(step);
  const Nanos limit = must_elect_ ? kElectionsLimit : kFollowLimit;
  has_lost_leader_ = !wait_until(is_lost_cause ? kLostCauseLimit : limit, [&] {
    const std::uint32_t now = terms_.leader(step.caught_up);
    if (now == step.leader || !is_free(step.leader)) return true;
    const auto target = terms_.status_of(step.leader);
    if (!is_free(now) || !target) return false;
    // The script has not caused this change of leader, so its conditions must not see it in the logs.
    std::map<std::uint32_t, std::size_t> log_sizes;
    for (const auto& [no, one] : members_) log_sizes[no] = one->log().size();
    move_leader(now, *target, step.caught_up);
    (void)wait_until(millis(50), [] { return false; });
    for (const auto& [no, one] : members_) one->log().disregard_since(log_sizes[no]);
    return false;
  });
  return !has_lost_leader_;
}

bool ClusterPacer::catch_up(const real::WaitUntil& step) {
  const bool is_lost_cause = has_lost_leader_ || has_fallen_behind_ || has_lost_quorum(step);
  has_fallen_behind_ = !wait_until(is_lost_cause ? kLostCauseLimit : kFollowLimit,
                                   [&] { return have_caught_up(step.caught_up); });
  return !has_fallen_behind_;
}

bool ClusterPacer::wait_until(Nanos limit, const std::function<bool()>& condition) const {
  return poll_until(limit, [&] {
    meanwhile_();
    return condition();
  });
}

// Whether members that are up in the simulator have ended, and no majority is left.
bool ClusterPacer::has_lost_quorum(const real::WaitUntil& step) const {
  const auto running = std::ranges::count_if(
      step.caught_up, [&](std::uint32_t no) { return members_.at(no)->is_up(); });
  return running < std::ssize(step.caught_up) && 2 * running <= std::ssize(members_);
}

// A member that has ended is not waited for, since its end may be what the script is about.
bool ClusterPacer::have_caught_up(const std::vector<std::uint32_t>& members) const {
  std::set<std::uint64_t> indexes;
  for (const std::uint32_t no : members) {
    if (!members_.at(no)->is_up()) continue;
    const auto status = terms_.status_of(no);
    if (!status || status->leader.value() == 0) return false;
    indexes.insert({status->raft_applied_index, status->raft_index});
  }
  return indexes.size() <= 1;
}

// Asks the leader to hand over to the target. Before 3.3 etcd has no such call, so the leader is paused until the
// others have elected one of them.
void ClusterPacer::move_leader(std::uint32_t from, const rpc::StatusResponse& target,
                               std::vector<std::uint32_t> running) const {
  const auto status = terms_.status_of(from);
  if (!status || can_move_leader(status->version)) {
    const rpc::MoveLeaderRequest move{NodeId(target.header.member_id)};
    (void)terms_.ask<rpc::MoveLeaderResponse>(from, rpc::MaintenanceRequest(move));
    return;
  }
  std::erase(running, from);
  members_.at(from)->set_paused(true);
  (void)wait_until(kElectionLimit, [&] { return terms_.leader(running) != 0; });
  members_.at(from)->set_paused(false);
}

}  // namespace orrery::real_etcd
