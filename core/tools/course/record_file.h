// Decides whether a file is a lab record, before anything is written over it. Any script or JSON object can be read as
// a record of no lab, so reading it proves nothing.
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"
#include "platform/output_file.h"

namespace orrery::course {

// Whether the text has the marks that Orrery has always put into a record. A record that is damaged, or that comes from
// a later release, has them too.
bool says_it_is_record(std::string_view bytes);
// Passes if the file is missing, is empty, says that it is a record, or is the user's usual record.
Result<void> check_record_file(const std::string& file);
// The same, and creates the file's folder.
Result<platform::OutputFile> record_output(const std::string& file);

}  // namespace orrery::course
