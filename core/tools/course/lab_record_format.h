// Reads and writes lab records, either as one JSON object for all labs or as a script for one lab
// (RECORD.md). The JSON is flat, with one fact per key ("first-watch 2 lines"). The script
// form lists each part's lines under "# Part 2", like a lab's own script.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "base/result.h"
#include "course/lab_record.h"

namespace orrery::course {

// The first line of a record in the form of a script.
inline constexpr std::string_view kRecordHeading =
    "# What was done in a lab, part by part: `orrery grade` looks at it.";

struct RecordText {
  std::string student = {};
  std::map<std::string, PartRecords> labs = {};  // by name; a script without one uses ""
  std::map<std::string, std::string> more = {};  // unknown keys from later releases, as JSON
};

// Parses either form, accepting a byte-order mark, UTF-16 and any line endings. Errors: Syntax.
Result<RecordText> read_record(const std::string& file, std::string_view bytes);
std::string to_json(const RecordText& record);
// Formats one lab's records.
std::string to_script(const std::string& lab, const std::string& student, const PartRecords& parts);

}  // namespace orrery::course
