// Finds the client programs that believe that they hold the same lock.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/world.h"

namespace orrery::narration {

// The kind of the landmark at which a lock gets another holder.
inline constexpr std::string_view kTwoHoldersMark = "two-holders";

// The names of the clients that believe that they hold this program's lock, itself included. Empty if it does not.
std::vector<std::string> holders_with(const sim::World& world, const client::Program& program);
// The largest such group.
std::vector<std::string> most_holders(const sim::World& world);
// Names that group if it has several members and has changed; otherwise empty.
std::string new_holders_text(const sim::World& before, const sim::World& after);

}  // namespace orrery::narration
