// Words the values that a recorded condition has tested.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "base/condition_trace.h"
#include "sim/action.h"

namespace orrery::narration {

// Whether a function of this name tested the condition. That identifies it however it is worded.
bool is_tested_in(const GuardRecord& condition, std::string_view function);
// The lane that holds the lock, if the condition has found a lock taken.
std::optional<server::LaneKind> lock_owner(const GuardRecord& condition);
// "job 4, persisted 4", with `separator` between a name and its value. For a lock, "held by the apply goroutine".
std::string operands_text(const GuardRecord& condition, std::string_view separator = " ");

}  // namespace orrery::narration
