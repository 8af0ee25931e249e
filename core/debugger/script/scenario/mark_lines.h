// Keeps a run's marks and the `mark` lines of its scenario in agreement. The marks are the truth, except that an edit
// may add, change or delete such a line.
#pragma once

#include <cstddef>

#include "script/scenario/line.h"

namespace orrery::scenario {

// Gives each mark on the current branch one line, below the line that took its step, and removes all others.
void spell_marks(const script::Interpreter& run, UserLines& lines);

// One branch before and after an edit. The cursors of the timelines may be on any branch.
struct EditedBranch {
  sim::BranchId no;
  const sim::Timeline& old_timeline;
  const UserLines& old_lines;
  const sim::Timeline& timeline;
  const UserLines& lines;
  std::size_t common;  // the steps that the edit has left alone
};

// Moves each mark of the branch to where its event happens now. A mark is removed only with its own line.
void move_marks(const EditedBranch& edit, script::MarkSet& marks);

// Takes back what an edit did to the marks, which were `before` and `after` it. They are `present` when it is undone,
// and `marks` has them on the restored steps. Titles and notes that were written since the edit stay.
void restore_marks(const script::MarkSet& before, const script::MarkSet& after,
                   const script::MarkSet& present, script::MarkSet& marks);

}  // namespace orrery::scenario
