#include "gui/session/suggestions.h"

#include <algorithm>
#include <array>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/syntax/command_table.h"

namespace orrery::gui {
namespace {

constexpr std::size_t kMaxSuggestions = 7;

struct SuggestedKeyword {
  std::string_view command;  // empty = any
  std::string_view word;
  std::string_view meaning;
};

// The words that are suggested first, in this order.
constexpr std::array kSuggestedKeywords{
    SuggestedKeyword{"crash", "for", "restart it after 2 s"},
    SuggestedKeyword{"stop", "for", "restart it after 2 s"},
    SuggestedKeyword{"", "for", "end it after 2 s"},
    SuggestedKeyword{"crash", "at", "at a failpoint"},
    SuggestedKeyword{"crash", "keep", "choose the writes that survive"},
};

std::string first_clause(std::string_view help) {
  for (const std::string_view end : {". ", "; ", ", ", ": ", " ("})
    help = help.substr(0, help.find(end));
  std::string out(help);
  std::erase(out, '`');
  return out;
}

// Null until the command's name is whole.
const script::CommandRow* typed_command(std::string_view head) {
  const std::vector<std::string_view> words = split_fields(head);
  const std::size_t name = !words.empty() && words.front() == "as" ? 2 : 0;
  return name < words.size() ? script::find_command(words[name]) : nullptr;
}

std::string flag_meaning(const script::CommandRow& command, std::string_view word) {
  for (const auto flags : {command.flags, script::client_flags()}) {
    for (const script::FlagRow& flag : flags) {
      if (word == text("--{}", flag.name)) return first_clause(flag.help);
    }
  }
  return {};
}

// The command table lists the everyday commands first.
void add_commands(const std::string& head, const std::vector<std::string>& names,
                  std::vector<Suggestion>& out) {
  for (const script::CommandRow& row : script::command_table()) {
    if (std::ranges::count(names, row.name) > 0)
      out.push_back({text("{}{} ", head, row.name), first_clause(row.help)});
  }
}

void add_continuations(const std::string& head, std::vector<std::string> words,
                       std::vector<Suggestion>& out) {
  const script::CommandRow* command = typed_command(head);
  if (command == nullptr) return add_commands(head, words, out);
  for (const SuggestedKeyword& one : kSuggestedKeywords) {
    const bool applies = one.command.empty() || one.command == command->name;
    if (!applies || std::erase(words, one.word) == 0) continue;
    out.push_back(
        {text("{}{} {}", head, one.word, one.word == "for" ? "2s" : ""), std::string(one.meaning)});
  }
  for (const std::string& word : words)
    out.push_back({head + word + " ", flag_meaning(*command, word)});
}

}  // namespace

Suggestions suggestions_for(std::string_view typed, const script::CompletionNames& names) {
  Suggestions out;
  if (trimmed(typed).empty() || typed.contains('\n')) return out;
  script::Completion found = script::complete(typed, names);
  const bool is_whole = std::erase(found.words, typed.substr(found.begin)) > 0;
  if (is_whole) {
    const std::string head = std::string(typed) + " ";
    add_continuations(head, script::complete(head, names).words, out.rows);
  }
  add_continuations(std::string(typed.substr(0, found.begin)), std::move(found.words), out.rows);
  if (out.rows.size() > kMaxSuggestions) out.rows.resize(kMaxSuggestions);
  const script::CommandRow* command = typed_command(typed);
  if (out.rows.empty() && command != nullptr && !command->usage.empty())
    out.usage = text("{} {}", command->name, command->usage);
  return out;
}

}  // namespace orrery::gui
