#include "script/console/commands/campaign.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/text.h"

namespace orrery::script {
namespace {

// Whether the member is campaigning or has already won.
bool campaigns(const server::Member& member) {
  return member.up() && member.running().raft.role() != raft::RoleName::Follower;
}

bool is_connected(const sim::World& world, std::uint32_t from, std::uint32_t to) {
  return world.member(from).up() && world.member(to).up() && !world.member(from).faults().paused &&
         !world.network().is_cut(server::member_address(from), server::member_address(to));
}

// Whether the member would ignore a vote request because of a leader that is down or partitioned from it.
bool holds_stale_lease(const sim::World& world, std::uint32_t no) {
  const server::Member& member = world.member(no);
  if (!member.up() || member.program() != nullptr || campaigns(member)) return false;
  if (member.faults().paused) return false;
  const raft::State& state = member.running().raft.state();
  const std::uint32_t leader = world.number_of(state.known_leader());
  return state.config.check_quorum && state.election_elapsed < state.config.election_ticks &&
         leader != 0 && !is_connected(world, leader, no);
}

bool is_raft_lane(const sim::Action& action) {
  const auto* run = get_if<sim::RunLane>(&action);
  return run != nullptr && run->lane.kind == server::LaneKind::Raft;
}

// Records actions while it performs them on a copy of the world.
class CampaignPlan {
 public:
  CampaignPlan(sim::World world, std::uint32_t candidate)
      : world_(std::move(world)), candidate_(candidate) {}

  std::vector<sim::Action> take_actions() { return std::move(actions_); }

  // Runs only the candidate until it has applied its committed entries.
  Result<void> apply_committed() {
    return run_while([&](const sim::Action& action) {
      const auto* run = get_if<sim::RunLane>(&action);
      if (run == nullptr || run->member != candidate_) return false;
      const raft::Log& log = world_.member(candidate_).running().raft.log();
      return run->lane.kind != server::LaneKind::Node && log.applied() < log.committed();
    });
  }

  // Returns false if the candidate never campaigns.
  Result<bool> time_out(bool alone) {
    if (!alone && !stale_followers().empty()) {
      if (auto done = clear_the_way(); !done) return fail(done.error());
    }
    const std::vector<std::uint32_t> others =
        alone ? std::vector<std::uint32_t>() : stale_followers();
    const int max_ticks = 5 * world_.settings_of(candidate_).raft.election_ticks;
    for (int ticks = 0; ticks < max_ticks && !is_ahead(); ++ticks) {
      const auto done = keep_pace(others).and_then([&] { return tick(candidate_); });
      if (!done) return fail(done.error());
    }
    if (!is_ahead()) return false;
    for (const std::uint32_t no : others) {
      if (auto done = expire_lease(no); !done) return fail(done.error());
    }
    return true;
  }

 private:
  Result<void> perform(const sim::Action& action) {
    actions_.push_back(action);
    return world_.perform(action);
  }

  Result<void> tick(std::uint32_t no) {
    return perform(sim::RunLane{no, server::LaneId{.kind = server::LaneKind::Node}});
  }

  template <class Predicate>
  Result<void> run_while(const Predicate& matches) {
    constexpr std::size_t kMaxSteps = 200;  // steps
    for (std::size_t steps = 0; steps < kMaxSteps; ++steps) {
      const auto enabled = world_.enabled();
      const auto next = std::ranges::find_if(
          enabled, [&](const sim::EnabledAction& one) { return !one.held && matches(one.action); });
      if (next == enabled.end()) break;
      if (auto done = perform(next->action); !done) return done;
    }
    return {};
  }

  // Lets the members send and receive what is pending, without any timer firing.
  Result<void> exchange_messages() {
    return run_while([](const sim::Action& action) {
      if (is_raft_lane(action)) return true;
      const auto* deliver = get_if<sim::Deliver>(&action);
      return deliver != nullptr && deliver->message.channel != server::Channel::Calls;
    });
  }

