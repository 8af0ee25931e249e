// ScriptFiles turns the file names in a session's commands into paths, within the session's capabilities.
//
// Without the capability to read, a script still reads what belongs to it: the scripts (*.crank) in and below its
// directory, the disks that were saved with it (NAME.disks), and anything in its lab's directory. Without the
// capability to write, its files go to a temporary directory, so that `eject n1 old` followed by `load n1 old` works
// everywhere. A played script has both capabilities, but only below its folder and the working directory.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "base/result.h"
#include "platform/temp_directory.h"
#include "session/capabilities.h"

namespace orrery::course {

class ScriptFiles {
 public:
  // Looks among the files written so far, then next to the script, then in the working directory.
  Result<std::string> to_read(const std::string& name, const std::string& script,
                              const Capabilities& capabilities) const;
  Result<std::string> to_write(const std::string& name, const std::string& script,
                               const Capabilities& capabilities);
  // Called once `path`, which to_write() returned, has been written.
  void note_written(const std::string& name, const std::string& path) { written_[name] = path; }
  bool has_written(const std::string& name) const { return written_.contains(name); }

  // Notes that the file holds a state of the run with this number (Interpreter::timelines()).
  void note_run_in(const std::string& path, std::uint64_t run);
  bool holds_run(const std::string& path, std::uint64_t run) const;

  // The names whose content went to a temporary directory.
  std::vector<std::string> diverted() const;

 private:
  std::map<std::string, std::string> written_;  // name: path
  std::map<std::string, std::uint64_t> runs_;   // by resolved path
  // Copies of a session share the directory. Every write gets a new name in it, so they never disturb each other.
  std::shared_ptr<platform::TempDirectory> scratch_;
  std::shared_ptr<std::size_t> scratch_entries_;
};

// Whether the script is one of those in the `labs` folder that comes with Orrery.
bool is_in_built_in_lab(const std::string& script);

}  // namespace orrery::course
