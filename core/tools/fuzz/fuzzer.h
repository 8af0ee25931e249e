// Fuzzer runs the simulator with a random schedule, workload and faults, checking all invariants after each step
// until one is violated or the budget is spent. The seed determines everything: cluster size, compaction batch size,
// log length, client requests, crashes, partitions and scheduling. Client operations are lines of the command
// language, so a run can be saved, replayed and read.
// The choices are biased toward risky situations: compaction at the newest revision, crashes during compaction, and
// watches that share a stream, start in the future or request progress.
//   invariant: the same options and seed give the same actions.
//   in: fuzzer.cc (scheduling), fault_injection.cc, kv_operations.cc (keys and watches), service_operations.cc
//            (leases, users, members), external_node_faults.cc
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "base/result.h"
#include "base/violation.h"
#include "script/console/show/world_terms.h"
#include "sim/timeline.h"
#include "tools/fuzz/invariant_checked_run.h"
#include "tools/fuzz/swarm_features.h"

namespace orrery::fuzz {

struct FuzzFocus;

struct FuzzOptions {
  // As `cluster` takes them: lang/binaries.h.
  std::string release;
  std::string preset;
  std::string bugs;
  std::uint32_t members = 0;      // 0 = one or three, as the seed says
  std::uint64_t budget = 20'000;  // units: steps; many short worlds find more than a few long ones
  std::optional<SwarmFeatures> only;  // these all the time; none = a choice that changes
  InvariantFilter invariants;
  std::string program = {};  // command line of the external nodes; empty for the built-in etcd
  bool calm = false;         // steps run in due order, and no monkey runs
  bool aims = true;          // every other world has one of its own: feature_focus.h
  const FuzzFocus* aim = nullptr;  // overrides the seed's focus, except for the number of members
  std::string without = {};        // the omitted safety rules, as `cluster` takes them
};

// Errors: what binaries_of says.
Result<sim::WorldConfig> config_of(const FuzzOptions& options, std::uint64_t seed);

// The script line that begins such a world.
std::string cluster_line(const FuzzOptions& options, const sim::WorldConfig& config);

// The rates of client operations and injected faults.
// units: per 1000 steps
struct FuzzRates {
  std::uint64_t acts = 0;
  std::uint64_t blows = 0;
};

class Fuzzer {
 public:
  // Starts from a given configuration. Only the features, invariants and calm setting of the options apply.
  Fuzzer(const sim::WorldConfig& config, std::uint64_t seed, const FuzzOptions& options = {});

  // Performs the first `steps` actions of a run that has this fuzzer's configuration.
  void begin_with(const sim::Timeline& run, std::size_t steps);
  // Runs `more` steps, or until an invariant is violated.
  void play(std::uint64_t more);
  // Stops all faults, starts all members, settles the world and checks the whole-run invariants.
  void finish();

  const CheckedRun& trial() const { return trial_; }
  const std::optional<Violation>& found() const { return trial_.found(); }
  std::size_t steps() const { return trial_.actions().size(); }
  const sim::World& world() const { return trial_.world(); }
  // Returns the run as a timeline that can be saved, with one command line per operation or fault.
  sim::Timeline timeline() const;

 private:
  // An operation that is performed occasionally while its swarm feature is on.
  struct TrafficEvent {
    SwarmFeature feature;
    std::uint64_t weight;
    void (Fuzzer::*act)();
  };

  std::uint64_t pick(std::uint64_t bound);
  std::uint32_t some_member();
  const server::VolatileState* any_member() const;
  void perform(const sim::Action& action);
  // A line of a client's: "c1 put k1 7". What cannot be asked now is left out.
  void ask(const std::string& line);
  // Chooses an operation by weight. With the weight `otherwise`, it returns null.
  const TrafficEvent* choose(std::span<const TrafficEvent> operations, std::uint64_t otherwise);

  void step();
  void look();
  void change_features();
  void follow();
  // "cancel", "pause", "resume": if it is there and not over.
  void tell_program(std::string_view name, std::string_view what);
  const sim::EventQueueKey* favourite();

  // fault_injection.cc
  void inject_fault();
  bool targeted();
  bool targeted_by(const server::Member& member);
  bool endangers(const server::Member& member);
  bool has_new_file(const server::Member& member);
  bool is_spared() const;
  bool is_soon_back() const;
  bool stops_a_call();
  bool stops_an_election();
  void crash_any_member();
  void crash(std::uint32_t member);
  bool is_missing(std::uint32_t member) const;
  bool is_replaced(const server::Member& member) const;
  void restart_one();
  bool leaves_behind() const;
  bool needs_snapshot() const;
  bool has_news_of_votes(std::uint32_t leader) const;
  void cut_or_heal();
  void cut_off(std::uint32_t member);
  void cut_in_two();
  void stall();
  server::LaneId some_lane(std::uint32_t member);
  void delay();
  void turn_clock();
  void heal_all();
  void let_go();
  bool is_reply_awaited() const;
  void let_in();
  void let_all_in();
  void catch_up();
  void lose_leader();
  bool set_right();

  // external_node_faults.cc
  void step_programs();
  std::optional<sim::Action> choose_restart_or_crash();
  sim::Action choose_program_event(const sim::Action& next);
  std::optional<sim::Action> choose_message_fault(const sim::Action& event);
  void remember_acting_member(const sim::Action& event);
  void ask_programs();

  // kv_operations.cc
  void act();
  std::uint64_t some_key();
  void read_or_write();
  void compact();
  lang::FoundWatch find_watch(std::uint64_t number) const;
  lang::FoundWatch some_watch();
  std::int64_t some_start();
  void watch();
  void nudge_a_watch();
  void resume_all();

  // service_operations.cc
  std::string login();
  std::string some_flags();
  std::string some_lease();
  void use_leases();
  void keep_alive(const std::string& lease);
  void change_roles();
  void change_users();
  void change_members();
  void move_leader();
  void defragment();
  void defragment(std::uint32_t member);

  std::uint64_t seed_;
  std::optional<SwarmFeatures> only_;
  bool calm_;
  bool is_aimed_ = false;
  // usually crash a member that is defragmenting or installing a snapshot
  bool is_dangerous_ = false;
  CheckedRun trial_;
  SwarmFeatures features_;
  FuzzRates tempo_;
  std::uint64_t features_end_ = 0;  // at this step both change
  std::uint64_t next_look_ = 0;     // at this step stores are compared
  std::uint64_t favour_ = 0;        // another number, another ranking
  std::uint64_t time_limit_ = 0;    // the approximate length of a stall. units: steps
  std::uint64_t died_at_ = 0;       // step of the last targeted crash, or 0
  std::uint32_t copied_ = 0;  // the member whose file was copied last, while it runs; 0 = none
  std::uint32_t lost_ = 0;    // the member that is never started again; 0 = none
  bool adds_members_ = false;
  std::uint64_t draws_ = 0;
  std::uint64_t values_ = 0;
  std::uint64_t watches_ = 0;
  std::uint32_t met_ = 0;  // the program whose timer has just run out; 0 = none
  std::uint32_t hot_ = 0;  // the program that has just saved or said something; 0 = none
};

}  // namespace orrery::fuzz
