// Translates shell input into the command language, so that examples from etcd's documentation can be pasted at the
// prompt. It handles prompts, variables, comments, "\" continuations and example host names, and skips pasted sample
// output. Other lines pass through unchanged. Scripts are not translated, so "$" is literal in them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "script/language/shell/shell_command_translation.h"
#include "script/language/text/source_location.h"

namespace orrery::lang {

class Shell {
 public:
  // Whether the line starts with a shell prompt, a variable or a program, and so needs translation.
  static bool is_for_shell(const SourceLine& line);
  // A line that ends in "\" or inside quotes continues on the next one.
  static bool is_whole(const SourceLine& line);

  // `members` is the cluster size.
  // requires: the line is complete, or the input has ended
  Result<TranslatedCommand> read(const SourceLine& line, std::uint32_t members);
  // Remembers the last output, so that the same lines in pasted documentation are not taken for commands.
  void take_printed(std::string_view output);

 private:
  void take_own(SourceLine line, TranslatedCommand& out);
  Result<void> take(const SourceLine& command, TranslatedCommand& out);
  Result<SourceLine> expanded(const SourceLine& line) const;
  std::optional<std::string> value_of(std::string_view name) const;

  Variables variables_;
  ExampleHosts machines_{0};
  std::vector<std::string> printed_;  // the last answer, line by line
  std::uint32_t members_ = 0;
  bool after_prompt_ = false;  // the last command followed "$ ", so sample output may come next
};

}  // namespace orrery::lang
