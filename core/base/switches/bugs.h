// Names the historical bugs of etcd that a member can be given. All off is the correct behavior. The code asks with
// `if (has_bug(Bug::Name))`, and bug_table.inc has one row for each.
#pragma once

#include <cstdint>

#include "base/switches/switch_sets.h"

namespace orrery::switches {

// NOLINTNEXTLINE(performance-enum-size): the type must not limit the number of bugs
enum class Bug : std::uint16_t {
#define ORRERY_BUG(enumerator, ...) enumerator,
#include "base/switches/bug_table.inc"
#undef ORRERY_BUG
};

}  // namespace orrery::switches
