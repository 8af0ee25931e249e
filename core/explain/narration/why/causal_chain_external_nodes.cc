// Finds the causes of steps of external node programs, including the double vote behind two leaders in one term.
#include <algorithm>
#include <utility>

#include "explain/narration/why/causal_chain.h"
#include "server/external_node_state.h"

namespace orrery::narration {
namespace {

constexpr std::size_t kLookedAt = 4'000;  // how far back to search for an earlier vote

auto leads(std::uint32_t no, Term term) {
  return of_member(no, [=](const server::VolatileState& memory) {
    return memory.raft.is_leader() && memory.raft.term() == term;
  });
}

auto votes(std::uint32_t no, Term term, NodeId whom) {
  return of_member(no, [=](const server::VolatileState& memory) {
    return memory.raft.vote() == whom && memory.raft.term() == term;
  });
}

// Whether all members run and none has reached the term.
bool is_before(Term term, const sim::World& world) {
  const std::vector<const server::VolatileState*> running = sim::all_running(world);
  return running.size() == world.member_count() &&
         std::ranges::all_of(running,
                             [&](const auto* memory) { return memory->raft.term() < term; });
}

}  // namespace

// The cause of a program's response is the step that delivered the event.
CausalChain::Steps CausalChain::of_reply(std::size_t position, std::uint32_t member) {
  const server::ProgramState* program = at(position - 1).member(member).program();
  if (program == nullptr || !program->awaits_answer()) return {};
  const std::uint64_t number = program->next_number();
  Steps out{since(position - 1, [&](const sim::World& world) {
    const server::ProgramState* then = world.member(member).program();
    return then != nullptr && then->event_count >= number;
  })};
  append(out, of_second_leader(position, member));
  return out;
}

// If the term already has another leader, finds its election and the members that voted for both.
CausalChain::Steps CausalChain::of_second_leader(std::size_t position, std::uint32_t member) {
  const server::VolatileState* now = memory(position, member);
  if (now == nullptr || !now->raft.is_leader()) return {};
  const Term term = now->raft.term();
  if (leads(member, term)(at(position - 1))) return {};
  Steps out;
  const std::uint32_t members = at(position).member_count();
  for (std::uint32_t other = 1; other <= members; ++other) {
    if (other == member) continue;
    // The first leader may have crashed or stepped down since.
    std::size_t led = position;
    while (led > 0 && position - led < kLookedAt && !leads(other, term)(at(led)) &&
           !is_before(term, at(led)))
      --led;
    if (!leads(other, term)(at(led))) continue;
    out.push_back(lately(led, leads(other, term)));
    for (std::uint32_t voter = 1; voter <= members; ++voter)
      append(out, of_two_votes(position, voter, {other, member}));
  }
  return out;
}

// Returns both votes of one term and the crash between them, or nothing if the member voted once.
CausalChain::Steps CausalChain::of_two_votes(std::size_t position, std::uint32_t voter,
                                             std::pair<std::uint32_t, std::uint32_t> candidates) {
  const sim::World& now = at(position);
  const Term term = now.member(candidates.second).running().raft.term();
  const auto for_first = votes(voter, term, now.member(candidates.first).id());
  const std::size_t second =
      lately(position, votes(voter, term, now.member(candidates.second).id()));
  std::size_t crash = 0;
  const std::size_t end = second - std::min(second, kLookedAt);
  for (std::size_t before = second; before > end; --before) {
    if (for_first(at(before))) return {lately(before, for_first), crash, second};
    const sim::Action taken = action(before);
    const auto* cut = get_if<sim::Crash>(&taken);
    if (cut != nullptr && cut->member == voter) crash = before;
  }
  return {};
}

// The cause of a timer or a disk write is the response that last scheduled it.
std::size_t CausalChain::of_program_lane(std::size_t position, const sim::RunLane& run) {
  return lately(position - 1, [&](const sim::World& world) {
    const server::Slot* slot = world.member(run.member).find_slot(run.lane);
    const server::Slot* now = at(position - 1).member(run.member).find_slot(run.lane);
    return slot != nullptr && now != nullptr && *slot == *now;
  });
}

}  // namespace orrery::narration
