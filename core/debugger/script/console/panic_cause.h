// Names the bug switch behind a member's panic, by the log text in the bug's row (base/switches/bug_table.inc).
#pragma once

#include <string>

#include "server/member.h"

namespace orrery::script {

// Returns an empty string if none of the member's bugs is known to cause its panic.
std::string panic_cause_text(const server::Member& member);

}  // namespace orrery::script
