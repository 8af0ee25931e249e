// Decides whether a write may replace a file that exists. The user must have named the file, and its ending must fit
// what is written. Anything else needs a yes or --force. A recording of real clients cannot be made again, so not even
// --force replaces one.
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"
#include "session/capabilities.h"

namespace orrery::course {

// The endings that fit, between spaces.
inline constexpr std::string_view kRunEndings = ".orrery .crank";
inline constexpr std::string_view kSnapshotEndings = ".db .snap .snapshot";
inline constexpr std::string_view kPageEndings = ".html .htm";
// For a name that Orrery or a script has chosen.
inline constexpr std::string_view kUnnamedFile;

// Passes if nothing is at `path`. Changes nothing. Errors say how to go on.
Result<void> check_replacement(const std::string& path, std::string_view endings,
                               const Capabilities& capabilities);

}  // namespace orrery::course
