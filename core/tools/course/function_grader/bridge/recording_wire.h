// Carries the recording of one call (base/probes/recording.h) from the sandbox to the debugger, as a line of wire.h.
// The student's code can write any line, and the debugger trusts a Recording. So the line has no indices of calls or
// values, and the reader rebuilds the recording from the parts that it has checked.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "base/probes/recording.h"

namespace orrery::course::function_grader::bridge {

inline constexpr std::size_t kCallRecordingLimit = 10'000;  // as RecorderOptions::limit
inline constexpr std::size_t kMaxCallDepth = 64;            // deeper calls are left out

struct RecordedReply {
  std::string reply;  // the checker's; empty if the call was interrupted
  probes::Recording recording;
};

// The recording may have calls that are still open.
std::string recording_line(std::string_view reply, const probes::Recording& recording);

// Each outermost call must be in `file`, which has `line_count` lines, and any other in it or in one of Orrery's.
// Returns nothing if the line is not such a recording.
std::optional<RecordedReply> read_recording_line(std::string_view line, std::string_view file,
                                                 std::size_t line_count);

}  // namespace orrery::course::function_grader::bridge
