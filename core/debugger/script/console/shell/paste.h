// Turns text that was typed, inserted or pasted into lines of a script, which mean the same wherever they are played.
// Every prompt reads its input with TranscriptReader and Shell. The terminal then runs each command at once, and the
// others use read_paste(), so that nothing runs unless the whole text is understood.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace orrery::script {

class Shell;
struct Command;

// Where the text was entered, which decides what a line without a shell's prompt means.
enum class InputPlace : std::uint8_t {
  Script,    // the argument of a script's `scenario insert`: the command language alone
  Debugger,  // any prompt: a line that starts with etcdctl follows a shell's rules
  OldRun,  // the terminal's prompt in an old run, where a new line needs the mark of syntax/as_etcdctl.h
};

struct InputContext {
  InputPlace place = InputPlace::Debugger;
  std::uint32_t members = 3;
  bool is_in_scenario = false;                  // the text is the argument of `scenario`
  std::optional<std::uint64_t> empty_run = {};  // as in Shell::read()
  bool has_auth = false;                        // the cluster has authentication enabled
  bool keeps_results = true;                    // pasted output becomes lines (pasted_results.h)
};

struct PastedLine {
  std::string text;
  std::string error = {};    // why it is marked; `text` is then as the user gave it
  bool is_doubtful = false;  // it may be output, or a command
};

struct Paste {
  std::vector<PastedLine> lines;   // commands and comments
  std::vector<std::string> notes;  // what was left out or replaced

  // The first marked line, and why it is.
  Result<void> check() const;
};

// The variables that the text sets stay in `shell`.
Paste read_paste(std::string_view pasted, Shell& shell, InputContext context);
Paste read_paste(std::string_view pasted, InputContext context);

// Gives a parsed command the meaning that it has at this prompt, and returns notes for the user. The text of
// `scenario insert` and `scenario edit` becomes lines of a script.
// Errors: a flag of another subcommand, which scripts have always ignored, or a marked line in that text.
Result<std::vector<std::string>> apply_prompt_rules(Command& command, const Shell& shell,
                                                    InputContext context);

// Some terminals and editors end a line with a carriage return alone. One inside quotes is data, and stays.
std::string with_line_feeds(std::string_view lines);

// Several lines come as one quoted word, with \n between them.
std::string unquoted_lines(const std::string& argument);

}  // namespace orrery::script
