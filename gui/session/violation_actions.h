// Carries out the two actions of the banner that reports a violation, for both front ends.
#pragma once

#include "base/result.h"
#include "platform/output_file.h"

namespace orrery::gui {

class Controller;

// Opens the fewest lines that still do the harm at the cursor, as a run beside the current one.
Result<void> open_shrunk_run(Controller& host);
// Writes the current branch as a script that ends by expecting its violations.
// Errors: Budget if the user has stopped it.
Result<void> write_violation_script(Controller& host, const platform::OutputFile& file);

}  // namespace orrery::gui
