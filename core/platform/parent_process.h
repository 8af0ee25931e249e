// Detects how this process was started: by a user at a terminal, or by a container, service manager or script that
// may be waiting for it. The same command line can call for different behavior in each case.
//   from: systemd sd_notify(3)
#pragma once

#include <string_view>

namespace orrery::platform {

// Was it typed at a terminal, outside of any container?
bool is_typed_by_user();

// Tells the service manager, "READY=1". False = there is none that wants to know.
bool tell_service_manager(std::string_view words);

// As many files and connections at a time as the system allows it at all: shells begin with 1,024, which a thousand
// clients use up. A program in Go does so, too.
void allow_most_open_files();

}  // namespace orrery::platform
