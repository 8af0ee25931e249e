// ScenarioGenerator writes one random scenario while it plays it, so that each line fits the state that it meets.
// A scenario concentrates on one or two areas, a few kinds of fault and one victim member, because bugs need several
// related events and a cluster under every fault at once makes little progress. It consists of moves of a few lines
// each. Faults interrupt what a move has started, at a moment chosen by looking ahead (wait_condition.h). The ending
// repairs everything and then exposes latent damage: the victim restarts or leads, and clients write and read.
// Every third seed is wide: it also varies the timeouts, cuts links in one direction, and removes any voter.
// The generator does not know which bugs or rules are switched on.
//   from: Groce, Zhang, Eide, Chen, Regehr: Swarm Testing
//   in: scenario_generator.cc (plan and ending), fault_injection.cc, election_faults.cc,
//       kv_operations.cc (keys and watches), service_operations.cc (leases, users, members), quota_operations.cc,
//       overlap_operations.cc
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "search/fuzz/fuzzer.h"
#include "search/fuzz/scenario_player.h"

namespace orrery::fuzz {

enum class FuzzArea : std::uint8_t {
  Any,  // part of every scenario
  Elections,
  Reads,
  Snapshots,
  Storage,
  Watches,
  Leases,
  Auth,
  Members,
};

class ScenarioGenerator {
 public:
  // requires: config_of(options, seed) succeeds
  ScenarioGenerator(const FuzzOptions& options, std::uint64_t seed, std::uint64_t attempt,
                    ScenarioPlayer& player);

  std::optional<FuzzFind> generate();
  const FuzzScenario& scenario() const { return scenario_; }

 private:
  using Members = std::vector<std::uint32_t>;

  struct Move {
    FuzzArea area;
    SwarmFeatures needs;  // any one of them; empty = nothing
    std::uint64_t weight;
    void (ScenarioGenerator::*play)();
  };
  static std::span<const Move> moves();

  // A random value must never be drawn twice in one argument list or expression, since compilers order them
  // differently.
  std::uint64_t pick(std::uint64_t bound);
  bool chance(std::uint64_t percent) { return pick(100) < percent; }
  template <class T>
  T one_of(std::initializer_list<T> choices) {
    return choices.begin()[pick(choices.size())];
  }
  std::size_t pick_weighted(std::span<const std::uint64_t> weights);

  const sim::World& world() const { return run_.world(); }
  bool has(SwarmFeature feature) const { return features_.has(feature); }
  bool has(FuzzArea area) const { return (areas_ >> static_cast<unsigned>(area) & 1U) != 0; }
  bool has_only(FuzzArea area) const { return areas_ == (1U | 1U << static_cast<unsigned>(area)); }
  bool is_wide() const { return seed_ % 3 == 0; }
  // Never true, and draws nothing, unless the seed is wide.
  bool wide_chance(std::uint64_t percent) { return is_wide() && chance(percent); }
  bool is_over() const { return run_.found() || player_.storms() != storms_; }
  std::uint32_t leader() const;
  Members running(std::uint32_t except = 0) const;
  // These return a member that is up, unless none is.
  std::uint32_t any_member(std::uint32_t except = 0);
  std::uint32_t target();
  std::uint32_t endpoint();

  // Each returns whether the line was played.
  bool play(ScenarioLine line);
  bool command(std::string line) { return play({.command = std::move(line)}); }
  bool wait(WaitCondition condition, Nanos limit);
  bool idle(Nanos time) { return wait({WaitKind::Time}, time); }
  // Waits for the response if it comes soon.
  bool call(std::string line);
  bool repeat(std::uint64_t times, std::string line);
  // Sends the request, and may race it with the next one or interrupt it with a fault.
  void request(std::string line);

  // -- scenario_generator.cc
  sim::WorldConfig plan();
  void choose_areas();
  void choose_features();
  void choose_alarms();
  std::uint32_t choose_size();
  void choose_settings(sim::WorldConfig& config);
  void choose_timeouts(server::RaftSettings& raft);
  void begin();
  void prepare_areas();
  void choose_moves();
  void play_move();
  void let_leases_age();
  void lose_minority();
  void end();
  void expose_damage();
  void pass_time();

