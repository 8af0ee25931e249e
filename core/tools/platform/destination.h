// Examines the paths at which Orrery may write, and makes processes that update one file take turns.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "platform/files.h"

namespace orrery::platform {

// The path that a write to `path` changes, after following symbolic links. The file need not exist.
std::string link_target(const std::string& path);
// The same as an absolute path, in which no folder is a symbolic link either. Empty on an error.
std::string resolved_path(const std::string& path);
// Whether the path is a device, a pipe or an open descriptor such as /dev/stdout, which cannot be replaced.
bool is_stream(const std::string& path);
// Whether both paths lead to the same file or directory, even if it does not exist yet.
bool is_same_file(const std::string& one, const std::string& other);
// Whether a write would destroy something: the path is a regular file, and not an empty one.
bool holds_data(const std::string& path);

// "runs/a-2.orrery" for "runs/a.orrery" and 2. Number 1 is the path itself.
std::string numbered_path(const std::string& path, int number);

// Checks that the path can be written and is none of `inputs`. Changes nothing. An empty path
// stands for no output and passes.
Result<void> check_destination(const std::string& path,
                               const std::vector<std::string>& inputs = {});
// The same for a directory that will be created, with its parents, if it is missing.
Result<void> check_output_folder(const std::string& folder);
#ifdef ORRERY_RAW_WRITES
// Creates the folder and its parents, unless they exist.
Result<void> make_folder(const std::string& path);
#endif

// Runs `update` while no other process updates a file in the same directory through this function.
Result<void> with_lock_on(const std::string& path, const std::function<Result<void>()>& update);

}  // namespace orrery::platform
