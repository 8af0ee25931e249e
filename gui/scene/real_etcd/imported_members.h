// Describes the data directories that a run started from. The run contains the disks as they were found, so this
// works for a saved run too.
#pragma once

#include <optional>

#include "real_etcd/diagnose/diagnosis.h"
#include "sim/timeline.h"

namespace orrery::scene {

// Returns nothing if the run did not start from data directories.
std::optional<diagnose::Diagnosis> opened_in(const sim::Timeline& timeline);

}  // namespace orrery::scene
