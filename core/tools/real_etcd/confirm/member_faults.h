// Maps the faults of one member (sim/fault_kinds.h) to signals, files and gofail terms of a real etcd process.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"
#include "script/faults/bit_flip_targets.h"
#include "script/language/arguments.h"
#include "sim/fault_kinds.h"

namespace orrery::real_etcd {

class RealMember;

namespace real {

// Real files have other names and sizes than the model's.
struct RealTruncation {
  std::string folder = {};  // "member/wal"
  std::string suffix = {};  // ".wal"
  std::size_t newer = 0;    // how many files with that suffix come after it
  std::uint64_t bytes = 0;
  bool is_from_end = false;  // `bytes` are removed instead of kept
};

struct InjectFault {
  enum class Kind : std::uint8_t {
    Pause,
    Resume,
    Wipe,
    Failpoint,
    LastingFailpoint,
    FlipValue,
    Stop,
    Truncate,
    FailWrites,
    AllowWrites
  };
  std::uint32_t member = 0;
  Kind kind = Kind::Pause;
  std::string failpoint = {};
  std::string term = {};
  script::StoredValue value = {};
  RealTruncation truncation = {};
};

}  // namespace real

// `before` is the model's member before the fault, and `arguments` are those of the command.
// Errors: Unavailable, with the reason why a real process cannot have this fault.
Result<std::vector<real::InjectFault>> real_faults_of(const sim::MemberFault& fault,
                                                      const server::Member& before,
                                                      const script::Arguments& arguments);
Result<void> inject_fault(RealMember& member, const real::InjectFault& fault);

}  // namespace orrery::real_etcd
