#include "script/language/shell/shell.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "script/language/parser.h"
#include "script/language/shell/pipe_filters.h"
#include "script/language/shell/shell_input.h"
#include "script/language/shell/shell_operators.h"
#include "script/language/shell/shell_text.h"
#include "script/language/text/ascii.h"
#include "script/language/text/placeholders.h"
#include "script/language/text/scanner.h"
#include "script/language/text/shell_commands.h"
#include "script/language/unicode_lookalikes.h"

namespace orrery::script {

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

// The length of the $'...' at the start of the text.
std::size_t ansi_quoted_length(std::string_view text) {
  std::size_t at = 2;
  while (at < text.size() && text[at] != '\'') at += text[at] == '\\' ? 2U : 1U;
  return std::min(at + 1, text.size());
}

// Whether a shell would expand the start of the text, which is no plain variable: "$?", "${A:-b}", "{1..3}".
bool is_unsupported_expansion(std::string_view text, char quote) {
  if (text.size() < 2 || quote == '\'') return false;
  if (text[0] == '$') {
    const bool is_special = std::string_view("?$!#@*({").find(text[1]) != std::string_view::npos;
    return reference_at(text).name.empty() && (is_special || is_digit(text[1]));
  }
  if (text[0] != '{' || quote != '\0') return false;
  const std::string_view inside = text.substr(1, text.find_first_of("} \"'") - 1);
  return inside.find("..") != std::string_view::npos;
}

SourceLine help_for_synopsis(const SourceLine& line) {
  Scanner program(line);
  program.skip();
  const auto* row = row_of(line.part(program.offset()));
  return {line.file, line.number, row == nullptr ? "help" : "help " + std::string(row->name)};
}

// The line without its leading assignments, which are added to `variables`.
Result<SourceLine> without_assignments(const SourceLine& line, Variables& variables) {
  Scanner scanner(line);
  const bool exports = scanner.take("export");
  for (std::size_t name = assigned_name(scanner.peek()); name > 0;
       name = assigned_name(scanner.peek())) {
    const auto word = scanner.word();
    if (!word) return fail(word.error());
    variables[word->text.substr(0, name)] = word->text.substr(name + 1);
  }
  return line.part(exports ? line.text.size() : scanner.offset());
}

Result<void> take_filter_stage(const PipelineStage& stage, const SourceLine& line,
                               ShellCommand& command) {
  if (stage.refused) return fail(*stage.refused);
  // Trying the filter finds its errors before the command has had any effect.
  auto passed = filtered(command.line ? "" : *command.input, line);
  if (!passed) return fail(passed.error());
  if (command.line) command.filters.push_back(line);
  if (!command.line) command.input = std::move(*passed);
  return {};
}

Result<void> take_text_stage(const PipelineStage& stage, const SourceLine& line,
                             ShellCommand& command) {
  if (stage.refused) return fail(*stage.refused);
  auto printed = text_printed_by(line, command.input.value_or(""));
  if (!printed) return fail(printed.error());
  command.input = std::move(*printed);
  return {};
}

}  // namespace

bool Shell::is_for_shell(const SourceLine& line) {
  const std::string_view word = Scanner(line).peek();
  if (line.text.starts_with("etcdctl version: ")) return false;
  return word == kPrompt || assigned_name(word) > 0 || word == "export" || is_program(word) ||
         is_text_source(word) || has_shell_syntax(line);
}

bool Shell::is_whole(const SourceLine& line) {
  if (!is_for_shell(line)) return true;
  const auto inlined = with_here_document_inlined(line);
  return inlined && !goes_on(inlined->text);
}

// "$" is literal in the command language, unless it names a variable that was set at this prompt.
bool Shell::uses_variable(const SourceLine& line) const {
  const std::string_view all = line.text;
  for (auto at = all.find('$'); at != std::string_view::npos; at = all.find('$', at + 1)) {
    if (variables_.contains(reference_at(all.substr(at)).name)) return row_of(line) != nullptr;
  }
  return false;
}

Result<ShellLine> Shell::read(const SourceLine& typed, std::uint32_t members,
                              std::optional<std::uint64_t> empty_run) {
  if (members != members_) machines_ = ExampleHosts(members);
  members_ = members;
  may_restart_ = empty_run == etcd_lines_.clusters();
  ShellLine out;
  SourceLine line = typed;
  NormalizedLine looks = as_it_looks(joined_lines(line.text));
  line.text = std::move(looks.text);
  if (!looks.hidden.empty()) {
    out.notes.push_back(text("{} contains invisible characters", excerpt(looks.hidden)));
  }
  if (is_empty_line(line)) return out;
  if (!is_for_shell(line) && !uses_variable(line)) {
    // A value may legitimately contain a Unicode space.
    if (!parse_command(line) && parse_command(typed)) line = typed;
    take_own(std::move(line), out);
    return out;
  }
  Scanner scanner(line);
  after_prompt_ = scanner.peek() == kPrompt;
  if (after_prompt_) line = line.part(scanner.offset() + kPrompt.size());
  if (is_synopsis(line)) {
    out.commands.push_back({.line = help_for_synopsis(line)});
    return out;
  }
  const auto pipelines = pipelines_of(line);
  if (!pipelines) return fail(pipelines.error());
  for (const Pipeline& pipeline : *pipelines) {
    if (auto done = take(pipeline, out); !done) return fail(done.error());
  }
  return out;
}