  // -- fault_injection.cc
  void maybe_interrupt(Nanos horizon);
  void interrupt(Nanos horizon);
  const UpcomingMoment* choose_moment(const std::vector<UpcomingMoment>& moments,
                                      std::initializer_list<WaitKind> kinds);
  const UpcomingMoment* choose_point_of(std::uint32_t member, std::vector<UpcomingMoment>& moments);
  void crash_at(const UpcomingMoment& moment);
  void pause_at(const UpcomingMoment& moment);
  void cut_at(const UpcomingMoment& moment);
  void disturb_message(const WaitCondition& message);
  std::string crash_command(std::uint32_t member);
  bool is_missing(std::uint32_t member) const;
  void crash();
  void reboot(std::uint32_t member);
  void reboot_target();
  void restart_all();
  void partition();
  void hold_lane();
  void stall_target();
  void pile_up_work(std::string_view lane, bool was_leader);
  void stall(std::uint32_t member, std::string_view lane, const WaitCondition& from = {});
  void fail_disk();
  bool break_disk(std::uint32_t member);
  void degrade_link();
  void hold_link();
  void disturb_queue();
  void change_clock();
  void repair_one();
  void repair_all();
  void isolate(std::uint32_t member);
  void isolate_one_way(std::uint32_t member);

  // -- election_faults.cc
  void bring_members_back();
  void take_away(std::uint32_t member);
  std::optional<std::uint32_t> await_candidate();
  std::uint32_t await_election();
  void read_before_first_commit(std::uint32_t elected);
  void depose_leader();
  void depose_leaders();
  void change_leader();
  void strand_leader();
  void campaign();
  bool leave_victim_behind();
  void catch_up_by_snapshot();
  void catch_up_while_defragmenting();

  // -- kv_operations.cc
  std::string some_key();
  std::string at(std::uint32_t member) const;
  std::string client_flags();
  std::string some_write();
  std::string some_read();
  void write();
  void read();
  void interrupted_write();
  void write_then_read();
  void burst();
  void compact();
  void defragment();
  void defragment(std::uint32_t member);
  void delete_and_compact();
  void reclaim_space();
  std::string some_watch();
  void watch();
  void nudge_watch();
  void congest_watch();
  void resume_watches();

  // -- service_operations.cc
  void grant_lease();
  void use_lease();
  void renew_for_a_while();
  void prolong_renewal(std::uint32_t member);
  bool is_auth_enabled() const;
  std::string login();
  std::string admin() const;
  void enable_auth();
  void change_auth();
  void change_members();
  std::string operator_flags();
  std::uint32_t free_address() const;
  void change_members_once();
  void write_in_partition(std::uint32_t old, const std::string& side, bool are_slow);
  void split_by_configuration();
  void force_new_cluster();
  void add_member();
  void rotate_members();
  bool may_remove_voter() const;
  void remove_member();
  void retire(std::uint32_t member);
  void replace_member();
  void join_added_members();
  void move_leader();
  void move_leader_to(std::uint32_t member);

  // -- overlap_operations.cc
  bool has_overlap() const;
  void overlap_writes();
  void hold_read();
  void hold_catch_up();

  // -- quota_operations.cc
  bool may_fill_quota() const;
  void raise_alarm();
  void free_space();
  void run_out_of_space();

  const FuzzOptions& options_;
  ScenarioPlayer& player_;
  std::uint64_t seed_;
  std::uint64_t attempt_;
  std::uint64_t storms_;  // ScenarioPlayer::storms() when this scenario began
  std::uint64_t draws_ = 0;
  // -- the plan
  unsigned areas_ = 1;
  SwarmFeatures features_;
  std::uint64_t interrupt_percent_ = 0;
  // -- the scenario so far; plan() fills in the fields above
  FuzzScenario scenario_;
  CheckedRun run_;
  std::uint32_t victim_ = 1;
  std::uint32_t watches_ = 0;
  std::vector<std::uint64_t> move_weights_;  // empty once no further move makes sense
};

}  // namespace orrery::fuzz
