#include "script/console/shell/command_input.h"

#include <string_view>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/shell/password_prompt.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/unicode_lookalikes.h"
#include "script/language/text/scanner.h"

namespace orrery::script {
namespace {

// etcdctl reads whole lines, and needs the empty one that ends each of a transaction's three sections.
bool has_whole_txn(std::string_view input) {
  BlockParser block(Block::Txn);
  for (std::size_t end = input.find('\n'); end != std::string_view::npos && !block.is_whole();
       end = input.find('\n')) {
    block.take({.file = "", .number = 1, .text = std::string(trimmed(input.substr(0, end)))});
    input.remove_prefix(end + 1);
  }
  return block.is_whole();
}

}  // namespace

Result<Command> with_input(SourceLine source, const std::string& input) {
  const std::vector<SourceLine> lines = lines_of("standard input", input);
  if (block_of(source) == Block::Txn) {
    BlockParser block(Block::Txn);
    for (const SourceLine& line : lines) {
      if (!block.is_whole()) block.take(line);
    }
    return parse_command(source, block.all());
  }
  const CommandRow* row = row_of(source);
  const auto prompt = missing_password(source);
  auto as_typed = parse_command(source);
  if (prompt && !lines.empty()) {
    // Without a prompt, etcdctl reads the password with Scanf("%s").
    const std::vector<std::string_view> words = split_fields(lines.front().text);
    const bool reads_word = source.text.contains(" --interactive=false") && !words.empty();
    source.text = answered_line(source.text, *prompt,
                                reads_word ? std::string(words.front()) : lines.front().text);
  } else if (!as_typed && row != nullptr && row->name == "put") {
    source.text += " " + quoted(input);
  } else if (as_typed) {
    return fail_at(
        as_typed->place,
        "this command does not read standard input; only `txn` and `put KEY` (without a value) do");
  }
  return parse_command(source);
}

std::optional<InputRefusal> refusal_of_input(const ShellCommand& command) {
  constexpr int kInvalidInput = 3;
  constexpr int kWrongUse = 128;
  if (!command.line || !command.input || Scanner(*command.line).peek() != "etcdctl")
    return std::nullopt;
  if (block_of(*command.line) == Block::Txn && !has_whole_txn(*command.input)) {
    return InputRefusal{
        "Error: EOF\n",
        "nothing was sent: the comparisons, the success requests and the failure requests must "
        "each end with an empty line\n",
        kInvalidInput};
  }
  const CommandRow* row = row_of(*command.line);
  if (row == nullptr || row->name != "put" || !command.input->empty()) return std::nullopt;
  return InputRefusal{"Error: put command needs 1 argument and input from stdin or 2 arguments\n",
                      "", kWrongUse};
}

SourceLine block_line(Block block, SourceLine typed) {
  if (block == Block::Txn) typed.text = as_it_looks(typed.text).text;
  return typed;
}

}  // namespace orrery::script
