// Parses and formats durations such as "2s", "150ms" and "1m30s" as simulated nanoseconds. It uses Go's units (h m s
// ms us ns) with whole numbers only, and prints the largest unit first.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "base/strong_types.h"

namespace orrery::script {

// Returns nothing if the text is not a duration or overflows 64 bits of nanoseconds.
std::optional<Nanos> parse_duration(std::string_view text);
// The shortest text that parse_duration reads back: "1m30s", "150ms", "0s".
std::string duration_text(Nanos duration);
// Formats a simulated time since the start of the run: "1.054208s".
std::string clock_text(Nanos moment);

}  // namespace orrery::script
