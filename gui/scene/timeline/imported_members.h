// Opened: what there is to say of the directories that a run began with.
//   used by: MainWindow    uses: datadir (diagnosis.h), sim (Timeline)
//   ideas:   the run holds the disks as they were found, so a saved one says it, too.
#pragma once

#include <optional>

#include "sim/timeline.h"
#include "tools/diagnose/diagnosis.h"

namespace orrery::scene {

// None = it didn't begin with any.
std::optional<datadir::Account> opened_in(const sim::Timeline& timeline);

}  // namespace orrery::scene
