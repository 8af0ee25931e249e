#include "real_etcd/diagnose/forecast.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "real_etcd/diagnose/member_list.h"

namespace orrery::diagnose {
namespace {

class Forecaster {
 public:
  explicit Forecaster(std::span<const DirectoryScan> members)
      : members_(members), outcomes_(members.size()) {}

  void decide_failures(std::span<const StartCheck> starts) {
    for (const std::size_t member : undecided()) {
      if (!starts[member].fails()) continue;
      // The messages are those of 3.5 and later.
      const bool is_known = !starts[member].error.empty() && !runs_before_3_5();
      outcomes_[member] = is_known
                              ? text("won't start: etcd exits with \"{}\"", starts[member].error)
                              : "won't start";
    }
  }

  void decide_unsafe(const std::vector<Suspect>& suspects) {
    for (const Suspect& one : suspects) {
      if (!one.was_removed && outcomes_[one.member].empty()) outcomes_[one.member] = kUnsafe;
    }
    for (const std::size_t member : undecided()) {
      const auto is_same = [&](const DirectoryScan& other) {
        return other.identity.node == members_[member].identity.node &&
               other.identity.cluster == members_[member].identity.cluster;
      };
      if (std::ranges::count_if(members_, is_same) < 2) continue;
      outcomes_[member] = text("{} beside another copy of the same member", kUnsafe);
    }
  }

  // A removed member exits when it applies its removal, or when it dials a member that has.
  void decide_removed(const std::vector<Suspect>& suspects) {
    const Which running = undecided();
    for (const std::size_t member : running) {
      const DirectoryScan& one = members_[member];
      const auto rejects = [&](std::size_t i) {
        return has_removed(members_[i], one.identity.node) &&
               (i == member || !has_removed(one, members_[i].identity.node));
      };
      if (std::ranges::any_of(running, rejects))
        outcomes_[member] = "will exit as a removed member";
    }
    for (const Suspect& one : suspects) {
      if (outcomes_[one.member].empty()) outcomes_[one.member] = kUnsafe;
    }
  }

  void decide_diverged(const AgreementGroups& agreement_groups) {
    const Which running = undecided();
    const Which stopped = without(everyone(members_), running);
    std::vector<Which> sides;
    for (const Which& side : agreement_groups.sides) {
      if (Which left = without(side, stopped); !left.empty()) sides.push_back(std::move(left));
    }
    if (sides.size() < 2) return;
    for (const Which& side : sides) {
      if (side.size() > std::max(voter_count(members_, side), running.size()) / 2) continue;
      for (const std::size_t member : side) outcomes_[member] = kUnsafe;
    }
  }

  void decide_unchecked(std::span<const StartCheck> starts) {
    for (const std::size_t member : undecided()) {
      if (starts[member].obstacle != StartObstacle::Unchecked) continue;
      outcomes_[member] = "could not be checked";
    }
  }

  void decide_quorums() {
    const std::size_t running = undecided().size();
    while (!undecided().empty()) {
      Which cluster = undecided();
      const std::uint64_t id = members_[cluster.front()].identity.cluster;
      std::erase_if(cluster, [&](std::size_t i) { return members_[i].identity.cluster != id; });
      decide_quorum(cluster);
      if (cluster.size() == running) continue;
      for (const std::size_t member : cluster)
        outcomes_[member] += text(" (in the separate cluster {:x})", id);
    }
  }

  std::vector<std::string> sentences() const {
    std::vector<std::string> out;
    for (Which left = everyone(members_); !left.empty();) {
      const std::string& outcome = outcomes_[left.front()];
      Which alike = left;
      std::erase_if(alike, [&](std::size_t member) { return outcomes_[member] != outcome; });
      out.push_back(text("{} {}.", names_of(members_, alike), outcome));
      left = without(left, alike);
    }
    return out;
  }

 private:
  static constexpr const char* kUnsafe = "must not be started";

  Which undecided() const {
    Which out = everyone(members_);
    std::erase_if(out, [&](std::size_t member) { return !outcomes_[member].empty(); });
    return out;
  }

  bool runs_before_3_5() const {
    return std::ranges::any_of(
        members_, [](const DirectoryScan& one) { return one.store.version.starts_with("3.4"); });
  }

  bool is_opened(NodeId id) const {
    return std::ranges::any_of(members_,
                               [&](const DirectoryScan& one) { return one.identity.node == id; });
  }

  void decide_quorum(const Which& running) {
    const MemberList list = member_list(members_, running);
    const std::size_t up = voters_among(members_, running, list);
    const std::size_t half = std::max(voter_count(members_, running), up) / 2;
    const auto unopened = static_cast<std::size_t>(
                              std::ranges::count_if(list,
                                                    [&](const datadir::MemberInfo& one) {
                                                      return !one.is_learner && !is_opened(one.id);
                                                    })) -
                          unstarted_voters(members_, list).size();
    Index newest;
    for (const std::size_t member : running) newest = std::max(newest, committed(members_[member]));
    for (const std::size_t member : running) {
      const bool is_behind = members_[member].store.applied < newest;
      if (up > half) {
        outcomes_[member] = is_behind ? "will start and catch up" : "will start and serve requests";
      } else {
        outcomes_[member] = up + unopened > half
                                ? "will start; a quorum needs members that you have not opened"
                                : "will start, but without a quorum";
      }
    }
  }

  std::span<const DirectoryScan> members_;
  std::vector<std::string> outcomes_;  // each continues the member's name; empty = undecided
};

}  // namespace

std::vector<std::string> forecast_of(std::span<const DirectoryScan> members,
                                     std::span<const StartCheck> starts,
                                     const AgreementGroups& agreement_groups,
                                     const std::vector<Suspect>& suspects) {
  Forecaster forecaster(members);
  forecaster.decide_failures(starts);
  forecaster.decide_unsafe(suspects);
  forecaster.decide_removed(suspects);
  forecaster.decide_diverged(agreement_groups);
  forecaster.decide_unchecked(starts);
  forecaster.decide_quorums();
  return forecaster.sentences();
}

}  // namespace orrery::diagnose
