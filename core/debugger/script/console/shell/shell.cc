#include "script/console/shell/shell.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/go_duration.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/shell/pipe_filters.h"
#include "script/console/shell/shell_expansion.h"
#include "script/console/shell/shell_input.h"
#include "script/console/shell/shell_operators.h"
#include "script/console/shell/shell_text.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/unicode_lookalikes.h"
#include "script/language/text/duration.h"
#include "script/language/text/placeholders.h"
#include "script/language/text/scanner.h"
#include "script/language/text/shell_commands.h"

namespace orrery::script {

namespace {

constexpr std::string_view kPrompt = "$";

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

bool only_reformats(std::string_view program) {
  constexpr auto kPrograms =
      std::to_array<std::string_view>({"jq", "yq", "wc", "sort", "uniq", "sed", "tr", "egrep",
                                       "column", "less", "more", "base64", "xxd", "hexdump"});
  return is_filter(program) || std::ranges::contains(kPrograms, program);
}

// `set -eu`, as at the top of a script.
bool sets_shell_options(const SourceLine& line) {
  Scanner scanner(line);
  scanner.take(kPrompt);
  return scanner.take("set") && scanner.peek().starts_with('-') && !line.text.contains(';');
}

Result<void> take_filter_stage(const PipelineStage& stage, const SourceLine& line, bool is_skipped,
                               ShellCommand& command) {
  if (stage.refused) return fail(*stage.refused);
  if (stage.input)
    return fail_at(Scanner(line).place(), "a filter reads only from its pipe; remove the <<");
  if (is_skipped && command.line && only_reformats(Scanner(line).peek())) {
    command.filters.push_back(line);
    return {};
  }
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

// "sleep 1.5" is "run 1s500ms".
Result<SourceLine> wait_of_sleep(const SourceLine& line) {
  const auto words = all_tokens(line);
  if (!words) return fail(words.error());
  const std::string argument = words->size() == 2 ? words->back().text : "";
  auto time = parse_go_duration(argument);
  if (!time && !argument.empty()) time = parse_go_duration(argument + "s");
  if (!time || Nanos(*time) < Nanos(0))
    return fail_at(Scanner(line).place(), "expected one duration after sleep, such as 2 or 0.5");
  return SourceLine{line.file, line.number, "run " + duration_text(Nanos(*time))};
}

// Blanks out the "as c2:" before a shell's command, and returns that client.
std::string take_client_prefix(SourceLine& line) {
  Scanner scanner(line);
  if (!scanner.take("as") || !scanner.peek().ends_with(':')) return {};
  std::string client(scanner.skip());
  client.pop_back();
  if (!is_name(client) || !is_shell_command(scanner.peek())) return {};
  line = line.part(scanner.offset());
  return client;
}

Result<void> send_as_client(const std::string& client, const TextPlace& place,
                            ShellCommand& command) {
  const CommandRow* row = command.line ? row_of(*command.line) : nullptr;
  if (command.line && row == nullptr) return {};  // the parser names the mistake
  if (row == nullptr || !row->is_call)
    return fail_at(place, "expected a client's command (put, get, ...) after \"as\"");
  Scanner scanner(*command.line);
  scanner.skip();
  command.line->text.insert(scanner.offset(), text("--client={} ", client));
  return {};
}

// Only etcdctl's translation knows the flags that describe a real machine.
bool is_restore_for_real_member(const SourceLine& line) {
  Scanner scanner(line);
  return scanner.take("snapshot") && scanner.take("restore") &&
         (line.text.contains("://") || !parse_command(line));
}

}  // namespace

bool is_shell_command(std::string_view word) {
  return assigned_name(word) > 0 || word == "export" || word == "unset" || word == "sleep" ||
         is_program(word) || is_text_source(word);
}

bool is_irrelevant_program(std::string_view word) {
  constexpr std::array<std::string_view, 9> kPrograms{
      "cd", "ls", "pwd", "date", "clear", "whoami", "which", "hostname", "uname"};
  return std::ranges::count(kPrograms, word) > 0;
}

bool Shell::is_for_shell(const SourceLine& line) {
  Scanner scanner(line);
  if (line.text.starts_with("etcdctl version: ") || line.text.starts_with("etcd Version: "))
    return false;
  if (scanner.take("as")) scanner.skip();
  return scanner.peek() == kPrompt || is_shell_command(scanner.peek()) || has_shell_syntax(line);
}

Result<std::vector<ListItem>> Shell::items_of(const SourceLine& line) {
  if (!is_for_shell(line)) return std::vector<ListItem>{{RunsIf::Always, line}};
  return with_here_document_inlined(line).transform(list_items);
}

bool Shell::is_whole(const SourceLine& line) {
  if (is_inside_compound(line.text)) return false;
  if (!is_for_shell(line)) return true;
  const auto inlined = with_here_document_inlined(line);
  return inlined && !goes_on(inlined->text);
}

// "$" is literal in the command language, unless it names a variable that was set at this prompt.
bool Shell::uses_variable(const SourceLine& line) const {
  // The lines that `scenario` is given are expanded when they are read.
  if (Scanner scanner(line);
      scanner.take("scenario") && (scanner.take("insert") || scanner.take("edit")))
    return false;
  return mentions_variable(line.text, variables_) && row_of(line) != nullptr;
}

std::string Shell::variable_with(std::string output) {
  const std::string name = text("_output{}", variables_.size() - variables_.count("?"));
  while (output.ends_with('\n')) output.pop_back();
  variables_[name] = std::move(output);
  return text("${{{}}}", name);
}

void Shell::use_cluster_size(std::uint32_t members) {
  if (members != members_) machines_ = ExampleHosts(members);
  members_ = members;
}

Result<ShellLine> Shell::read(const SourceLine& typed, std::uint32_t members,
                              std::optional<std::uint64_t> empty_run) {
  use_cluster_size(members);
  may_restart_ = empty_run == etcd_lines_.clusters();
  ShellLine out;
  SourceLine line = typed;
  const NormalizedLine looks = as_it_looks(joined_lines(line.text));
  line.text = looks.text;
  if (!looks.hidden.empty()) {
    out.notes.push_back(text("{} contains invisible characters", excerpt(looks.hidden)));
  }
  if (is_empty_line(line)) return out;
  if (sets_shell_options(line)) {
    out.notes.emplace_back("ignored `set`, so a command that fails does not stop the later ones");
    return out;
  }
  if (!is_for_shell(line) && !uses_variable(line)) {
    if (is_meant_literally(typed, looks)) line = typed;
    if (is_restore_for_real_member(line))
      return read_literal({line.file, line.number, "etcdctl " + line.text}, members);
    out.commands.push_back({.line = std::move(line)});
    return out;
  }
  if (Scanner scanner(line); scanner.take(kPrompt)) line = line.part(scanner.offset());
  const std::string_view program = Scanner(line).peek();
  if (is_irrelevant_program(program) && line.text.find_first_of(";&|") == std::string::npos) {
    out.notes.push_back(text("ignored `{}`, which does not affect the cluster", program));
    out.prints_unknown_text = program != "cd";
    return out;
  }
  if (is_synopsis(line)) {
    out.commands.push_back({.line = help_for_synopsis(line)});
    return out;
  }
  auto listed = read_pipelines(line);
  if (listed) listed->notes.insert(listed->notes.begin(), out.notes.begin(), out.notes.end());
  return listed;
}

Result<ShellLine> Shell::read_later_item(SourceLine line) {
  line.text = as_it_looks(joined_lines(line.text)).text;
  return read_pipelines(line);
}

Result<ShellLine> Shell::read_literal(const SourceLine& line, std::uint32_t members) {
  use_cluster_size(members);
  auto translated = translate(line);
  if (!translated) return fail(translated.error());
  ShellLine out{.commands = {}, .notes = std::move(translated->notes)};
  for (SourceLine& one : translated->lines) out.commands.push_back({.line = std::move(one)});
  return out;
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

Result<void> Shell::take(const Pipeline& pipeline, ShellLine& out) {
  ShellCommand command{.runs_if = pipeline.runs_if};
  std::string client;
  for (PipelineStage stage : pipeline.stages) {
    if (client.empty()) client = take_client_prefix(stage.command);
    if (auto done = take_stage(stage, command, out); !done) return done;
  }
  const TextPlace place = Scanner(pipeline.stages.front().command).place();
  if (auto done = client.empty() ? Result<void>() : send_as_client(client, place, command); !done)
    return done;
  if (command.line || command.input) out.commands.push_back(std::move(command));
  return {};
}

// A pipeline has any number of text sources and filters, and at most one command between them.
Result<void> Shell::take_stage(const PipelineStage& stage, ShellCommand& command, ShellLine& out) {
  const Scanner first(stage.command);
  if (const auto instead = instead_of_shell_command(first.peek());
      instead && first.peek() != "sleep") {
    return fail_at(first.place(), *instead);
  }
  const bool filters = command.line || (command.input && is_filter(first.peek()));
  const bool is_shells = filters || is_shell_command(first.peek()) || first.peek().starts_with('$');
  const auto line =
      expanded(stage.command, is_shells ? Quoting::Shell : Quoting::Language, variables_, members_);
  if (!line) return fail(line.error());
  command.output = stage.output;
  if (filters) return take_filter_stage(stage, *line, skips_filters_, command);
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
  if (Scanner names(*rest); names.take("unset")) {
    while (!names.at_end()) variables_.erase(std::string(names.skip()));
  } else if (names.peek() == "sleep") {
    const auto wait = wait_of_sleep(*rest);
    if (!wait) return fail(wait.error());
    out.lines.push_back(*wait);
  } else if (starts_etcd(*rest)) {
    etcd_lines_.take(*rest, etcd_flags_of(*rest, own), members_, may_restart_, out);
  } else if (!is_program(Scanner(*rest).peek())) {
    out.lines.push_back(*rest);
  } else if (auto done = take_program(*rest, own, machines_, out); !done) {
    return fail(done.error());
  }
  return out;
}

}  // namespace orrery::script
