// TempDirectory creates a temporary directory and removes it, with its contents, on destruction.
#pragma once

#include <string>

namespace orrery::platform {

class TempDirectory {
 public:
  // Creates a folder in the system's temporary directory.
  TempDirectory();
  explicit TempDirectory(const std::string& place);
  TempDirectory(const TempDirectory&) = delete;
  TempDirectory& operator=(const TempDirectory&) = delete;
  ~TempDirectory();

  // Empty if the directory could not be created.
  const std::string& folder() const { return folder_; }

 private:
  std::string folder_;
};

// Returns the build folder of the running program: ORRERY_BUILD, the folder above bin/orrery, or lib/orrery of an
// installation.
std::string build_folder();

}  // namespace orrery::platform
