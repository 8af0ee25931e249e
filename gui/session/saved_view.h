// Writes the `view` lines of a run, and shows the same again when it is opened or the user returns to it: the headline,
// the answer of Why? and side by side. core/debugger/script/runs/FORMAT.md lists the lines. They name things,
// and none of their text is executed.
#pragma once

#include <vector>

#include "session/file_session.h"

namespace orrery::gui {

class Controller;

std::vector<script::RecordedProbe> view_lines(const Controller& host);
void restore_view(Controller& host, const std::vector<script::RecordedProbe>& lines);

}  // namespace orrery::gui
