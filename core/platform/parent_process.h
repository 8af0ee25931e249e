// Surroundings: who has started this process, and who waits for it.
//   used by: cli (etcd), door    uses: nothing
//   ideas:   a program that somebody types at a terminal, and one that a container, a service manager or a script
//            starts, may be asked for the same thing with another meaning.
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
