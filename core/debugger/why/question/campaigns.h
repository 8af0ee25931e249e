// Finds the campaigns in a stretch of a run: which member's election timeout fired when, and which voters refused it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "why/question/inquiry.h"

namespace orrery::explain {

struct VoteRefusal {
  std::uint32_t voter = 0;
  std::size_t step = 0;
  std::string reason;                         // "had a more up-to-date log"
  std::optional<GuardRecord> condition = {};  // that decided
};

// A PreVote round and the election that follows it are one campaign.
struct Candidacy {
  std::uint32_t member = 0;
  std::size_t step = 0;
  Term term;                 // the one that it wants to lead
  Nanos timeout;             // the member's randomized election timeout; 0 = not known
  bool is_transfer = false;  // the leader told it to campaign
  std::vector<VoteRefusal> refusals = {};
};

// The campaigns for terms after `past` that began after the position `from`, up to `until`, oldest first.
std::vector<Candidacy> campaigns_between(Inquiry& inquiry, std::size_t from, std::size_t until,
                                         Term past);

// The randomized election timeout of a running member, or 0 for an external node.
Nanos election_timeout_of(const sim::World& world, std::uint32_t member);

// Says why the campaign did not win, as a clause, and adds the links for that.
std::string explain_defeat(Inquiry& inquiry, const Candidacy& campaign);

}  // namespace orrery::explain
