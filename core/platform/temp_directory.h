// Scratch: a folder for what is needed for a moment; it goes with all that it holds.
//   used by: lab/code, cli (ask), archive/unpack.h    uses: the host's files
#pragma once

#include <string>

namespace orrery::host {

class Scratch {
 public:
  // In the system's place for such folders.
  Scratch();
  explicit Scratch(const std::string& place);
  Scratch(const Scratch&) = delete;
  Scratch& operator=(const Scratch&) = delete;
  ~Scratch();

  // Empty = it could not be made.
  const std::string& folder() const { return folder_; }

 private:
  std::string folder_;
};

// The build that made the running program: ORRERY_BUILD, or the folder above the program's own (build/bin/orrery); what
// an installed one has of it is in lib/orrery.
std::string build_folder();

}  // namespace orrery::host
