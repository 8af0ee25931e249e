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

  // Empty = it could not be made.
  const std::string& folder() const { return folder_; }

 private:
  std::string folder_;
};

// The build that made the running program: ORRERY_BUILD, or the folder above the program's own (build/bin/orrery); what
// an installed one has of it is in lib/orrery.
std::string build_folder();

}  // namespace orrery::platform