void Shell::take_printed(std::string_view output) {
  printed_ = line_texts(output.size() > kShownMost ? "" : output);
}

// Handles a line that is a plain command or pasted sample output.
void Shell::take_own(SourceLine line, ShellLine& out) {
  const bool may_be_shown = after_prompt_ || is_known_output(line.text) ||
                            std::ranges::find(printed_, line.text) != printed_.end();
  if (may_be_shown && !parse_command(line)) {
    out.notes.push_back("ignored as pasted command output: " + line.text);
    return;
  }
  after_prompt_ = false;
  out.commands.push_back({.line = std::move(line)});
}

Result<void> Shell::take(const Pipeline& pipeline, ShellLine& out) {
  ShellCommand command{.runs_if = pipeline.runs_if};
  for (const PipelineStage& stage : pipeline.stages) {
    if (auto done = take_stage(stage, command, out); !done) return done;
  }
  if (command.line || command.input) out.commands.push_back(std::move(command));
  return {};
}

// A pipeline has any number of text sources and filters, and at most one command between them.
Result<void> Shell::take_stage(const PipelineStage& stage, ShellCommand& command, ShellLine& out) {
  const Scanner first(stage.command);
  if (const auto instead = instead_of_shell_command(first.peek())) {
    return fail_at(first.place(), *instead);
  }
  const auto line = expanded(stage.command);
  if (!line) return fail(line.error());
  if (command.output == Destination::Next) command.output = stage.output;
  if (command.line || (command.input && filtered("", *line))) {
    return take_filter_stage(stage, *line, command);
  }
  if (auto taken = take_input(stage, command); !taken) return taken;
  if (is_text_source(first.peek())) return take_text_stage(stage, *line, command);
  const std::uint64_t clusters = etcd_lines_.clusters();
  auto translated = translate(*line);
  if (!translated) return fail(translated.error());
  // A server's log is not command output, so its redirection can be ignored.
  const bool is_server = translated->lines.empty() || etcd_lines_.clusters() > clusters;
  if (stage.refused && !is_server) return fail(*stage.refused);
  if (stage.refused) translated->notes.emplace_back("ignored the redirection: no file is written");
  if (!translated->lines.empty()) command.line = translated->lines.front();
  if (!command.line) command.input.reset();
  command.errors = stage.errors;
  out.notes.insert(out.notes.end(), translated->notes.begin(), translated->notes.end());
  return {};
}

Result<void> Shell::take_input(const PipelineStage& stage, ShellCommand& command) const {
  if (!stage.input) return {};
  const auto line = expanded(*stage.input);
  if (!line) return fail(line.error());
  const auto words = all_words(*line);
  if (!words) return fail(words.error());
  std::vector<std::string> texts;
  for (const Word& word : *words) texts.push_back(word.text);
  command.input = joined(texts, " ") + "\n";
  return {};
}

// [NAME=value ...] [program ...]
Result<TranslatedCommand> Shell::translate(const SourceLine& line) {
  TranslatedCommand out;
  Variables own;
  const auto rest = without_assignments(line, own);
  if (!rest) return fail(rest.error());
  if (is_empty_line(*rest)) {
    for (auto& [name, value] : own) variables_[name] = std::move(value);
    return out;
  }
  own.insert(variables_.begin(), variables_.end());
  if (starts_etcd(*rest)) {
    etcd_lines_.take(*rest, etcd_flags_of(*rest, own), members_, may_restart_, out);
  } else if (!is_program(Scanner(*rest).peek())) {
    out.lines.push_back(*rest);
  } else if (auto done = take_program(*rest, own, machines_, out); !done) {
    return fail(done.error());
  }
  return out;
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
    } else if (quote == '\0' && from.substr(at, 2) == "$'") {
      const std::size_t length = ansi_quoted_length(from.substr(at));
      out.text += quoted(unescaped(from.substr(at + 2, std::max<std::size_t>(length, 3) - 3)));
      at += length;
    } else if (is_unsupported_expansion(from.substr(at), quote)) {
      return fail_at(line.place(at),
                     text("the shell expansion in {} is not supported; put it in single quotes if "
                          "it is an argument",
                          excerpt(Scanner(line, at).peek())));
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

}  // namespace orrery::script
