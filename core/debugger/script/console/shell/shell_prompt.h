// Recognizes the prompts that a shell prints before a command and before its continuation lines.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace orrery::script {

// The length of the prompt that begins the line, such as "$ " or "[root@node1 ~]# ", or 0. A bare "#" does not count,
// because it may also begin a comment.
std::size_t prompt_length(std::string_view line);
// Whether the line begins with the prompt of PowerShell or of cmd.exe, such as "PS C:\etcd> ".
bool has_windows_prompt(std::string_view line);
// Rewrites a command for one of those as one for a POSIX shell: its program, variables, backslashes and continuation.
std::string as_posix_command(std::string_view line);
// The length of bash's "> " or zsh's "dquote> " at the start of a continuation line, or 0.
std::size_t continuation_prompt_length(std::string_view line);
// Whether the text starts with a program, an assignment or a built-in that the prompt knows as a shell's.
bool starts_shell_command(std::string_view line);
// Whether the line has etcdctl with a flag or a command anywhere in it.
bool invokes_etcdctl(std::string_view line);

}  // namespace orrery::script
