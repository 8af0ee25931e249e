// Combines lab records. Saving, opening and uploading a record all go through here, so that none of them loses work.
//
// An attempt is identified by its number, its variant of the lab and its lines. A version that continues another one
// replaces it, and two versions that have diverged both stay.
//   invariant: the result does not depend on the order of the records, or on how often each is given.
//   invariant: no first answer and no line of an attempt is lost, so the result earns no less than either record.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "base/result.h"
#include "course/lab_record.h"
#include "course/lab_record_format.h"

namespace orrery::course {

// `part` counts from 0.
PartRecord combine(std::size_t part, PartRecord one, PartRecord other);
PartRecords combine(PartRecords one, PartRecords other);
// Errors: InvalidArgument, if the records name different students.
Result<RecordText> combine(RecordText one, RecordText other);

// A record as it is stored, in any format. No bytes mean no work.
struct StoredRecord {
  std::string name;  // for error messages
  std::string bytes;
  bool is_own =
      false;  // it comes from the student's own storage, whichever ID they had when it was written
};

// Reads and combines the records of `student`, or else of the student whom they name. Errors: those of read_record(),
// and InvalidArgument for another student's record.
Result<RecordText> combine_stored(const std::vector<StoredRecord>& records,
                                  const std::string& student = {});

// Drops the other labs' work. Work that names no lab, as a script in the first format, is taken to be this lab's.
RecordText only_lab(RecordText record, const std::string& lab);

}  // namespace orrery::course
