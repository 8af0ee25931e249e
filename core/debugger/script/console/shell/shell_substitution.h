// Finds the command substitutions in a line of shell syntax, such as `$(etcdctl lease grant 60)`, and splits a line
// whose later commands depend on the effects of its earlier ones.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "script/console/shell/shell_pipeline.h"
#include "script/language/text/source_location.h"

namespace orrery::script {

// A nested command that is replaced by its output.
struct CommandSubstitution {
  std::size_t begin = 0;
  std::size_t length = 0;  // including the $( ) or the backquotes
  SourceLine command;
};
// The first command substitution in the line, if any.
std::optional<CommandSubstitution> inner_command(const SourceLine& line);

struct ListItem {
  RunsIf runs_if = RunsIf::Always;
  SourceLine line;
};
// Splits the line at ";", "&&" and "||" if it has a substitution or an assignment, because each part must then be
// expanded after the earlier ones have run. Any other line stays whole, so that an error in it runs nothing.
// A line that Ctrl-C stops here has no items, so that none of it runs.
// requires: here-documents are inlined (shell_input.h)
std::vector<ListItem> list_items(const SourceLine& line);

}  // namespace orrery::script
