// WrittenScript: the lines that made a run, as a script that makes it again, with opened members' disks beside it.
//   used by: session.h (save), gui (Save as script)    uses: host (data directories), console (runs)
//   ideas:   a script of opened directories would need them where they were: my.crank has what it needs in my.disks.
#pragma once

#include <string>
#include <vector>

#include "base/progress_callback.h"
#include "base/result.h"
#include "sim/timeline.h"

namespace orrery::lab {

// Of its branch: where a member gets a disk.
std::vector<const sim::Install*> installs_of(const sim::Timeline& timeline);

// Of the branch at the cursor. Errors: a file that can't be written; Budget: nobody waited for the end.
Result<void> write_script(const sim::Timeline& timeline, const std::string& file,
                          const ProgressCallback& progress_callback = {});

}  // namespace orrery::lab
