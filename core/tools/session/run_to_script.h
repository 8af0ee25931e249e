// Saves the commands of a run as a script that reproduces it. The disks of imported members are copied next to it
// (my.disks for my.crank), so that the script does not depend on the original directories. A directory that
// is already there may be the only copy of its data, so a different disk goes beside it.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"
#include "platform/output_file.h"
#include "sim/timeline.h"

namespace orrery::course {

// Returns the actions of the current branch that install a disk.
std::vector<sim::Install> installs_of(const sim::Timeline& timeline);

// `lines` are the scenario of the current branch, with its `cluster`. Fails if a file cannot be written.
Result<void> write_with_disks(const sim::Timeline& timeline, std::vector<std::string> lines,
                              const platform::OutputFile& file);

}  // namespace orrery::course
