// Implements the moves for a Raft from MIT's 6.5840. They use only what the course's network and tester can do: lose
// messages, delay replies, partition members and, from part 3C on, restart them. No message is duplicated.
#include <array>

#include "base/text.h"
#include "search/fuzz/program_scenarios.h"

namespace orrery::fuzz {

void ProgramScenario::play_go_raft_move(std::uint64_t move) {
  constexpr std::array<void (ProgramScenario::*)(), 8> kMoves{
      &ProgramScenario::change_leaders,
      &ProgramScenario::delay_votes,
      &ProgramScenario::churn,
      &ProgramScenario::disturb_links,
      &ProgramScenario::leave_follower_behind,
      &ProgramScenario::restart_after_vote,
      &ProgramScenario::fail_power,
      &ProgramScenario::race_snapshots};
  constexpr std::array<std::size_t, 4> kMovesByPart{3, 5, 7, 8};
  const std::size_t count = kMovesByPart[static_cast<std::size_t>(go_raft_->part)];
  (this->*kMoves[static_cast<std::size_t>(move % count)])();
}

// Leaders come and go on an unreliable network while writes arrive, as in the course's "Figure 8 (unreliable)" test.
void ProgramScenario::churn() {
  constexpr std::array kMoments{WaitKind::Term, WaitKind::Last, WaitKind::Commit};
  const std::string link = text("link all loss 10 reorder {}", chance(50) ? 20 : 66);
  fault(SwarmFeature::Delays, link);
  for (std::uint64_t rounds = 2 + pick(may_be_long() ? 4 : 2); rounds > 0; --rounds) {
    const std::uint32_t leader = await_any_leader();
    for (std::uint64_t writes = pick(4); writes > 0; --writes) write(leader, Sending::AndGoOn);
    wait_for(kMoments[static_cast<std::size_t>(pick(kMoments.size()))], other_than(0), beat());
    const std::uint64_t roll = pick(10);
    if (roll < 3) reboot({chance(50) && leader != 0 ? leader : other_than(0)});
    if (roll < 3 || leader == 0) continue;
    isolate(roll < 9 ? leader : other_than(leader));
    fault(SwarmFeature::Delays, link);
    if (roll < 8) await_new_leader();
  }
}

// A follower installs a snapshot while it is applying older entries, and while later entries and snapshots arrive.
void ProgramScenario::race_snapshots() {
  for (std::uint64_t rounds = 1 + pick(2); rounds > 0; --rounds) {
    const std::uint32_t leader = await_any_leader();
    if (leader == 0) return;
    const std::uint32_t behind = other_than(leader);
    write(leader, Sending::AndWait);
    // A leader that hears no replies sends snapshots to a follower that is still busy with the same entries.
    for (std::uint64_t lags = chance(60) ? 2 + pick(3) : 0; lags > 0; --lags) {
      hold(behind, leader);
      write(leader, Sending::AndWait, static_cast<std::uint32_t>(2 + pick(5)));
      command("release");
      run_for(millis(5));
    }
    fault(SwarmFeature::Cuts, text("partition n{}", behind));
    write(leader, Sending::AndWait, static_cast<std::uint32_t>(2 + pick(10)));
    command("heal");
    if (chance(30)) fault(SwarmFeature::Delays, "link all reorder 30");
    write(leader, Sending::AndWait, static_cast<std::uint32_t>(2 + pick(8)));
    run_for(beat());
    if (chance(20)) reboot({behind});
  }
}

}  // namespace orrery::fuzz
