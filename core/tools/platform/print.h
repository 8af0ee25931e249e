// Prints to standard output and standard error, and defines the exit statuses of Orrery's programs.
#pragma once

#include <string>

#include "base/result.h"

namespace orrery::platform {

inline constexpr int kHolds = 0;
inline constexpr int kDoesNotHold = 1;
inline constexpr int kUsageError = 2;
// Nothing failed, but not everything could be checked.
inline constexpr int kInconclusive = 3;

void out(const std::string& text);
void err(const std::string& text);
// Prints the error to stderr as "orrery: file:line:column: ...", and returns its exit status.
int stopped(const Error& error);
// Call first in main(). If the program was started with a standard stream closed, the next file that it opens would
// take that stream's descriptor and receive its output.
void reserve_standard_streams();
// Call last in main(). If standard output could not be written, reports that and turns success into kUsageError.
int status_after_output(int status);

}  // namespace orrery::platform
