// Detects how this process was started: by a user at a terminal, or by a container, service manager or script that
// may be waiting for it. The same command line can call for different behavior in each case.
//   from: systemd sd_notify(3)
#pragma once

#include <string_view>

namespace orrery::platform {

// Reports whether the command was typed at a terminal, outside any container.
bool is_typed_by_user();

// Notifies the service manager (sd_notify), for example with "READY=1". Returns false if none is listening.
bool notify_service_manager(std::string_view message);

// Raises the open file limit to the maximum, as Go programs do. Shells start with 1,024, which a thousand clients
// exhaust.
void raise_open_file_limit();

}  // namespace orrery::platform
