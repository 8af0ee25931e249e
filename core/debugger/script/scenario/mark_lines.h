// Keeps a run's marks and the `mark` lines of its scenario in agreement. The marks are the truth, except that an edit
// may add, change or delete such a line.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "script/scenario/line.h"

namespace orrery::trace {
class FactRecord;
}  // namespace orrery::trace

namespace orrery::scenario {

struct EditedBranch;

// What `mark` lines mean, by their text and position. Finding that out takes a replay, and it holds until an edit.
using MeantMarks = std::map<std::pair<std::string, std::size_t>, script::TimelineMark>;

// Gives each mark on the current branch one line, below the line that took its step, and removes all others. A line
// that means its mark stays as it was written.
void spell_marks(const script::Interpreter& run, UserLines& lines, MeantMarks& known,
                 trace::FactRecord& record);

// Takes the marks that commands have made to the facts that they name, and returns those marks.
// requires: the lines are those of the current branch
std::vector<script::TimelineMark> place_marks(script::Interpreter& run, const UserLines& lines,
                                              trace::FactRecord& record);

// Moves the branch's own marks with an edit. If the user has edited this branch, its `mark` lines count too: a mark is
// removed only with its own line. `record` ends as that of the edited run.
void move_marks(const EditedBranch& edit, bool has_edited_lines, script::MarkSet& marks,
                trace::FactRecord& record);

// The marks of a run, and the digest of the world at each, by which a later run knows whether they still fit it.
struct KeptMarks {
  KeptMarks() = default;
  explicit KeptMarks(const script::Interpreter& run);

  script::MarkSet marks;
  std::map<std::string, std::uint64_t> digests;
};

// Takes back what an edit did to the marks, which were `before` and `after` it. They are `present` when it is undone,
// and the run has them on the restored steps. Titles and notes that were written since the edit stay.
void restore_marks(const KeptMarks& before, const script::MarkSet& after,
                   const script::MarkSet& present, script::Interpreter& run);

}  // namespace orrery::scenario
