// LeftRuns keeps each run that the console leaves unsaved, at `quit` or at a command that starts another run, as a file
// in the user's data directory. The newest few are kept, and only their owner can read them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>

#include "script/console/syntax/command.h"
#include "session/file_session.h"

namespace orrery::cli {

class LeftRuns {
 public:
  // The session's present run counts as saved. requires: `session` outlives this object
  LeftRuns(const course::FileSession& session, bool is_interactive);

  void before(const script::Command& command);
  void after(const script::Command& command, bool has_failed);
  // Keeps the present run, if it has steps that no file has.
  void keep();

 private:
  // The run's number, and a count that grows with its steps and marks.
  using Extent = std::pair<std::uint64_t, std::size_t>;
  Extent extent() const;

  const course::FileSession& session_;
  bool is_interactive_;
  Extent saved_;
};

}  // namespace orrery::cli
