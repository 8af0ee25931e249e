// Decides which capabilities the subcommands grant, and implements --trust, --force and their questions to the user.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "platform/output_file.h"
#include "session/capabilities.h"

namespace orrery::course {
class FileSession;  // session/file_session.h
}

namespace orrery::cli {

inline constexpr const char* kTrustHelp =
    "Allow the script or saved run to start programs, read and write files, and listen on network "
    "ports, without asking for permission";

inline constexpr const char* kForceHelp =
    "Replace an existing file even if you did not name it, or its ending does not fit the output";

// Implements --force, for the whole process.
void allow_replacing_files();

// For typed commands. A terminal is asked before a loaded run starts its program.
course::Capabilities user_capabilities(bool trusts_files = false);
// For a script that the user asks to play.
course::Capabilities script_capabilities(bool trusts_files = false);
// For a script that is only input, as to `export`.
course::Capabilities input_capabilities(bool trusts_files);

// Applies the replacement rule to a file that the user has named, with --force and the terminal as their consent.
// An empty path stands for no output.
Result<platform::OutputFile> named_output(const std::string& path, std::string_view endings,
                                          const std::vector<std::string>& inputs = {});

// Tells the user which files a script did not get to write.
void report_diverted_files(const course::FileSession& session);

}  // namespace orrery::cli
