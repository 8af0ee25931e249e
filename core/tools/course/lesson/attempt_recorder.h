// AttemptRecorder writes a student's attempt at a part into their record, so that replaying it leads to where they are.
//
// Only looking adds nothing. An answer that is repeated from an earlier attempt, a replayed attempt and a move of the
// cursor without a command are all written just before the next line that the student gives.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "course/lab_record.h"
#include "course/lesson/task_state.h"

namespace orrery::course {

class AttemptRecorder {
 public:
  explicit AttemptRecorder(LabRecord record) : record_(std::move(record)) {}

  LabRecord& record() { return record_; }
  const LabRecord& record() const { return record_; }

  // The attempt that the run on screen comes from.
  const Attempt& attempt() const {
    return now_.replayed.commands.empty() ? record_.current() : now_.replayed;
  }

  // Begins an attempt at the lab's current part.
  void begin(const LabProgress& lab);
  // The lines so far lead to this place.
  void stand_at(RunPlace place) { now_.place = std::move(place); }
  // The next line continues the attempt, or else a copy of it.
  void take_over(Attempt replayed, bool continues);

  // These take a line that does not change the run, such as an answer.
  void add(const std::string& line);
  void add_later(std::string line) { now_.pending.push_back(std::move(line)); }
  // Adds the lines that move the cursor to this place.
  void move_to(const RunPlace& place);
  // Adds a command that has just run. `is_exact` says that replaying it reaches the same state.
  void add_command(const std::string& line, const sim::Timeline& run, bool is_exact);

  // Whether the attempt has a command, and not only answers and hints.
  bool has_acts() const { return now_.has_commands || !now_.replayed.commands.empty(); }

  // Writes the record, with the cursor at `cursor` if the student has given a command since the attempt began.
  Result<void> save(const std::optional<RunPlace>& cursor);

 private:
  void add_pending();

  struct Progress {
    std::vector<std::string> pending = {};
    Attempt replayed = {};
    bool continues_replayed = false;
    bool has_commands = false;
    bool is_exact = true;
    RunPlace place = {};
    std::string end = {};  // end_of() at `place`; empty if it is not known
    bool is_end_due = false;
  };

  LabRecord record_;
  Progress now_;
};

}  // namespace orrery::course
