// These views list the debugger's breakpoints, its pinned values and a member's server log, one row each.
#pragma once

#include <vector>

#include "gui/scene/base/scene.h"
#include "script/console/interpreter.h"
#include "script/console/show/server_log.h"

namespace orrery::scene {

// Shows each breakpoint with its hit count, and highlights those that stopped the run at the cursor.
Picture draw_breakpoints(const script::Interpreter& interpreter, const Scene& scene);

// Shows each pinned expression with its value; one that the last step changed reads "207 -> 208".
Picture draw_pinned_values(const script::Interpreter& interpreter, const Scene& scene);

// Draws only the lines in Scene::visible. Activating a line jumps to the step that logged it.
Picture draw_server_log(const std::vector<script::ServerLogLine>& lines, const Scene& scene);

}  // namespace orrery::scene
