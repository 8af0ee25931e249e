// Implements `orrery lab` without a lab, which lists the course by track with the user's progress.
#pragma once

namespace orrery::cli {

// Returns the exit status.
int list_labs();

}  // namespace orrery::cli
