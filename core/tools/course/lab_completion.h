// Decides from a student's record which parts of a lab are done. `orrery lab`, the start pages and the lab panels all
// show this progress. It reads only what the record says, so unlike a grade it replays nothing.
#pragma once

#include <vector>

#include "course/lab_progress.h"
#include "course/lab_record.h"

namespace orrery::course {

// `record` has the part's attempts in one edition of the lab.
bool is_part_done(const Part& part, const PartRecord& record);

// For each part, whether it was done in the lab's own edition.
std::vector<bool> parts_done(const LabProgress& lab, const LabRecord& record);

// The same for a map of the course, on which a lab that was finished in an earlier edition stays finished.
std::vector<bool> parts_done_on_map(const LabProgress& lab, const LabRecord& record);

}  // namespace orrery::course
