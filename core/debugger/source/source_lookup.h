// Finds files, functions and lines in the embedded sources, by the names that users type.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"
#include "debugger/source/source_file.h"

namespace orrery::debugger {

// Null if no embedded file has this path. A file is read when it is first asked for.
const SourceFile* source_file(std::string_view path);
// The shortest end of the path that names no other file: "replication.cc", but "raft/membership.cc".
std::string short_file_name(std::string_view path);
// For example "replication.cc:237".
std::string to_text(const SourceSite& site);

// Accepts FILE, FILE:LINE, or the name of a function or type. Any end of a path will do for FILE.
Result<SourcePlace> find_place(std::string_view name);
// Where a name that stands in the file `from` may be defined, the most likely place first.
std::vector<SourcePlace> definitions_of(std::string_view name, const SourceFile& from);
// The functions, types and files whose names contain the text, in any letter case. Shorter names come first.
std::vector<SourcePlace> search_source(std::string_view part);
// The line that tests the bug's switch. `bug` is its name in the bug table. Errors: NotFound.
Result<SourcePlace> find_bug_line(std::string_view bug);
// The statement at FILE:LINE, or the function that is headed there. The error names the nearest one.
Result<SourceSite> find_site(std::string_view file_and_line);
Result<SourceSite> site_of(const SourcePlace& place);
// Fails with the cause if the line is in a function that the build could not add probes to.
Result<void> check_has_probes(const SourcePlace& place);

}  // namespace orrery::debugger
