// Recognizes the lines of the console's output that contain step numbers or virtual times. Both move whenever the
// simulated server is corrected, so a script's expected output may differ in them.
//
// Only whole lines in Orrery's own layouts are recognized, so that a key or value such as "step 2" still has to match.
#pragma once

#include <string_view>

namespace orrery::script {

// Whether a piece of output that begins with this line is a report with step numbers or times.
bool opens_timed_report(std::string_view line);

// Compares two lines of such a report.
bool differs_only_in_timing(std::string_view found, std::string_view expected);

// Compares two of Orrery's own sentences, in which "step N" may be anywhere.
bool differs_only_in_steps(std::string_view found, std::string_view expected);

}  // namespace orrery::script
