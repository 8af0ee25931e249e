// Maps the faults of one member (sim/fault_kinds.h) to signals, files and gofail terms of a real etcd process.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"
#include "script/console/bit_flip_targets.h"
#include "sim/fault_kinds.h"

namespace orrery::cli {

class RealMember;

namespace real {

struct InjectFault {
  enum class Kind : std::uint8_t { Pause, Resume, Wipe, Failpoint, LastingFailpoint, FlipValue };
  std::uint32_t member = 0;
  Kind kind = Kind::Pause;
  std::string failpoint = {};
  std::string term = {};
  script::StoredValue value = {};
};

}  // namespace real

// `before` is the model's member before the fault, and `key` is that of `flip MEMBER key KEY`, if any.
// Errors: Unavailable, with the reason why a real process cannot have this fault.
Result<std::vector<real::InjectFault>> real_faults_of(const sim::MemberFault& fault,
                                                      const server::Member& before,
                                                      const std::string& key);
Result<void> inject_fault(RealMember& member, const real::InjectFault& fault);

}  // namespace orrery::cli
