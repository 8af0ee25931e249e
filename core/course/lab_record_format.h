// RecordText: a record as text: of all labs in one object of JSON, or of one lab as a script (docs/formats/record.md).
//   used by: lab_record.cc    uses: script/language/script.h, auth's JSON reader
//   ideas:   a member of the object is one fact ("first-watch 2 lines"), so that no nesting is needed, and an older
//            release reads what it knows. A script has the lines of a part below "# Part 2", as a lab's own script has.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "base/result.h"
#include "course/lab_record.h"

namespace orrery::lab {

struct RecordText {
  std::string student = {};
  std::map<std::string, PartRecords> labs =
      {};  // by name; of a script that doesn't say it, under an empty one
  std::map<std::string, std::string> more = {};  // what a later release may have added, as JSON
};

// Either form, as people save it: with a byte-order mark, in UTF-16, with any line ends. Errors: Syntax.
Result<RecordText> read_record(const std::string& file, std::string_view bytes);
std::string to_json(const RecordText& record);
// Of one lab.
std::string to_script(const std::string& lab, const std::string& student, const PartRecords& parts);

}  // namespace orrery::lab
