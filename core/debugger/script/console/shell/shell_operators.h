// Finds shell operators (redirections, pipes and command separators) in a line. Taking one for an argument is
// dangerous: `del /a >/dev/null` would delete a range. The prompt honors operators (shell.h). Everywhere else, typed
// lines and scripts are checked with refuse_shell_syntax(). Lines that Orrery stored in saved runs and lab records
// are never checked, because they do not quote such words.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "script/language/text/source_location.h"

namespace orrery::script {

struct Script;

struct ShellOperator {
  std::size_t begin = 0;  // includes a leading file descriptor, as in "2>"
  std::size_t end = 0;
  std::string_view sign;  // without the descriptor; "#" starts a comment
  char descriptor = '\0';
};

// The operators that a shell would see, up to and including a comment. Links ("n1->n2"), expressions and the
// comparisons and separators of a one-line txn are the command language's own and are left out.
std::vector<ShellOperator> operators_of(const SourceLine& line);

// Whether a line of the command language has an argument that was evidently meant for a shell. This is narrower than
// operators_of(), so that values such as <html> and a|b stay values.
bool has_shell_syntax(const SourceLine& line);
// Errors: Syntax, naming the first such argument.
Result<void> refuse_shell_syntax(const SourceLine& line);
Result<void> refuse_shell_syntax(const Script& script);
// Quotes every such argument, for a generated line that will be checked when it is read.
std::string with_shell_syntax_quoted(std::string line);

// Like word_text(), and also quotes a word that would be taken for shell syntax.
std::string argument_word(std::string_view raw);

}  // namespace orrery::script
