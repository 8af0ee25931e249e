// Shell text: where quotes, comments and commands end in a line that was written for a shell.
//   used by: shell.cc      uses: scanner.h
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "script/language/text/source_location.h"

namespace orrery::lang {

// Does the line say by "\" at its end, or by a quote that is still open, that it goes on?
bool goes_on(std::string_view line);
// Without each "\" and line break.
std::string joined_lines(std::string_view lines);
// Of "A=1; etcdctl get $A && etcdctl get b": three.
std::vector<SourceLine> commands_of(const SourceLine& line);
// The length of NAME in "NAME=value"; 0 = the word gives no variable a value.
std::size_t assigned_name(std::string_view word);
// Its characters as they stand in a word of the command language, between "..." or without quotes.
std::string in_quotes(std::string_view value);
std::string without_quotes(std::string_view value);
// The same in a line that is still to be read as a shell does.
std::string for_shell(std::string_view value, bool in_quotes);

}  // namespace orrery::lang
