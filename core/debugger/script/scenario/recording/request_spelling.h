// Writes the requests of a recording as commands, in etcdctl's spelling, with references in the place of the IDs and
// revisions that came from earlier results.
#pragma once

#include "script/scenario/recording/recording.h"

namespace orrery::scenario {

// Gives each attempt its `command`, or says why it is `left_out`.
void spell_requests(ClientRecording& recording);

}  // namespace orrery::scenario
