#include "script/console/shell/shell.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/shell/pipe_filters.h"
#include "script/console/shell/shell_expansion.h"
#include "script/console/shell/shell_input.h"
#include "script/console/shell/shell_operators.h"
#include "script/console/shell/shell_text.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/unicode_lookalikes.h"
#include "script/language/text/scanner.h"
#include "script/language/text/shell_commands.h"

namespace orrery::script {

namespace {

constexpr std::string_view kPrompt = "$";

// The documentation never shows more sample output than this.
// units: bytes
constexpr std::size_t kMaxShown = 10'000;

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
  const std::string_view all = line.text;
  if (!is_program(Scanner(line).peek())) return false;
  for (std::size_t at = 0; at < all.size(); at = behind_shell_token(all, at)) {
    const auto is_next = [&](std::string_view sign) { return all.substr(at).starts_with(sign); };
    if (std::ranges::any_of(kSigns, is_next)) return true;
  }
  return false;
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
  if (stage.input)
    return fail_at(Scanner(line).place(), "a filter reads only from its pipe; remove the <<");
  // Trying the filter finds its errors before the command has had any effect.
  auto passed = filtered(command.line ? "" : *command.input, line);
  if (!passed) return fail(passed.error());
  if (command.line) {
    command.filters.push_back(line);
  } else {
    command.input = std::move(passed->text);
    command.exit_status = passed->exit_status;
  }
  return {};
}

Result<void> take_text_stage(const PipelineStage& stage, const SourceLine& line,
                             ShellCommand& command) {
  if (stage.refused) return fail(*stage.refused);
  auto printed = text_printed_by(line, command.input.value_or(""));
  if (!printed) return fail(printed.error());
  command.input = std::move(*printed);
  command.exit_status = 0;
  return {};
}

// `if` and loops are refused. Their bodies must be read with them, or those would run as lines of their own.
bool is_inside_compound(std::string_view lines) {
  const auto opens = [](std::string_view word) {
    return word == "if" || word == "for" || word == "while" || word == "case";
  };
  const std::vector<std::string_view> words = split_fields(lines, " \t\n;");
  const std::size_t first = !words.empty() && words.front() == kPrompt ? 1 : 0;
  if (words.size() <= first || !opens(words[first])) return false;
  int depth = 0;
  for (const std::string_view command : split_fields(lines, "\n;")) {
    for (const std::string_view word : split_fields(command, " \t")) {
      if (word == kPrompt || word == ">" || word == "do" || word == "then") continue;
      if (opens(word)) ++depth;
      if (word == "fi" || word == "done" || word == "esac") --depth;
      break;
    }
  }
  return depth > 0;
}

// Whether a shell would run the command, so that its rules for quotes and escapes apply.
bool is_shell_command(std::string_view word) {
  return assigned_name(word) > 0 || word == "export" || is_program(word) || is_text_source(word);
}

}  // namespace

bool Shell::is_for_shell(const SourceLine& line) {
  const std::string_view word = Scanner(line).peek();
  if (line.text.starts_with("etcdctl version: ")) return false;
  return word == kPrompt || is_shell_command(word) || has_shell_syntax(line);
}

bool Shell::is_whole(const SourceLine& line) {
  if (is_inside_compound(line.text)) return false;
  if (!is_for_shell(line)) return true;
  const auto inlined = with_here_document_inlined(line);
  return inlined && !goes_on(inlined->text);
}

// "$" is literal in the command language, unless it names a variable that was set at this prompt.
bool Shell::uses_variable(const SourceLine& line) const {
  return mentions_variable(line.text, variables_) && row_of(line) != nullptr;
}

std::string Shell::variable_with(std::string output) {
  const std::string name = text("_output{}", variables_.size() - variables_.count("?"));
  while (output.ends_with('\n')) output.pop_back();
  variables_[name] = std::move(output);
  return text("${{{}}}", name);
}

Result<ShellLine> Shell::read(const SourceLine& typed, std::uint32_t members,
                              std::optional<std::uint64_t> empty_run) {
  if (members != members_) machines_ = ExampleHosts(members);
  members_ = members;
  may_restart_ = empty_run == etcd_lines_.clusters();
  ShellLine out;
  SourceLine line = typed;
  const NormalizedLine looks = as_it_looks(joined_lines(line.text));
  line.text = looks.text;
  // Columns stay as they are. A comment is never run, whatever it says.
  if (const std::size_t prompt = line.text.starts_with('#') ? 0 : prompt_length(line.text))
    line.text.replace(0, prompt, std::string(prompt - 2, ' ') + "$ ");
  if (!looks.hidden.empty()) {
    out.notes.push_back(text("{} contains invisible characters", excerpt(looks.hidden)));
  }
  if (is_empty_line(line)) return out;
  if (!is_for_shell(line) && !uses_variable(line)) {
    if (is_meant_literally(typed, looks)) line = typed;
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
  auto listed = read_pipelines(line);
  if (listed) listed->notes.insert(listed->notes.begin(), out.notes.begin(), out.notes.end());
  return listed;
}

Result<ShellLine> Shell::read_pipelines(const SourceLine& line) {
  ShellLine out;
  const auto pipelines = pipelines_of(line);
  if (!pipelines) return fail(pipelines.error());
  for (const Pipeline& pipeline : *pipelines) {
    if (auto done = take(pipeline, out); !done) return fail(done.error());
  }
  return out;
}

void Shell::take_status(std::optional<int> exit_status) {
  variables_.erase("?");
  if (exit_status) variables_["?"] = std::to_string(*exit_status);
}

void Shell::take_printed(std::string_view output) {
  printed_ = line_texts(output.size() > kMaxShown ? "" : output);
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
  const bool filters = command.line || (command.input && is_filter(first.peek()));
  const bool is_shells = filters || is_shell_command(first.peek()) || first.peek().starts_with('$');
  const auto line =
      expanded(stage.command, is_shells ? Quoting::Shell : Quoting::Language, variables_, members_);
  if (!line) return fail(line.error());
  command.output = stage.output;
  if (filters) return take_filter_stage(stage, *line, command);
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
  const auto line = expanded(*stage.input, Quoting::HereString, variables_, members_);
  if (!line) return fail(line.error());
  const auto words = all_tokens(*line);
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

}  // namespace orrery::script
