// Prints to standard output and standard error, and defines the exit statuses of Orrery's programs.
#pragma once

#include <string>

#include "base/result.h"

namespace orrery::platform {

inline constexpr int kHolds = 0;
inline constexpr int kDoesNotHold = 1;
inline constexpr int kWrongUse = 2;

void out(const std::string& words);
void err(const std::string& words);
// "orrery: file:line:column: ..." on stderr; gives the exit status for it.
int stopped(const Error& error);

}  // namespace orrery::platform
