// Counts the hints that a student has been given, which every front end records as `hint` lines.
#pragma once

#include <cstdint>

#include "course/lab_record.h"
#include "session/file_session.h"

namespace orrery::course {

inline std::uint32_t hints_given(const PartRecord& record) {
  std::uint32_t out = 0;
  for (const Attempt& attempt : record.attempts) {
    for (const script::Command& line : attempt.commands)
      out += is_command(line.body, {"hint"}) ? 1U : 0U;
  }
  return out;
}

}  // namespace orrery::course
