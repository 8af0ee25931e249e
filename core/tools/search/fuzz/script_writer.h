// Writes a find as a script that expects the violation and then the harm that a client sees, and checks
// the script in the console.
#pragma once

#include <cstdint>
#include <string>

#include "search/fuzz/scenario.h"

namespace orrery::fuzz {

struct WrittenScript {
  std::string script;
  std::uint64_t lines = 0;  // excluding comments, `cluster`, and all from the invariant check on
  std::uint64_t steps = 0;  // until the violation
  bool is_checked = false;  // the console has played it to the end, and its expectation held
};

WrittenScript write_script(const FuzzFind& find);

}  // namespace orrery::fuzz
