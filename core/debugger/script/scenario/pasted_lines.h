// Reads text for a scenario with the prompts' common reader, and marks the commands that a scenario cannot hold.
#pragma once

#include <cstdint>
#include <string_view>

#include "script/console/shell/paste.h"

namespace orrery::scenario {

script::Paste read_pasted_lines(std::string_view text, std::uint32_t members,
                                script::InputPlace place);

}  // namespace orrery::scenario
