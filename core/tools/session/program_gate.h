// ProgramGate stands between a session's interpreter and the processes of its external nodes, and lets only those
// programs start that the capabilities allow. A saved run names its program, so without the gate the first new step in
// a received run would execute a stranger's command line.
#pragma once

#include <set>
#include <string>

#include "base/progress_callback.h"
#include "session/add_ons.h"
#include "session/capabilities.h"

namespace orrery::course {

class ProgramGate {
 public:
  ProgramGate();

  // Valid as long as the gate is.
  sim::ExternalNodeInterface programs();

  void approve(const std::string& program) { admitted_.insert(program); }
  // Builds the program, if Orrery does that. The running build stays in use, so the debugger survives a compiler error.
  Result<void> build(const std::string& program, const ProgressCallback& progress_callback);

  // Brackets one command. `program` is the one that the run has before it, and is empty if the command replaces the
  // run.
  void begin_command(const Capabilities& capabilities, std::string program);
  void end_command();

  // Fails unless the last command's capabilities allow the program, or the user does when asked.
  Result<void> admit(const std::string& program);

 private:
  Result<void> admit_silently(const std::string& program);

  ProgramLauncher launcher_;
  Capabilities capabilities_;
  bool is_in_command_ = false;
  bool was_declined_ = false;  // so that one command asks once
  std::string program_before_;
  std::set<std::string> admitted_;
};

// Notes in the user's data directory that they have started this program in the working directory, so that their own
// saved runs continue without a question. A failure only costs that question, so it is not reported.
void remember_own_program(const std::string& program);
bool is_own_program(const std::string& program);
// The name under which a student's function is approved. It differs for every version of the file.
std::string function_program(const std::string& path, const std::string& source);

}  // namespace orrery::course
