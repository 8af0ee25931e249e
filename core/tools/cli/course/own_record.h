// Finds the student's own lab record for `orrery lab`, adds other records to it, and copies it for handing in.
#pragma once

#include "base/result.h"
#include "cli/commands.h"
#include "course/lab_record.h"

namespace orrery::cli {

// The file that --record names, or else the default one. A plain script without --record gets a record without a file.
// Errors: the file cannot be read, or another student has worked on the lab in it.
Result<course::LabRecord> own_record(const LabOptions& options);

// These implement --add and --hand-in, and return the exit status.
int add_to_own_record(const LabOptions& options);
int hand_in_record(const LabOptions& options);

}  // namespace orrery::cli
