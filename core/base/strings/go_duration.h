// Reads and writes durations in the syntax of Go's time.ParseDuration, which etcd's flags use.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "base/strong_types.h"

namespace orrery {

// Accepts "2h", "1m30s", "1.5s", "-300ms" and "0". Returns nothing for other text, and on overflow.
std::optional<Nanos> parse_go_duration(std::string_view text);
// Uses the largest unit that gives a whole number: "90s", "5m".
std::string go_duration_text(Nanos duration);

}  // namespace orrery
