// Implements the moves of a scenario for external nodes. Each aims at the situations that one of Raft's rules exists
// for, and varies its details at random.
#include <array>

#include "base/text.h"
#include "script/language/text/duration.h"
#include "search/fuzz/program_scenarios.h"

namespace orrery::fuzz {
namespace {

constexpr std::uint64_t kProgramMoves = 8;
constexpr std::uint64_t kDuplicatingMove = 0;  // the position of duplicate_messages in kMoves
// Long enough for a message, a disk write and the reply.
constexpr Nanos kRoundTrip = millis(4);

}  // namespace

// Of three members, one other is a majority, however often it is counted.
bool ProgramScenario::needs_five_members(std::uint64_t move) {
  return move % (2 * kProgramMoves) == kProgramMoves + kDuplicatingMove;
}

void ProgramScenario::play_move(std::uint64_t move) {
  if (go_raft_) return play_go_raft_move(move);
  constexpr std::array<void (ProgramScenario::*)(), kProgramMoves> kMoves{
      &ProgramScenario::duplicate_messages, &ProgramScenario::change_leaders,
      &ProgramScenario::delay_votes,        &ProgramScenario::restart_between_rivals,
      &ProgramScenario::disturb_links,      &ProgramScenario::leave_follower_behind,
      &ProgramScenario::fail_power,         &ProgramScenario::read_around_election};
  const auto play = kMoves[static_cast<std::size_t>(move % kProgramMoves)];
  if (play == &ProgramScenario::duplicate_messages && !options_.duplicates_messages)
    return change_leaders();
  const bool is_odd_round = move / kProgramMoves % 2 == 1;
  if (play == &ProgramScenario::restart_between_rivals && is_odd_round) return restart_after_vote();
  // The election moves have few variations, so later seeds spend part of their time on what no move foresees.
  const bool is_narrow =
      play == &ProgramScenario::delay_votes || play == &ProgramScenario::read_around_election;
  if (is_narrow && move > kProgramMoves && chance(50)) {
    return chance(50) ? inject_random_faults() : change_leaders();
  }
  (this->*play)();
}

// Leaders in a row are partitioned, each with entries that no other member has (Figures 7 and 8).
void ProgramScenario::change_leaders() {
  std::uint32_t leader = await_any_leader();
  if (chance(30)) write(leader, Sending::AndWait);
  const std::uint64_t rounds = !may_be_long() || chance(70) ? 3 : 5;
  for (std::uint64_t round = 0; round < rounds && leader != 0; ++round) {
    // The logs diverge most if every other leader replicates nothing.
    if (round > 0) let_new_leader_work(leader, chance(round % 2 == 1 ? 85 : 15));
    const std::uint32_t companion = isolate(leader);
    if (companion != 0 && chance(50)) hold(companion, leader);
    for (std::uint64_t writes = chance(90) ? 1 + pick(4) / 3 : 0; writes > 0; --writes) {
      write(leader, Sending::AndGoOn);
    }
    if (chance(15)) {
      run_for(kRoundTrip);
      reboot({leader});
    }
    leader = await_new_leader();
  }
  write(leader, Sending::AndWait);
}

void ProgramScenario::let_new_leader_work(std::uint32_t leader, bool is_brief) {
  if (is_brief) return;
  const std::uint64_t roll = pick(10);
  if (roll < 2) write(leader, Sending::AndGoOn);
  command("release");  // replies to an earlier leader, perhaps this one
  if (roll == 9) {
    wait_for(WaitKind::Last, other_than(leader), timeouts(1));
  } else {
    wait_for(WaitKind::Commit, leader, timeouts(1));
  }
}

// The votes for a candidate arrive when it has started its next election.
void ProgramScenario::delay_votes() {
  const std::uint32_t candidate = await_candidate();
  if (candidate == 0) return;
  for (const std::uint32_t voter : others(candidate)) hold(voter, candidate);
  wait_for(WaitKind::Term, other_than(candidate), beat());
  run_for(kRoundTrip);
  fault(SwarmFeature::Cuts, text("partition n{} --one-way", candidate));
  wait_for(WaitKind::Term, candidate, timeouts(2));
  command("release");
  run_for(timeouts(2));
}

// A candidate's requests arrive when another has won the term, and its voters have had a chance to forget their votes.
void ProgramScenario::restart_between_rivals() {
  const std::uint32_t rival = await_candidate();
  if (rival == 0) return;
  for (const std::uint32_t voter : others(rival)) hold(rival, voter);
  const std::uint32_t winner = await_new_leader();
  if (winner == 0) return;
  MemberList voters = others(rival);
  std::erase(voters, winner);
  const std::uint64_t roll = pick(10);
  if (roll < 2) {
    fault(SwarmFeature::Cuts, text("cut n{}->n{}", winner, rival));
    run_for(kRoundTrip);
  } else if (roll < 5) {
    fault(SwarmFeature::Cuts, text("partition n{} --one-way", winner));
    reboot({winner});
    fault(SwarmFeature::Cuts, text("heal n{}->n{}", winner, rival));
  } else {
    fault(SwarmFeature::Cuts, text("partition n{}", winner));
    reboot(voters);
  }
  command("release");
  run_for(beat());
}

// The deposed leader has missed an election. It stands for the same term, when the winner or its voters have restarted.
void ProgramScenario::restart_after_vote() {
  const std::uint32_t old = await_any_leader();
  if (old == 0) return;
  fault(SwarmFeature::Cuts, text("partition n{}", old));
  const std::uint32_t winner = await_new_leader();
  if (winner == 0 || winner == old) return;
  MemberList forgetful = others(old);
  const bool is_winner_away = chance(60);
  if (is_winner_away) std::erase(forgetful, winner);
  reboot({old});
  reboot(forgetful);
  command("heal");
  if (is_winner_away) fault(SwarmFeature::Cuts, text("partition n{}", winner));
  // A restart also restarts the election timer, so that the deposed leader stands first.
  for (int tries = 0; tries < 4 && !wait_for(WaitKind::Term, old, beat()); ++tries) {
    reboot(forgetful);
  }
  run_for(beat());
}

// The power fails just as a write is stored, committed or acknowledged, and the leader is not there to repeat it.
void ProgramScenario::fail_power() {
  const std::uint32_t leader = await_any_leader();
  if (leader == 0) return;
  if (chance(50)) write(leader, Sending::AndWait);
  const std::uint32_t follower = other_than(leader);
  if (chance(60)) fault(SwarmFeature::Cuts, text("partition n{}", other_than(leader)));
  const std::uint64_t moment = pick(4);
  write(leader, moment == 0 ? Sending::AndWait : Sending::AndGoOn);
  if (moment == 1) wait_for(WaitKind::Last, follower, beat());
  if (moment > 1) wait_for(WaitKind::Commit, leader, beat());
  const std::uint64_t roll = pick(4);
  if (roll == 0) {
    reboot(others(0));
  } else if (roll == 1) {
    reboot(MemberList{leader});
  } else {
    reboot(others(leader));
  }
  isolate(roll < 2 ? follower : leader);
  write(await_new_leader(), Sending::AndWait);
}

// A follower misses enough writes to need a snapshot, if the program takes any, and returns amid more of them.
void ProgramScenario::leave_follower_behind() {
  std::uint32_t leader = await_any_leader();
  if (leader == 0) return;
  const bool is_stranded = chance(30);
  const std::uint32_t behind = is_stranded ? leader : other_than(leader);
  if (is_stranded) {
    isolate(behind);
    write(behind, Sending::AndGoOn);
    leader = await_new_leader();
  } else if (chance(50)) {
    fault(SwarmFeature::Crashes, text("crash n{}", behind));
  } else {
    fault(SwarmFeature::Cuts, text("partition n{}", behind));
  }
  write(leader, Sending::AndWait, static_cast<std::uint32_t>(3 + pick(10)));
  if (leader != 0 && chance(30)) reboot({leader});
  repair();
  write(await_any_leader(), Sending::AndWait, static_cast<std::uint32_t>(1 + pick(5)));
  if (!wait_for(WaitKind::Applied, behind, timeouts(1))) return;
  if (chance(40)) reboot({behind});
  if (current_leader() != 0 && chance(40)) {
    isolate(current_leader());
    write(await_new_leader(), Sending::AndWait);
  }
}

// Requests overtake each other, and then the leader is lost.
void ProgramScenario::disturb_links() {
  const std::uint32_t leader = await_any_leader();
  if (leader == 0) return;
  if (chance(50)) fault(SwarmFeature::Cuts, text("partition n{}", other_than(leader)));
  const std::string latency =
      "latency " + script::duration_text(millis(1 + 4 * static_cast<std::int64_t>(pick(4))));
  fault(SwarmFeature::Delays, text("link all {}{} reorder {}", latency,
                                   chance(40) ? " loss 15" : "", chance(50) ? 25 : 50));
  for (std::uint64_t writes = 3 + pick(4); writes > 0; --writes) {
    write(current_leader(), chance(50) ? Sending::AndWait : Sending::AndGoOn);
  }
  run_for(millis(
      1 + static_cast<std::int64_t>(pick(200))));  // the longest that a link holds a message back
  isolate(leader);
  write(await_new_leader(), Sending::AndWait);
}

// Neither a deposed leader nor one that has just been elected knows the latest commit (section 8).
void ProgramScenario::read_around_election() {
  const std::uint32_t old = await_any_leader();
  if (old == 0) return;
  write(old, Sending::AndWait);
  if (chance(60)) fault(SwarmFeature::Cuts, text("partition n{}", other_than(old)));
  write(old, Sending::AndWait);
  isolate(old);
  const std::uint32_t leader = await_new_leader();
  request("get a", leader, Sending::AndGoOn);
  run_for(kRoundTrip);
  write(leader, Sending::AndWait);
  request("get a", old, Sending::AndGoOn);
  run_for(beat());
}

// A reply is counted twice, or a request comes again after later ones.
void ProgramScenario::duplicate_messages() {
  const bool is_vote = run_.world().member_count() > 3 && chance(50);
  const std::uint32_t sender = is_vote ? await_candidate() : await_any_leader();
  if (sender == 0) return;
  const std::uint32_t peer = other_than(sender);
  const bool is_reply = run_.world().member_count() > 3;
  const std::string link = text("n{}->n{}", is_reply ? peer : sender, is_reply ? sender : peer);
  if (!is_vote) run_for(beat());
  fault(SwarmFeature::Cuts, text("partition n{} n{}", sender, peer));
  fault(SwarmFeature::Delays, "hold " + link);
  for (int writes = is_vote ? 0 : 2; writes > 0; --writes) write(sender, Sending::AndGoOn);
  run_for(is_vote || chance(50) ? kRoundTrip : beat());
  fault(SwarmFeature::Delays, "duplicate " + link);
  command("release");
  run_for(kRoundTrip);
  if (!is_reply) isolate(sender);
  write(await_new_leader(), Sending::AndWait);
}

void ProgramScenario::inject_random_faults() {
  constexpr std::array kMoments{WaitKind::Term, WaitKind::Last, WaitKind::Commit};
  await_any_leader();
  for (std::uint64_t faults = 3 + pick(4); faults > 0; --faults) {
    const std::uint32_t one = other_than(0);
    const std::uint64_t roll = pick(7);
    if (roll == 0) isolate(one);
    if (roll == 1) fault(SwarmFeature::Cuts, text("cut n{}->n{}", one, other_than(one)));
    if (roll == 2) hold(one, other_than(one));
    if (roll == 3) fault(SwarmFeature::Crashes, text("crash n{} keep all", one));
    if (roll == 4) reboot({one});
    if (roll > 4) repair();
    if (chance(70)) write(current_leader(), Sending::AndGoOn);
    if (chance(20)) request("get a", other_than(0), Sending::AndGoOn);
    wait_for(kMoments[static_cast<std::size_t>(pick(kMoments.size()))], other_than(0), timeouts(1));
  }
}

}  // namespace orrery::fuzz
