// Decides which capabilities the subcommands grant, and implements their --trust flag and their question to the user.
#pragma once

#include "session/capabilities.h"

namespace orrery::course {
class FileSession;  // session/file_session.h
}

namespace orrery::cli {

inline constexpr const char* kTrustHelp =
    "Allow the script or saved run to start programs, read and write files, and listen on network "
    "ports, without asking for permission";

// For typed commands and played scripts. A terminal is asked before a loaded run starts its program.
course::Capabilities user_capabilities(bool trusts_files = false);
// For a script that is only input, as to `export`.
course::Capabilities input_capabilities(bool trusts_files);

// Tells the user which files a script did not get to write.
void report_diverted_files(const course::FileSession& session);

}  // namespace orrery::cli
