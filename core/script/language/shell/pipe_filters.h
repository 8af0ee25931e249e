// Implements the pipelines and command substitutions that etcd's documentation applies to etcdctl's output, such as
// `$(etcdctl ... | grep -o '"revision":[0-9]*')`.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "script/language/text/source_location.h"

namespace orrery::script {

// A command substitution: a nested command that is replaced by its output.
struct CommandSubstitution {
  std::size_t begin = 0;
  std::size_t length = 0;  // including the $( ) or the backquotes
  SourceLine command;
  bool is_quoted = false;  // it is inside double quotes
};
// The first command substitution in the line, if any.
std::optional<CommandSubstitution> inner_command(const SourceLine& line);

// Applies one filter: grep (-o, -v), cut (-d, -f), head or tail (-n), or awk '{print $2}'.
Result<std::string> filtered(const std::string& answer, const SourceLine& program);

}  // namespace orrery::script
