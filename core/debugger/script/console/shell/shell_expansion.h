// Expands the variables and escapes of one shell command, and rewrites it in the quoting of the command language, so
// that Scanner finds the words that a shell would pass. Any other expansion is an error.
#pragma once

#include <cstdint>

#include "base/result.h"
#include "script/console/shell/shell_command_translation.h"
#include "script/language/text/source_location.h"

namespace orrery::script {

enum class Quoting : std::uint8_t {
  Language,    // a console command, in which "\n" is a newline
  Shell,       // a program's arguments, in which "\n" is two characters
  HereString,  // the same, but always one word
};

// `members` is the cluster size, which gives $ENDPOINTS its default.
Result<SourceLine> expanded(const SourceLine& line, Quoting quoting, const Variables& variables,
                            std::uint32_t members);

// Whether the text refers to one of the variables.
bool mentions_variable(std::string_view line, const Variables& variables);

}  // namespace orrery::script
