// A RandomSchedule drives one world through a run that its seed determines: the server model, the release, the bugs,
// the omitted rules, the settings, the requests and the faults. It checks nothing, so it may ask for anything.
// It is also compiled with an earlier commit (compare.py), and so may use only what both have.
//   in: random_schedule.cc, random_requests.cc, random_commands.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <vector>

#include "sim/world.h"

namespace orrery::comparison {

class RandomSchedule {
 public:
  // The newest server model of the compared commit. Later ones may still change.
  static constexpr std::uint32_t kFrozenModel = 11;

  explicit RandomSchedule(std::uint64_t seed, std::uint32_t newest_model = kFrozenModel);

  const sim::WorldConfig& config() const { return config_; }
  // The action may be impossible, which the world must then say.
  sim::Action next(const sim::World& world);

 private:
  std::uint64_t below(std::uint64_t bound);
  std::int64_t between(std::int64_t low, std::int64_t high);
  bool one_in(std::uint64_t count) { return below(count) == 0; }
  template <class T>
  T any_of(std::initializer_list<T> choices) {
    return choices.begin()[below(choices.size())];
  }
  template <class T>
  T any_enumerator(std::uint64_t count) {
    return static_cast<T>(below(count));
  }
  // An index into `weights`.
  std::size_t weighted(const std::vector<std::uint64_t>& weights);
  std::uint32_t some_member(const sim::World& world);
  // The clients 1 to 3 make single calls, and client 4 has the watches and the programs.
  std::uint32_t some_client() { return static_cast<std::uint32_t>(between(1, 3)); }

  // -- random_schedule.cc
  void choose_switches(std::uint32_t newest_model);
  void choose_settings();
  sim::Action scheduled(const sim::World& world);
  void plan_fault(const sim::World& world);
  void plan_repair(const sim::World& world);
  sim::Action crash_of(std::uint32_t member);
  sim::Action restart_of(std::uint32_t member);
  sim::MemberFaultKind member_fault();

  // -- random_requests.cc
  void plan_requests(const sim::World& world);
  void plan_call(const sim::World& world, rpc::Request request);
  void plan_auth_set_up(const sim::World& world);
  void plan_watch(const sim::World& world);
  void plan_watch_command(const sim::World& world);
  void plan_membership(const sim::World& world);
  client::Login login();
  Blob key();
  Blob range_end();
  LeaseId lease();
  std::int64_t revision(const sim::World& world);
  rpc::PutRequest put();
  rpc::RangeRequest range(const sim::World& world);
  rpc::TxnRequest txn(const sim::World& world, int depth);
  rpc::LeaseRequest lease_request();
  rpc::AuthRequest auth_request();
  rpc::MaintenanceRequest maintenance_request(const sim::World& world);

  // -- random_commands.cc
  void choose_options(const sim::World& world, client::BeginCall& call);
  void plan_each_endpoint(const sim::World& world);
  void plan_compound_command(const sim::World& world);
  void plan_program(const sim::World& world);
  void plan_client_cut(const sim::World& world);
  std::vector<std::uint32_t> some_endpoints(const sim::World& world);
  client::PrintStyle style();
  client::Work work();
  client::Work contender();

  std::uint64_t seed_;
  std::uint64_t draws_ = 0;
  sim::WorldConfig config_;
  std::vector<sim::Action> planned_;  // the next one last
  // Each run has its own mix, so that rare combinations get whole runs.
  std::vector<std::uint64_t> request_weights_;
  std::vector<std::uint64_t> fault_weights_;
  std::uint64_t steps_per_request_ = 0;
  std::uint64_t steps_per_fault_ = 0;
  std::uint64_t steps_per_swap_ = 0;
  std::uint64_t keys_ = 0;
  bool has_auth_ = false;
  std::size_t auth_steps_ = 0;
  std::uint64_t watches_ = 0;
};

}  // namespace orrery::comparison
