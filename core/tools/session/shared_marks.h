// Takes a run's marks into a page that others will read. Such a page has only the current branch.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"
#include "script/console/debugger/marks.h"
#include "script/runs/saved_run.h"

namespace orrery::course {

using SharedMarks = std::vector<script::TimelineMark>;

// The marks on the timeline's current branch, in time order.
SharedMarks marks_on_branch(const sim::Timeline& timeline, const script::MarkSet& marks);
// Free text cannot be anonymized, so a run with pseudonyms keeps only the steps and views of its marks.
SharedMarks without_words(const SharedMarks& marks);
// Those of the branch that was current when the file was saved. `timeline` is its replay.
Result<SharedMarks> marks_saved_in(const std::string& file, const sim::Timeline& timeline);
// The element of a page that holds the run of one branch, with these marks.
std::string embed_marked_run(script::SavedRun run, const SharedMarks& marks);
// The step of the first mark that was made to be shown, or else of the first mark, or else 0.
std::size_t first_marked_step(const SharedMarks& marks);
// The attributes that tell the web app where a shared run opens. If a slide is there, it presents the marks.
std::string opening_attributes(std::size_t at, const SharedMarks& marks);

}  // namespace orrery::course
