#include "script/language/shell/shell.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "script/language/parser.h"
#include "script/language/shell/shell_text.h"
#include "script/language/text/ascii.h"
#include "script/language/text/placeholders.h"
#include "script/language/text/scanner.h"
#include "script/language/unicode_lookalikes.h"

namespace orrery::lang {

namespace {

constexpr std::string_view kPrompt = "$";

// The documentation never shows more sample output than this.
// units: bytes
constexpr std::size_t kShownMost = 10'000;

// "mutex1/694d99fafea88404": the key of a lock or an election.
bool is_key_of_lease(std::string_view line) {
  constexpr std::size_t kDigits = 16;
  const std::size_t slash = line.rfind('/');
  return slash != std::string_view::npos && line.size() == slash + 1 + kDigits &&
         line.find_first_not_of("0123456789abcdef", slash + 1) == std::string_view::npos;
}

// Recognizes etcdctl output and surrounding prose that was pasted from documentation without a prompt.
bool is_known_output(std::string_view line) {
  constexpr std::array<std::string_view, 7> kInside{
      " is healthy: ", " granted with TTL(", "Snapshot saved at ", "Error: ",
      "{\"header\"",   "etcdctl version: ",  "API version: "};
  const bool is_heading = line.ends_with(':') && line.find(' ') != std::string_view::npos;
  return line.starts_with("+-") || line.starts_with("| ") || line == "OK" || is_heading ||
         is_key_of_lease(line) || std::ranges::any_of(kInside, [&](std::string_view one) {
           return line.find(one) != std::string_view::npos;
         });
}

// Recognizes a synopsis such as "etcdctl del $KEY [$END_KEY]".
bool is_synopsis(const SourceLine& line) {
  constexpr std::array<std::string_view, 4> kSigns{" [$", " [--", " (--", " [rev="};
  return is_program(Scanner(line).peek()) &&
         std::ranges::any_of(kSigns, [&](std::string_view sign) {
           return line.text.find(sign) != std::string::npos;
         });
}

// The variable that a leading "$" refers to.
struct Reference {
  std::string_view name;   // empty = the "$" is literal
  std::size_t length = 1;  // with the "$" and its braces
};

Reference reference_at(std::string_view text) {
  const bool in_braces = text.size() > 1 && text[1] == '{';
  const std::size_t begin = in_braces ? 2U : 1U;
  const std::size_t length = name_length(text.substr(std::min(begin, text.size())));
  const std::size_t end = begin + length;
  if (length == 0 || (in_braces && (end == text.size() || text[end] != '}'))) return {};
  return {.name = text.substr(begin, length), .length = end + (in_braces ? 1 : 0)};
}

// Translates a backslash escape to the command language. A shell drops the backslash before its own special
// characters.
std::string escaped(std::string_view pair, char quote) {
  constexpr std::string_view kOfShell = " \"'$&;()|<>*#`\\";
  const std::string_view last = pair.substr(1);
  if (quote == '"') return std::string(last == "$" || last == "`" ? last : pair);
  if (last.empty() || kOfShell.find(last) == std::string_view::npos) return std::string(pair);
  return last == "'" ? R"("'")" : text("'{}'", last);
}

// The quote that is open after `c`, or '\0'.
char quote_behind(char quote, char c) {
  if (c == quote) return '\0';
  return quote == '\0' && is_quote(c) ? c : quote;
}

}  // namespace

bool Shell::is_for_shell(const SourceLine& line) {
  const std::string_view word = Scanner(line).peek();
  if (line.text.starts_with("etcdctl version: ")) return false;
  return word == kPrompt || assigned_name(word) > 0 || word == "export" || is_program(word);
}

bool Shell::is_whole(const SourceLine& line) {
  return !is_for_shell(line) || !goes_on(line.text);
}

Result<TranslatedCommand> Shell::read(const SourceLine& typed, std::uint32_t members) {
  if (members != members_) machines_ = ExampleHosts(members);
  members_ = members;
  TranslatedCommand out;
  SourceLine line = typed;
  Looks looks = as_it_looks(joined_lines(line.text));
  line.text = std::move(looks.text);
  if (!looks.hidden.empty()) {
    out.notes.push_back(text("{} contains invisible characters", excerpt(looks.hidden)));
  }
  if (is_empty_line(line)) return out;
  if (!is_for_shell(line)) {
    // A value may legitimately contain a Unicode space.
    if (!parse_command(line) && parse_command(typed)) line = typed;
    take_own(std::move(line), out);
    return out;
  }
  Scanner scanner(line);
  after_prompt_ = scanner.peek() == kPrompt;
  if (after_prompt_) line = line.part(scanner.offset() + kPrompt.size());
  for (const SourceLine& command : commands_of(line)) {
    const auto done = take(command, out);
    if (!done) return fail(done.error());
  }
  return out;
}

void Shell::take_printed(std::string_view output) {
  printed_ = line_texts(output.size() > kShownMost ? "" : output);
}

// Handles a line that is a plain command or pasted sample output.
void Shell::take_own(SourceLine line, TranslatedCommand& out) {
  const bool may_be_shown = after_prompt_ || is_known_output(line.text) ||
                            std::ranges::find(printed_, line.text) != printed_.end();
  if (may_be_shown && !parse_command(line)) {
    out.notes.push_back("ignored as pasted command output: " + line.text);
    return;
  }
  after_prompt_ = false;
  out.lines.push_back(std::move(line));
}

// [NAME=value ...] [program ...]
Result<void> Shell::take(const SourceLine& command, TranslatedCommand& out) {
  if (is_synopsis(command)) {
    Scanner program(command);
    program.skip();
    const auto* row = row_of(command.part(program.offset()));
    out.lines.push_back({command.file, command.number, "help"});
    if (row != nullptr) out.lines.back().text += " " + std::string(row->name);
    return {};
  }
  const auto line = expanded(command);
  if (!line) return fail(line.error());
  Scanner scanner(*line);
  const bool exports = scanner.take("export");
  Variables own;
  for (std::size_t name = assigned_name(scanner.peek()); name > 0;
       name = assigned_name(scanner.peek())) {
    const auto word = scanner.word();
    if (!word) return fail(word.error());
    own[word->text.substr(0, name)] = word->text.substr(name + 1);
  }
  if (scanner.at_end() || exports) {
    for (auto& [name, value] : own) variables_[name] = std::move(value);
    return {};
  }
  if (!is_program(scanner.peek())) {
    out.lines.push_back(line->part(scanner.offset()));
    return {};
  }
  own.insert(variables_.begin(), variables_.end());
  return take_program(line->part(scanner.offset()), own, machines_, out);
}

std::optional<std::string> Shell::value_of(std::string_view name) const {
  const auto known = variables_.find(name);
  if (known != variables_.end()) return known->second;
  // Variables that the documentation defines on an earlier page.
  for (const std::string_view machine : {"HOST_", "NODE"}) {
    if (!name.starts_with(machine)) continue;
    std::string member = "n" + std::string(name.substr(machine.size()));
    if (is_member_name(member)) return member;
  }
  if (name != "ENDPOINTS" && name != "ENDPOINT") return std::nullopt;
  std::vector<std::string> all;
  for (std::uint32_t no = 1; no <= members_; ++no) all.push_back(text("n{}", no));
  return name == "ENDPOINT" ? "n1" : joined(all, ",");
}

Result<SourceLine> Shell::expanded(const SourceLine& line) const {
  const std::string_view from = line.text;
  SourceLine out = line;
  out.text.clear();
  char quote = '\0';
  for (std::size_t at = 0; at < from.size();) {
    if (from[at] == '\\' && quote != '\'') {
      out.text += escaped(from.substr(at, 2), quote);
      at += 2;
    } else if (from[at] == '$' && quote != '\'') {
      const Reference reference = reference_at(from.substr(at));
      const auto value =
          reference.name.empty() ? std::optional<std::string>("$") : value_of(reference.name);
      if (!value) {
        return fail_at(line.place(at),
                       text("the variable {0} is not set; set it with {0}=...", reference.name));
      }
      out.text += quote == '"' ? in_quotes(*value) : without_quotes(*value);
      at += reference.length;
    } else {
      quote = quote_behind(quote, from[at]);
      out.text += from[at++];
    }
  }
  return out;
}

}  // namespace orrery::lang
