// Finds the boundaries of quotes, comments and commands in a line of shell syntax.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "script/language/text/source_location.h"

namespace orrery::lang {

// Whether the line continues, because of a trailing "\" or an open quote.
bool goes_on(std::string_view line);
// Without each "\" and line break.
std::string joined_lines(std::string_view lines);
// Of "A=1; etcdctl get $A && etcdctl get b": three.
std::vector<SourceLine> commands_of(const SourceLine& line);
// The length of NAME in "NAME=value", or 0 if the word is not an assignment.
std::size_t assigned_name(std::string_view word);
// Escapes the value for use in a word of the command language, inside "..." or unquoted.
std::string in_quotes(std::string_view value);
std::string without_quotes(std::string_view value);
// The same, for a line that has yet to be parsed as shell syntax.
std::string for_shell(std::string_view value, bool in_quotes);

}  // namespace orrery::lang
