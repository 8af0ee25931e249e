// Saves the commands of a run as a script that reproduces it. The disks of imported members are copied next to it
// (my.disks for my.crank), so that the script does not depend on the original directories.
#pragma once

#include <string>
#include <vector>

#include "base/progress_callback.h"
#include "base/result.h"
#include "script/console/interpreter.h"

namespace orrery::importer {

// Returns the actions of the current branch that install a disk.
std::vector<sim::Install> installs_of(const sim::Timeline& timeline);

// Writes the branch at the cursor. Fails if a file cannot be written, and with Budget if canceled.
Result<void> write_script(const script::Interpreter& run, const std::string& file,
                          const ProgressCallback& progress_callback = {});

}  // namespace orrery::importer
