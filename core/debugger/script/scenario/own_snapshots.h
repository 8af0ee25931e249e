// A snapshot that a run has saved is part of that run: its bytes are in the answer that the client got. So a later
// `snapshot restore` of the same name can be played again without any file, and gets what the edited run has saved.
#pragma once

#include <cstddef>
#include <string>

#include "script/console/interpreter.h"

namespace orrery::scenario {

// The FILE of `snapshot save` or of `snapshot restore`, whichever `verb` says. Empty for any other command.
std::string snapshot_file_in(const script::CommandBody& body, std::string_view verb);
// Completes a `snapshot restore` that has just been executed. Any other outcome is returned as it is.
script::Outcome with_own_snapshot(script::Interpreter& run, script::Outcome outcome);
// Whether the step that leads to this position is part of a restore that the run's own snapshot would repeat exactly.
bool restores_own_snapshot(const sim::Timeline& timeline, std::size_t position);

}  // namespace orrery::scenario
