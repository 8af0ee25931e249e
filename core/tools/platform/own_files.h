// Changes the files that belong to Orrery itself, which the replacement rule (output_file.h) does not protect. Each
// function fails for any other path. Orrery owns its folders in the user's data and cache directories, every
// TempDirectory, and the folder of every OwnedFolder that exists.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/result.h"
#include "platform/files.h"

namespace orrery::platform {

// Declares that the user has given a folder over to Orrery, such as a server's data directory.
// tests/tidy/writing_test.cc lists the code that may do so.
class OwnedFolder {
 public:
  explicit OwnedFolder(std::string folder);
  OwnedFolder(const OwnedFolder&) = delete;
  OwnedFolder& operator=(const OwnedFolder&) = delete;
  ~OwnedFolder();

 private:
  std::string folder_;
};

// Replaces the file whole, and creates its folder if that is missing.
Result<void> write_own_file(const std::string& path, std::string_view bytes,
                            const FileWriteOptions& how = {});
Result<void> make_own_folder(const std::string& path);
// Removes a file, or a folder with all that it holds. A missing one is no error.
Result<void> remove_own(const std::string& path);
Result<void> move_own(const std::string& from, const std::string& to);
Result<void> truncate_own(const std::string& path, std::uint64_t size);
// Copies any file or folder to a new name. The symbolic links in a folder stay links.
Result<void> copy_to_own(const std::string& from, const std::string& to);

// Removes a socket that a listener has left behind. Any other file stays.
void remove_socket(const std::string& path);

// For TempDirectory and OwnedFolder.
void note_owned(const std::string& folder);
void forget_owned(const std::string& folder);

}  // namespace orrery::platform
