// Finds a run's leaderships: who won a term and against whom, and what ended the leadership before it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "why/question/campaigns.h"

namespace orrery::explain {

struct KnownLeader {
  std::uint32_t member = 0;  // 0 = none
  Term term;
};

// The leader of the highest term for which a running member knows one.
KnownLeader known_leadership(const sim::World& world);
// The same at `position`, or else at the latest position before it that has one.
KnownLeader last_leadership(Inquiry& inquiry, std::size_t position);

struct ElectionRecord {
  KnownLeader winner;
  KnownLeader previous;
  std::size_t won = 0;               // the step
  std::size_t lost = 0;              // the step since which the winner had no leader
  std::vector<Candidacy> campaigns;  // of the last few election timeouts

  const Candidacy* last_campaign_of(std::uint32_t member) const;
};
// Its winner has another term if this one had no leader.
ElectionRecord find_election(Inquiry& inquiry, Term term);

struct LeaderLoss {
  std::string sentence;
  std::size_t stepped_down = 0;  // 0 = it still led, or is not known
  bool is_deposed = false;       // by a higher term, while a quorum followed it
};
// Why `member` had no leader from the step `lost` on, or from some step up to `until` if `lost` is 0.
LeaderLoss explain_leader_loss(Inquiry& inquiry, KnownLeader old, std::uint32_t member,
                               std::size_t lost, std::size_t until);
// The same for the election's previous leader, which may also have transferred its leadership.
// requires: there was one
LeaderLoss explain_leader_loss(Inquiry& inquiry, const ElectionRecord& election);

// What keeps every running member from a quorum. Empty if one can reach it.
trace::Obstacle obstacle_to_any_quorum(const sim::World& world);

// "n1 becomes the leader of term 3, with the votes of n1 and n2."
std::string victory_text(Inquiry& inquiry, const ElectionRecord& election);

}  // namespace orrery::explain
