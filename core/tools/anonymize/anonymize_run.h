// AnonymizedRun: the same run with other keys, values and names: every step is performed again.
//   used by: cli (share --without-values)    uses: anonymize_disk.h, anonymize_command.h, sim
//   ideas:   what is in a run is collected first, for stand-ins keep the order of all texts. Then the run is cranked
//            anew, action by action: what could not happen with the stand-ins is an error, not another story.
#pragma once

#include <string>

#include "base/result.h"
#include "sim/timeline.h"
#include "tools/anonymize/pseudonyms.h"

namespace orrery::lab {

// What of somebody's data is in the run: not settled yet. Errors: the file that can't be read.
Result<Pseudonyms> data_of(const sim::Timeline& timeline);
// The current branch, with the cursor where it was.
Result<sim::Timeline> anonymized(const sim::Timeline& timeline);

}  // namespace orrery::lab
