#include "script/console/syntax/completion.h"

#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "compat/bug_switches.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/matcher.h"
#include "script/language/expression/expression_terms.h"
#include "why/question/question.h"

namespace orrery::script {

namespace {

using Completions = std::vector<std::string>;

void add(Completions& to, const Completions& more) {
  to.insert(to.end(), more.begin(), more.end());
}

std::size_t word_begin(std::string_view line, std::string_view separators) {
  const std::size_t at = line.find_last_of(separators);
  return at == std::string_view::npos ? 0 : at + 1;
}

Completions links(const CompletionNames& names) {
  Completions parties = names.members;
  add(parties, names.clients);
  Completions out;
  for (const std::string& from : parties) {
    for (const std::string& to : parties) {
      if (from != to) out.push_back(text("{}->{}", from, to));
    }
  }
  return out;
}

Completions command_names(bool only_calls = false) {
  Completions out;
  for (const CommandRow& row : command_table()) {
    if (row.is_call || !only_calls) out.emplace_back(row.name);
  }
  return out;
}

Completions bug_names() {
  Completions out;
  for (const server::BugRow& row : server::bug_table()) out.emplace_back(row.name);
  return out;
}

Completions candidates_for(std::string_view placeholder, const CompletionNames& names) {
  if (placeholder == "MEMBER") return names.members;
  if (placeholder == "CLIENT") return names.clients;
  if (placeholder == "WATCH") return names.watches;
  if (placeholder == "LINK") return links(names);
  if (placeholder == "LANE") return names.lanes;
  if (placeholder == "TIMER") return names.timers;
  if (placeholder == "POINT") return names.points;
  if (placeholder == "ASPECT") return names.aspects;
  if (placeholder == "TYPE") return names.types;
  if (placeholder == "VERSION") return names.versions;
  if (placeholder == "PRESET") {
    const auto presets = server::preset_names();
    return {presets.begin(), presets.end()};
  }
  if (placeholder == "EVENT") return {"committed", "elected", "proposed", "received"};
  if (placeholder == "BUGS") return bug_names();
  if (placeholder == "COMMAND") return command_names();
  Completions out;
  if (placeholder == "PARTY" || placeholder == "GROUPS") {
    out = names.members;
    add(out, names.clients);
  }
  return out;
}

// The candidates for the placeholder NAME, whose meaning depends on the command.
Completions named(std::string_view command, const CompletionNames& names) {
  if (command == "switch") return names.branches;
  if (command == "jump" || command == "marks") return names.marks;
  if (command == "forget") return names.invariants;
  return {};
}

bool has_expression(const CommandRow& row) {
  return row.usage.contains("CONDITION") || row.usage.contains("ASSERTION") || row.usage == "EXPR";
}

Completions expression_completions(const CompletionNames& names) {
  Completions out = names.members;
  add(out, names.clients);
  add(out, names.watches);
  add(out, {"all", "any", "and", "or", "not", "in", "eventually", "within", "true", "false"});
  for (const TermRow& row : term_table()) out.emplace_back(row.name);
  return out;
}

// Keeps the candidates that start with the word under the cursor, sorted.
Completion finish(std::string_view line, std::size_t begin, Completions words, std::string hint) {
  const std::string_view typed = line.substr(begin);
  std::erase_if(words, [&](const std::string& one) { return !one.starts_with(typed); });
  std::ranges::sort(words);
  const auto repeated = std::ranges::unique(words);
  words.erase(repeated.begin(), repeated.end());
  return {.begin = begin, .words = std::move(words), .hint = std::move(hint)};
}

// The words of the forms of `why`. After "not", a condition may follow.
Completion complete_question(std::string_view line, std::size_t offset,
                             const CompletionNames& names) {
  const std::vector<std::string_view> typed =
      split_fields(line.substr(offset, word_begin(line, " \t") - offset));
  const bool is_condition = !typed.empty() && typed.front() == "not";
  Completions words = is_condition ? expression_completions(names) : names.members;
  add(words, names.watches);
  if (typed.empty()) add(words, {"no", "not", "still"});
  if (typed.empty() || typed.back() == "no" || typed.back() == "not" || typed.back() == "still")
    add(words, explain::topic_nouns());
  return finish(line, word_begin(line, is_condition ? " \t.()[],@+<>=" : " \t"), std::move(words),
                "a question in words, a step number, a thing or an action");
}

// requires: the command's name ends before `offset`
Completion complete_arguments(std::string_view line, const CommandRow& row, std::size_t offset,
                              const CompletionNames& names) {
  const std::size_t begin = word_begin(line, " \t");
  const SourceLine before{.file = {}, .number = 1, .text = std::string(line.substr(0, begin))};
  Scanner scanner(before, offset);
  Matcher matcher(scanner, row);
  if (line.substr(begin).starts_with('-')) return finish(line, begin, matcher.flag_names(), "");
  if (row.name == "why") return complete_question(line, offset, names);
  // Only the set of expected words matters, not whether the line matches.
  (void)matcher.match();
  const Expected& expected = matcher.expected();
  Completions words = expected.words;
  bool in_expression = has_expression(row);
  for (const std::string& placeholder : expected.placeholders) {
    in_expression = in_expression && (is_expression(placeholder) || placeholder == "EVENT");
    add(words, placeholder == "NAME" ? named(row.name, names) : candidates_for(placeholder, names));
  }
  if (!in_expression) return finish(line, begin, std::move(words), to_text(expected));
  add(words, expression_completions(names));
  return finish(line, word_begin(line, " \t.()[],@+-<>="), std::move(words), to_text(expected));
}

}  // namespace

Completion complete(std::string_view line, const CompletionNames& names) {
  const SourceLine whole{.file = {}, .number = 1, .text = std::string(line)};
  Scanner scanner(whole);
  const bool names_client = scanner.peek() == "as" && scanner.offset() + 2 < line.size();
  if (names_client) {
    scanner.skip();
    scanner.skip();
  }
  const std::size_t at = scanner.offset();
  const std::string_view name = scanner.peek();
  const bool is_whole = at + name.size() < line.size();
  if (!is_whole) return finish(line, at, command_names(names_client), "a command");
  const CommandRow* row = find_command(name);
  if (row == nullptr) return {.begin = line.size(), .words = {}, .hint = "no such command"};
  return complete_arguments(line, *row, at + name.size(), names);
}

}  // namespace orrery::script
