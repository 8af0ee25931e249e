// Carries a script's `----` blocks and `expect output` through a scenario, where each is a comment:
//
//   # expects from 2 lines: "OK\na\n1\n"
//   # expects: "expect output\na\n1"
//
// An edit of any earlier line may change what is printed, so saving plays the script, and restores those that hold.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "script/console/syntax/script.h"
#include "script/scenario/line.h"

namespace orrery::scenario {

// Begins the comment that a saved script has in place of expected output that it cannot check.
inline constexpr std::string_view kLeftOutPrefix = "# expected output that was left out: ";

// The comments for what the script expects at this command. The block's own output belongs to its last command.
std::vector<std::string> expectation_comments(const script::ScriptBlock& block, std::size_t index);

// Turns those comments in a script's lines back into expected output, or says in their place that it is left out.
// Unless `may_play`, all are left out. Errors: Budget, if it was canceled.
Result<std::vector<std::string>> with_expected_output(std::vector<std::string> lines, bool may_play,
                                                      const ProgressCallback& progress);

}  // namespace orrery::scenario
