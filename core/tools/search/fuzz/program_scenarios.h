// ProgramScenario writes one random scenario for a user's own Raft (--program) while it plays it. As in
// scenario_generator.h, a scenario is a move or two of a few commands each, and an ending that repairs everything and
// checks for progress. The simulator cannot look ahead into another process, so a move waits for what the program
// reports, such as a new candidate or a commit, and injects its fault at that very step. Times are multiples of the
// program's measured election timeout. No move reads a message or holds a timer, so they all work on any Raft.
//   note: this fuzzer assumes that the program persists what it must, and its moves may be tuned at any time. The labs'
//            grader has its own schedules (course/raft_grader/fuzz_runs.h), which decide students' points.
//   in: program_scenarios.cc (plan, steps and ending), program_moves.cc, go_raft_moves.cc
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "search/fuzz/fuzzer.h"
#include "search/fuzz/scenario_player.h"
#include "sim/external_node/go_raft.h"

namespace orrery::fuzz {

// search_seed() for external nodes. Any eight consecutive seeds begin with all the moves.
SeedResult search_program(const FuzzOptions& options, const sim::WorldConfig& config,
                          const ProgressCallback& progress_callback);

// What a program does without faults.
struct ProgramPace {
  Nanos timeout = millis(300);  // about the longest election timeout
  ExpectedProgress progress = ExpectedProgress::Leader;
};

class ProgramScenario {
 public:
  ProgramScenario(const FuzzOptions& options, const sim::WorldConfig& config, ProgramPace pace,
                  ScenarioPlayer& player);

  // Call only one of these two. `move` selects the first move.
  ProgramPace measure();
  std::optional<FuzzFind> generate(std::uint64_t move);

  static bool needs_five_members(std::uint64_t move);
  const CheckedRun& checked_run() const { return run_; }

 private:
  using MemberList = std::vector<std::uint32_t>;
  enum class Sending : std::uint8_t { AndGoOn, AndWait };

  // -- program_moves.cc
  void play_move(std::uint64_t move);
  void change_leaders();
  void delay_votes();
  void restart_between_rivals();
  void restart_after_vote();
  void fail_power();
  void leave_follower_behind();
  void disturb_links();
  void read_around_election();
  void duplicate_messages();
  void inject_random_faults();
  void let_new_leader_work(std::uint32_t leader, bool is_brief);

  // -- go_raft_moves.cc
  void play_go_raft_move(std::uint64_t move);
  void churn();
  void race_snapshots();

  // -- program_scenarios.cc. After a violation, none of these does anything. A member that is returned may be 0.
  std::uint64_t pick(std::uint64_t bound);
  bool chance(std::uint64_t percent) { return pick(100) < percent; }
  bool may_be_long() const;
  MemberList others(std::uint32_t member) const;
  // A random one, or the member itself if it is alone.
  std::uint32_t other_than(std::uint32_t member);
  Nanos timeouts(std::int64_t count) const { return Nanos(count * pace_.timeout.value()); }
  // At least a heartbeat interval.
  Nanos beat() const;

  bool play(ScenarioLine line);
  void command(std::string line) { play({.command = std::move(line)}); }
  void fault(SwarmFeature feature, std::string line);
  bool may_inject(SwarmFeature feature) const;
  // Of a Go Raft, it holds only the replies.
  void hold(std::uint32_t from, std::uint32_t to);
  bool wait_for(WaitKind kind, std::uint32_t member, Nanos limit);
  void run_for(Nanos time);

  std::uint32_t current_leader() const;
  std::uint32_t await_new_leader();
  std::uint32_t await_any_leader();
  // Deposes the leader first, if there is one.
  std::uint32_t await_candidate();
  // Heals all other links. In a cluster of five, the member may keep one companion, which is returned.
  std::uint32_t isolate(std::uint32_t member);
  void reboot(const MemberList& members);

  // Returns whether the request has succeeded.
  bool request(const std::string& command_line, std::uint32_t via, Sending sending,
               std::uint32_t times = 1);
  bool write(std::uint32_t via, Sending sending, std::uint32_t times = 1);

  void repair();
  bool has_recovered();
  void await_recovery();

  const FuzzOptions& options_;
  std::optional<external_node::GoRaft> go_raft_;
  ProgramPace pace_;
  ScenarioPlayer& player_;
  std::uint64_t storms_;  // the player's count at the start
  CheckedRun run_;
  FuzzScenario scenario_;
  std::uint64_t draws_ = 0;
  std::uint64_t values_ = 0;
};

}  // namespace orrery::fuzz
