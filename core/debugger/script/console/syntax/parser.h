// Parses lines of the command language into commands. A line has the form ["as" CLIENT ":"] NAME ARGUMENTS, and the
// command table defines the arguments. Some commands continue on the following lines (Block in command_table.h), so a
// caller that reads line by line must consult block_of().
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "script/console/syntax/command.h"
#include "script/console/syntax/command_table.h"
#include "script/language/text/source_location.h"

namespace orrery::script {

// Whether the line has only whitespace or a comment.
bool is_empty_line(const SourceLine& line);

// The command table's row for the line's command, or null if there is none.
const CommandRow* row_of(const SourceLine& line);
// The kind of block that follows the line's command. None if the line does not parse.
Block block_of(const SourceLine& line);

// Collects the lines that follow a command until its block is complete.
class BlockParser {
 public:
  explicit BlockParser(Block block) : block_(block) {}

  bool is_whole() const;
  void take(SourceLine line);

  const std::vector<SourceLine>& all() const { return all_; }

 private:
  Block block_;
  std::size_t section_ = 0;  // the section of the next line
  std::vector<SourceLine> all_;
};

// requires: !is_empty_line(line), and the block is complete or the file has ended
Result<Command> parse_command(const SourceLine& line, const std::vector<SourceLine>& block = {});
// Whether parse_command() accepts the line without a block.
bool is_valid_command(const SourceLine& line);
// Parses a string that holds one command and its block, as buttons and labs supply.
Result<Command> parse_command_text(std::string_view file, std::string_view text);

// The first line that a command such as `repeat` runs, or nothing if `body` nests none.
std::optional<CommandBody> nested_command(const CommandBody& body);
// The command that a line with `quietly` runs. Any other command is returned as it is.
CommandBody without_quietly(const CommandBody& body);

}  // namespace orrery::script
