// ProgramProgress checks that a cluster of external nodes recovers once its faults have ended. The simulator cannot see
// a program's pending work, so it judges by time: the cluster has long been free of faults, and it still has no leader,
// or its leader does not serve a new write, or a member does not apply that write.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/violation.h"
#include "sim/world.h"

namespace orrery::script {

enum class ExpectedProgress : std::uint8_t {
  Measured,  // the fuzzer expects what the program does without faults
  None,
  Leader,
  Writes,  // a leader acknowledges writes, and all members apply them
};

// Only this client's write is judged, because the faults may have doomed any earlier one.
inline constexpr std::uint32_t kProbingClient = 99;
// That client's command.
std::string probing_write(std::uint32_t leader);

class ProgramProgress {
 public:
  // Call after every action.
  void observe(const sim::World& world, const sim::Action& action);

  // How long the cluster may take to recover. A write may take half as long.
  Nanos time_limit() const;
  // Whether enough time has passed since the last fault to judge the cluster at this moment.
  bool has_had_time(Nanos at) const;
  Violations violations(const sim::World& world, ExpectedProgress expected) const;

 private:
  Violations leader_violations(const sim::World& world) const;
  Violations write_violations(const sim::World& world, std::uint32_t leader) const;

  std::optional<Nanos> first_election_;
  Nanos last_fault_;             // or repair
  bool has_idled_ = false;       // since then, it had no events left, so that no time could pass
  std::uint32_t elections_ = 0;  // since then
  Term leader_term_;
  Nanos last_led_;  // when it last had a leader
};

// Reports whether every running member has applied as much as the leader, or has a snapshot of it.
bool have_all_applied(const sim::World& world, std::uint32_t leader);

}  // namespace orrery::script
