#include "script/console/syntax/forbidden_commands.h"

#include <algorithm>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/syntax/command_table.h"

namespace orrery::script {

namespace {

// Placeholders are in upper case, and the other words of a usage line are keywords.
bool is_subcommand_of(std::string_view command, std::string_view word) {
  const CommandRow* row = find_command(command);
  return row != nullptr && word.front() >= 'a' && word.front() <= 'z' &&
         std::ranges::count(split_fields(row->usage, " ()[]|"), word) > 0;
}

void add_forbidden_words(std::string_view words, bool is_quoted, std::vector<std::string>& out) {
  std::string_view command;
  for (const std::string_view word : split_fields(words)) {
    const bool is_command = find_command(word) != nullptr;
    if ((is_quoted || !is_command) && !command.empty() && is_subcommand_of(command, word)) {
      if (out.back() == command) out.pop_back();
      out.push_back(text("{} {}", command, word));
      continue;
    }
    out.emplace_back(word);
    command = is_command ? word : "";
  }
}

}  // namespace

std::vector<std::string> forbidden_in(std::string_view line) {
  std::vector<std::string> out;
  for (bool is_quoted = false; !line.empty(); is_quoted = !is_quoted) {
    const std::size_t quote = std::min(line.find('"'), line.size());
    add_forbidden_words(line.substr(0, quote), is_quoted, out);
    line.remove_prefix(std::min(quote + 1, line.size()));
  }
  return out;
}

bool can_be_forbidden(std::string_view entry) {
  return entry.starts_with("--") || entry == "rewind" ||
         find_command(entry.substr(0, entry.find(' '))) != nullptr;
}

}  // namespace orrery::script
