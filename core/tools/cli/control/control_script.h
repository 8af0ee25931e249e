// Runs script lines against a live server for `orrery serve --control`. An interpreter plays them on a copy of the
// world, and the server then performs the same actions without waiting for their time. That is how `run 60s` returns
// at once, and why these lines mean exactly what they mean in a script. Requests of real clients wait meanwhile.
#pragma once

#include <string_view>

#include "script/console/command_outcome.h"
#include "serve/server/live_server.h"

namespace orrery::cli {

// Nothing runs unless every line parses and is available on a live server. If a line fails later, the lines before
// it keep their effect.
// requires: a task of `server` calls it, and `live` is that task's world
script::Outcome run_control_script(net::LiveServer& server, net::LiveWorld& live,
                                   std::string_view lines);

}  // namespace orrery::cli