  std::vector<std::uint32_t> stale_followers() const {
    std::vector<std::uint32_t> out;
    for (std::uint32_t no = 1; no <= world_.member_count(); ++no) {
      const bool is_recipient = no != candidate_ && is_connected(world_, candidate_, no);
      if (is_recipient && holds_stale_lease(world_, no)) out.push_back(no);
    }
    return out;
  }

  // Ticks the followers along with the candidate, but not the tick that ends their lease. That one comes after the
  // candidate's last, so that no overdue tick is left to fire a follower's own timeout during the election.
  Result<void> keep_pace(const std::vector<std::uint32_t>& followers) {
    for (const std::uint32_t no : followers) {
      if (!holds_stale_lease(world_, no)) continue;
      const raft::State& state = world_.member(no).running().raft.state();
      if (state.election_elapsed + 1 == state.config.election_ticks) continue;
      if (auto done = tick(no); !done) return done;
    }
    return {};
  }

  Result<void> expire_lease(std::uint32_t no) {
    while (holds_stale_lease(world_, no)) {
      if (auto done = tick(no); !done) return done;
    }
    return {};
  }

  // Lets a rival's election fail. If so many have timed out that they would elect it, its requests are lost instead.
  Result<void> let_fail(std::uint32_t rival) {
    CampaignPlan trial = *this;
    if (auto done = trial.exchange_messages(); !done) return done;
    if (!trial.world_.member(rival).running().raft.is_leader()) {
      *this = std::move(trial);
      return {};
    }
    if (auto sent = run_while(is_raft_lane); !sent) return sent;
    const sim::Network network = world_.network();
    for (const auto& [id, channel] : network.channels()) {
      if (id.from != server::member_address(rival) || id.channel == server::Channel::Calls)
        continue;
      for (const sim::InFlight& message : channel.queue) {
        auto done = perform(sim::Drop{{id.from, id.to, id.channel, message.number}});
        if (!done) return done;
      }
    }
    return {};
  }

  // A heartbeat still in flight would renew the leases, so it is delivered first. A follower that drew the shortest
  // possible timeout campaigns at the very tick that ends its lease. It goes first, while the others still ignore it.
  Result<void> clear_the_way() {
    if (auto done = exchange_messages(); !done) return done;
    for (const std::uint32_t no : stale_followers()) {
      CampaignPlan trial = *this;
      if (auto done = trial.expire_lease(no); !done) return done;
      if (!campaigns(trial.world_.member(no))) continue;
      *this = std::move(trial);
      if (auto done = let_fail(no); !done) return done;
      const raft::Raft& rival = world_.member(no).running().raft;
      if (rival.role() == raft::RoleName::Candidate) beaten_ = std::max(beaten_, rival.term());
    }
    return {};
  }

  bool is_ahead() const {
    const server::Member& member = world_.member(candidate_);
    return campaigns(member) && (beaten_ == Term(0) || member.running().raft.term() > beaten_);
  }

  sim::World world_;
  std::uint32_t candidate_;
  Term beaten_;  // without pre-vote, the term in which a rival has voted for itself
  std::vector<sim::Action> actions_;
};

}  // namespace

// A new member must apply the bootstrap entries before it can campaign.
Result<Actions> campaign_of(const sim::World& world, std::uint32_t member, bool alone) {
  const std::string name = text("n{}", member);
  const server::Member& chosen = world.member(member);
  if (!chosen.up()) return fail(Errc::InvalidState, name + " is not up");
  if (chosen.running().raft.is_leader()) return Actions{.all = {}, .already = name + " leads"};
  if (campaigns(chosen)) return Actions{.all = {}, .already = name + " is already a candidate"};
  for (const bool applies_first : {false, true}) {
    CampaignPlan plan(world, member);
    if (applies_first) {
      if (auto applied = plan.apply_committed(); !applied) return fail(applied.error());
    }
    const auto stands = plan.time_out(alone);
    if (!stands) return fail(stands.error());
    if (*stands) return Actions{.all = plan.take_actions()};
  }
  return fail(Errc::InvalidState,
              text("{} cannot start an election: either it is not a voting member, or its log has "
                   "a committed configuration change that it has not applied yet",
                   name));
}

}  // namespace orrery::script
