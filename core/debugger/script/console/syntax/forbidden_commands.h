// Reads the words of a lab's `forbid` line: commands, subcommands such as `lease revoke`, flags and `rewind`.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace orrery::script {

// One entry for each thing that is forbidden: "crash", "--bug" or "lease revoke". Unknown words are entries too.
// A subcommand that is also a command, as in `user delete`, counts as a subcommand only if both words are in quotes.
std::vector<std::string> forbidden_in(std::string_view line);

// Whether an entry of forbidden_in() is a command, a subcommand, a flag or `rewind`.
bool can_be_forbidden(std::string_view entry);

}  // namespace orrery::script
