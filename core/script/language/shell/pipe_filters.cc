#include "script/language/shell/pipe_filters.h"

#include <algorithm>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/language/shell/grep_pattern.h"
#include "script/language/text/scanner.h"

namespace orrery::script {

namespace {

constexpr std::size_t kLongestLine = 10'000;

// A filter's flags with their values, and its first positional argument.
struct Program {
  std::string name;
  std::string flags;  // each by its letter
  std::string fields = "1";
  std::string divider = "\t";
  std::string operand;
};

// "-o", "-f2", "-d ' '", "-n 3", "-3".
void take_flag(const std::vector<Word>& words, std::size_t& at, Program& out) {
  const std::string& word = words[at].text;
  const char letter = word[1];
  const bool has_value = letter == 'd' || letter == 'f' || letter == 'n';
  if (!has_value) {
    out.flags += word.substr(1);
    if (letter >= '0' && letter <= '9') out.fields = word.substr(1);
    return;
  }
  const std::string value = word.size() > 2         ? word.substr(2)
                            : at + 1 < words.size() ? words[++at].text
                                                    : "";
  (letter == 'd' ? out.divider : out.fields) = value;
}

Result<Program> program_of(const SourceLine& line) {
  const auto read = all_words(line);
  if (!read) return fail(read.error());
  const std::vector<Word>& words = *read;
  Program out;
  if (words.empty()) return fail_at(line.place(0), "expected a program after |");
  out.name = words.front().text;
  if (out.name == "head" || out.name == "tail") out.fields = "10";
  for (std::size_t at = 1; at < words.size() && out.operand.empty(); ++at) {
    if (words[at].text.size() > 1 && words[at].text.front() == '-') {
      take_flag(words, at, out);
    } else {
      out.operand = words[at].text;
    }
  }
  return out;
}

// The pattern's matches in a line, one per output line.
std::string matches(const LinePattern& pattern, const std::string& line) {
  std::string out;
  for (std::size_t at = 0; at <= line.size();) {
    const auto found = pattern.find(line, at);
    if (!found) break;
    if (found->second > 0) out += line.substr(found->first, found->second) + "\n";
    at = found->first + std::max<std::size_t>(found->second, 1);
  }
  return out;
}

Result<std::string> grep(const std::vector<SourceLine>& lines, const Program& program,
                         const TextPlace& place) {
  if (const auto other = program.flags.find_first_not_of("ovEe"); other != std::string::npos) {
    return fail_at(place, text("the built-in grep supports -o, -v and -E, not {}",
                               excerpt("-" + program.flags.substr(other, 1))));
  }
  const auto pattern = LinePattern::parse(program.operand);
  if (!pattern)
    return fail_at(place, "the built-in grep does not support ( ) { } or | in a pattern");
  const bool only_matches = program.flags.find('o') != std::string::npos;
  const bool inverts = program.flags.find('v') != std::string::npos;
  std::string out;
  for (const SourceLine& line : lines) {
    if (line.text.size() > kLongestLine) {
      return fail_at(
          place, text("the built-in grep supports lines of at most {} characters", kLongestLine));
    }
    if (only_matches) {
      out += matches(*pattern, line.text);
    } else if (pattern->find(line.text).has_value() != inverts) {
      out += line.text + "\n";
    }
  }
  return out;
}

std::string field_of(std::string_view line, std::string_view divider, std::size_t number) {
  for (std::size_t field = 1;; ++field) {
    const std::size_t end = divider.empty() ? line.npos : line.find(divider);
    if (field == number) return std::string(line.substr(0, end));
    if (end == line.npos) return {};
    line.remove_prefix(end + divider.size());
  }
}

// As in awk, a run of spaces is one separator.
std::string word_number(const SourceLine& line, std::size_t number) {
  Scanner scanner(line);
  for (std::size_t i = 1; i < number && !scanner.at_end(); ++i) scanner.skip();
  return std::string(scanner.peek());
}

std::string joined_texts(const std::vector<SourceLine>& lines, std::size_t begin, std::size_t end) {
  std::string out;
  for (std::size_t i = begin; i < end; ++i) out += lines[i].text + "\n";
  return out;
}

// Parses the command substitution that opens at `at`. Returns nothing if it is not closed.
std::optional<CommandSubstitution> substitution_at(const SourceLine& line, std::size_t at,
                                                   bool is_quoted) {
  const std::string_view from = line.text;
  const std::size_t begin = at + (from[at] == '`' ? 1U : 2U);
  const char close = from[at] == '`' ? '`' : ')';
  std::size_t end = begin;
  while (end < from.size() && from[end] != close) {
    end = is_quote(from[end]) ? behind_quotes(from, end) : end + 1;
  }
  if (end == from.size()) return std::nullopt;
  return CommandSubstitution{.begin = at,
                             .length = end + 1 - at,
                             .command = line.part(begin, end - begin),
                             .is_quoted = is_quoted};
}

}  // namespace

std::optional<CommandSubstitution> inner_command(const SourceLine& line) {
  const std::string_view from = line.text;
  bool is_quoted = false;
  for (std::size_t at = 0; at < from.size(); ++at) {
    if (from[at] == '\\') {
      ++at;
    } else if (from[at] == '"') {
      is_quoted = !is_quoted;
    } else if (from[at] == '\'' && !is_quoted) {
      at = behind_quotes(from, at) - 1;
    } else if (from.substr(at, 3) == "$((") {
      at += 2;  // a sum, and no command
    } else if (from[at] == '`' || from.substr(at, 2) == "$(") {
      return substitution_at(line, at, is_quoted);
    }
  }
  return std::nullopt;
}

Result<std::string> filtered(const std::string& answer, const SourceLine& source) {
  const auto program = program_of(source);
  if (!program) return fail(program.error());
  const std::vector<SourceLine> lines = lines_of("", answer);
  const std::string& name = program->name;
  if (name == "grep" || name == "egrep") return grep(lines, *program, source.place(0));
  const auto number = leading_number<std::size_t>(program->fields);
  if (name == "head") return joined_texts(lines, 0, std::min(number, lines.size()));
  if (name == "tail") {
    return joined_texts(lines, lines.size() - std::min(number, lines.size()), lines.size());
  }
  constexpr std::string_view kPrint = "{print $";
  const bool is_awk = name == "awk" && program->operand.starts_with(kPrint);
  if (name != "cut" && !is_awk) {
    return fail_at(source.place(0),
                   text("expected grep, cut, head, tail or awk '{{print $1}}' after |, found {}",
                        excerpt(name)));
  }
  std::string out;
  for (const SourceLine& line : lines) {
    out += is_awk ? word_number(line,
                                leading_number<std::size_t>(program->operand.substr(kPrint.size())))
                  : field_of(line.text, program->divider, number);
    out += "\n";
  }
  return out;
}

}  // namespace orrery::script
