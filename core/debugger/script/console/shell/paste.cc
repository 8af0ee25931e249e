#include "script/console/shell/paste.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/shell/command_input.h"
#include "script/console/shell/password_prompt.h"
#include "script/console/shell/shell_input.h"
#include "script/console/shell/shell_operators.h"
#include "script/console/shell/shell_substitution.h"
#include "script/console/shell/shell_text.h"
#include "script/console/shell/transcript_reader.h"
#include "script/console/syntax/as_etcdctl.h"
#include "script/console/syntax/misplaced_flags.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/unicode_lookalikes.h"
#include "script/language/text/scanner.h"

namespace orrery::script {
namespace {

constexpr std::string_view kNeedsResult =
    "depends on a command's result, which only `orrery console` can wait for";

std::string without_place(const Error& error) {
  const auto place = place_of(error);
  return place ? error.detail.substr(to_text(*place).size() + 2) : error.detail;
}

// Keeps the user's spelling if a script reads it the same way.
std::string script_line(const CommandBody& body, const SourceLine& read, std::string_view typed) {
  const std::string spelled(trimmed(read.text));
  const SourceLine line{read.file, read.number, spelled};
  if (typed.contains(spelled) && !spelled.contains(" --cert") && !spelled.contains('\n') &&
      block_of(line) == Block::None && !has_shell_syntax(line)) {
    const auto same = parse_command(line);
    if (same && same->body == body) return spelled;
  }
  return with_shell_syntax_quoted(to_text(body));
}

// Empty if the line has none. A here-document's # is data.
std::string_view comment_at_end(std::string_view line) {
  for (std::size_t at = 0; at < line.size() && line[at] != '\n';
       at = behind_shell_token(line, at)) {
    if (begins_comment(line, at)) return trimmed(line.substr(at, line.find('\n', at) - at));
  }
  return {};
}

class PasteReader {
 public:
  PasteReader(std::string_view pasted, Shell& shell, InputContext context)
      : pasted_(pasted),
        lines_(lines_of("line", with_line_feeds(pasted))),
        shell_(shell),
        context_(context) {}

  Paste read() {
    transcript_.begin_paste(lines_);
    shell_.skip_filters(true);
    while (at_ < lines_.size()) take(transcript_.take(lines_[at_++]));
    shell_.skip_filters(false);
    end_output(false);
    mark_lone_comments();
    if (output_lines_ > 0)
      note(text("left out as pasted output: {}", count_text(output_lines_, "line")));
    return std::move(out_);
  }

 private:
  void note(std::string message) {
    if (std::ranges::count(out_.notes, message) == 0) out_.notes.push_back(std::move(message));
  }

  void end_output(bool is_at_prompt) {
    std::string check = shell_.finish_output(is_at_prompt);
    const std::size_t lines = std::exchange(unfinished_output_, 0);
    if (check.empty() || !context_.keeps_results) {
      output_lines_ += lines;
    } else {
      out_.lines.push_back({std::move(check)});
    }
  }

  void take(TranscriptEntry entry) {
    const bool is_output = entry.kind == TranscriptEntry::Kind::Output;
    if (entry.resembles_command) {
      note(text("not run, because it is {}: {}", is_output ? "pasted output" : "a comment",
                excerpt(entry.line.text)));
    }
    if (is_output) {
      if (std::string release = note_on_release(entry.line.text); !release.empty())
        note(std::move(release));
      unfinished_output_ += entry.line.is_blank() ? 0U : 1U;
      return shell_.results().take_output(entry.line.text);
    }
    if (entry.has_prompt || !entry.line.is_blank()) end_output(entry.has_prompt);
    if (is_empty_line(entry.line)) {
      if (entry.resembles_command) commented_.push_back(out_.lines.size());
      if (!entry.line.is_blank()) out_.lines.push_back({entry.bare_text()});
      return;
    }
    const bool is_literal = is_script_line(entry);
    while (!is_literal && entry.is_unfinished() && at_ < lines_.size())
      entry.add_line(lines_[at_++].text);
    if (entry.kind == TranscriptEntry::Kind::Doubtful)
      return out_.lines.push_back({entry.bare_text(), entry.doubt, true});
    const std::size_t known = out_.lines.size();
    const auto done = is_literal
                          ? take_commands(shell_.read_literal(entry.line, context_.members), entry)
                          : take_list(entry);
    if (done) return keep_comment(comment_at_end(entry.line.text), known);
    out_.lines.resize(known);
    out_.lines.push_back({entry.bare_text(), without_place(done.error())});
  }

  // A command that was translated has lost its comment. The lines from `first` on are what it became.
  void keep_comment(std::string_view comment, std::size_t first) {
    if (comment.empty()) return;
    if (first == out_.lines.size()) return out_.lines.push_back({std::string(comment)});
    std::string& last = out_.lines.back().text;
    if (last.contains(comment)) return;
    const std::string both = text("{}  {}", last, comment);
    const auto bare = parse_command_text("", last);
    const auto commented = parse_command_text("", both);
    if (bare && commented && bare->body == commented->body && !last.contains('\n')) {
      last = both;
    } else {
      out_.lines.insert(out_.lines.end() - 1, {std::string(comment)});
    }
  }

  bool is_script_line(const TranscriptEntry& entry) const {
    return context_.place == InputPlace::Script && !entry.has_prompt &&
           !entry.line.text.ends_with('\\') && !has_shell_syntax(entry.line) &&
           parse_command(entry.line);
  }

  // If nothing else would run, "# etcdctl put a 1" is more likely root's command than a comment.
  void mark_lone_comments() {
    const auto is_comment = [](const PastedLine& line) { return line.text.starts_with('#'); };
    if (lines_.size() < 2 || !std::ranges::all_of(out_.lines, is_comment)) return;
    for (const std::size_t index : commented_) {
      out_.lines[index].error = "this # may be root's prompt or a comment; remove it, or the line";
      out_.lines[index].is_doubtful = true;
    }
  }

  Result<void> take_list(const TranscriptEntry& entry) {
    const bool is_shells = Shell::is_for_shell(entry.line);
    if (entry.is_unfinished() && trimmed(entry.line.text).ends_with('\\'))
      return fail(Errc::Syntax, "the line ends with \\, but no line follows it");
    const auto items = Shell::items_of(entry.line);
    if (!items) return fail(items.error());
    may_have_failed_ = false;
    for (const ListItem& item : *items) {
      if (is_shells && inner_command(item.line)) {
        return fail(
            Errc::Syntax,
            text("a substitution {}; write its value, or L1 for the first lease", kNeedsResult));
      }
      if (auto known = check_condition(item.runs_if, entry); !known) return known;
      // The status is unknown, which does no harm in the `echo $?` of a report.
      Scanner words(item.line);
      const bool only_prints = entry.has_prompt && (words.take("$") || &item != items->data()) &&
                               words.take("echo") && words.take("$?") && words.at_end();
      shell_.take_status(only_prints ? std::optional(0) : std::nullopt);
      const auto line = &item == items->data()
                            ? shell_.read(item.line, context_.members, context_.empty_run)
                            : shell_.read_later_item(item.line);
      if (auto done = take_commands(line, entry); !done) return done;
    }
    return {};
  }

  // Whether the transcript shows that the command has succeeded.
  bool shows_success() const {
    bool has_output = false;
    TranscriptReader ahead = transcript_;
    for (std::size_t at = at_; at < lines_.size(); ++at) {
      if (ahead.take(lines_[at]).kind != TranscriptEntry::Kind::Output) break;
      if (lines_[at].text.contains("Error")) return false;
      has_output = true;
    }
    return has_output;
  }

  Result<void> check_condition(RunsIf runs_if, const TranscriptEntry& entry) const {
    if (runs_if == RunsIf::Always) return {};
    if (runs_if == RunsIf::Succeeded &&
        (!may_have_failed_ || (entry.has_prompt && shows_success())))
      return {};
    return fail(Errc::Syntax, text("what follows {} {}; write ; to run it in any case",
                                   runs_if == RunsIf::Failed ? "||" : "&&", kNeedsResult));
  }

  Result<void> take_commands(const Result<ShellLine>& line, const TranscriptEntry& entry) {
    if (!line) return fail(line.error());
    transcript_.output().expect(*line);
    for (const std::string& one : line->notes) note(one);
    for (const ShellCommand& command : line->commands) {
      if (auto known = check_condition(command.runs_if, entry); !known) return known;
      may_have_failed_ = command.exit_status != 0 || !command.filters.empty();
      if (!command.line && !entry.has_prompt)
        note("left out a command that only prints, and does not use the cluster");
      if (!command.line) continue;
      if (auto done = take_command(command, entry); !done) return done;
    }
    return {};
  }

  Result<void> take_command(const ShellCommand& command, const TranscriptEntry& entry) {
    if (refusal_of_input(command))
      return fail(Errc::Syntax, "etcdctl sends nothing, because its standard input ends too early");
    SourceLine line = *command.line;
    if (!command.input && context_.place != InputPlace::Script &&
        !assume_passwords(line, pasted_).empty()) {
      note(
          "a password that etcdctl asks for is the one of that user's login in the paste, or else "
          "123");
    }
    auto parsed =
        command.input ? with_input(line, *command.input) : parse_command(line, block_after(line));
    if (!parsed) return fail(parsed.error());
    if (context_.place != InputPlace::Script) {
      const auto notes = apply_prompt_rules(*parsed, shell_, context_);
      if (!notes) return fail(notes.error());
      for (const std::string& one : *notes) note(one);
    }
    shell_.results().take_command(parsed->body, entry.has_prompt && command.prints_as_it_is());
    if (const auto* cluster = get_if<Cluster>(&parsed->body)) {
      context_.members = cluster->members;
      context_.has_auth = false;
    }
    if (const Arguments* auth = arguments_of(parsed->body, "auth"))
      context_.has_auth = auth->has("enable") || (context_.has_auth && !auth->has("disable"));
    if (!holds_alternative<Cluster>(parsed->body)) context_.empty_run.reset();
    if (context_.empty_run) ++*context_.empty_run;
    const auto* plain = get_if<PlainCommand>(&parsed->body);
    may_have_failed_ = may_have_failed_ || plain == nullptr || plain->row->name != "run";
    if (!command.prints_as_it_is())
      note("ignored the filters and redirections of output, which only `orrery console` applies");
    out_.lines.push_back({script_line(parsed->body, line, entry.line.text)});
    return {};
  }

  std::vector<SourceLine> block_after(const SourceLine& line) {
    const Block kind = block_of(line);
    BlockParser block(kind);
    while (at_ < lines_.size() && !block.is_whole()) block.take(block_line(kind, lines_[at_++]));
    return block.all();
  }

  std::string_view pasted_;
  std::vector<SourceLine> lines_;
  std::size_t at_ = 0;
  Shell& shell_;
  InputContext context_;
  TranscriptReader transcript_;
  bool may_have_failed_ = false;        // the last command of the current list
  std::vector<std::size_t> commented_;  // the comments in `out_` that are etcdctl commands
  std::size_t output_lines_ = 0;        // that no line keeps
  std::size_t unfinished_output_ = 0;   // lines of the last command
  Paste out_;
};

Result<std::vector<std::string>> translate_scenario_text(Arguments& arguments, Shell shell,
                                                         InputContext context) {
  const std::string typed = unquoted_lines(arguments.text("TEXT"));
  Paste paste = read_paste(typed, shell, context);
  if (const auto checked = paste.check(); !checked)
    return fail_at(arguments.place(), checked.error().detail);
  std::vector<std::string> lines;
  lines.reserve(paste.lines.size());
  for (PastedLine& line : paste.lines) lines.push_back(std::move(line.text));
  const std::string meant = joined(lines, "\n");
  if (meant != typed) arguments.set("TEXT", quoted(meant));
  return std::move(paste.notes);
}

}  // namespace

Result<void> Paste::check() const {
  for (const PastedLine& line : lines) {
    if (!line.error.empty())
      return fail(Errc::Syntax, text("{}: {}", excerpt(line.text), line.error));
  }
  return {};
}

Paste read_paste(std::string_view pasted, Shell& shell, InputContext context) {
  return PasteReader(pasted, shell, context).read();
}

Paste read_paste(std::string_view pasted, InputContext context) {
  Shell shell;
  return read_paste(pasted, shell, context);
}

Result<std::vector<std::string>> apply_prompt_rules(Command& command, const Shell& shell,
                                                    InputContext context) {
  auto* plain = get_if<PlainCommand>(&command.body);
  if (plain == nullptr) return {};
  if (const auto checked = refuse_misplaced_flags(*plain); !checked) return fail(checked.error());
  if (const Capture* certificate = plain->arguments.find(kUserInCertificate);
      certificate != nullptr && context.has_auth) {
    return fail_at(command.place,
                   text("with --cert and no --user, etcd takes the user from the certificate {}, "
                        "which the simulator cannot read; add --user=NAME:PASSWORD for that user",
                        excerpt(certificate->text)));
  }
  if (context.place == InputPlace::OldRun) mark_as_etcdctl(*plain->row, plain->arguments);
  if (plain->row->name != "scenario" || !plain->arguments.has("TEXT")) return {};
  // This also bounds the recursion.
  if (context.is_in_scenario)
    return fail_at(command.place, "`scenario` cannot be a line of a scenario");
  context.is_in_scenario = true;
  return translate_scenario_text(plain->arguments, shell, context);
}

std::string with_line_feeds(std::string_view lines) {
  std::string out(lines);
  for (std::size_t at = 0; at < out.size(); ++at) {
    if (out[at] == '\r' && at + 1 < out.size() && out[at + 1] != '\n') out[at] = '\n';
    const bool opens_quote =
        is_quote(out[at]) && (at == 0 || out[at - 1] == ' ' || out[at - 1] == '=');
    const std::size_t end = opens_quote ? closing_quote(out, at + 1, out[at]) : at;
    if (end < out.size()) at = end;
  }
  return out;
}

std::string unquoted_lines(const std::string& argument) {
  const SourceLine source{"line", 1, argument};
  Scanner scanner(source);
  const auto word = scanner.word();
  return word && word->quoted && scanner.at_end() ? word->text : argument;
}

}  // namespace orrery::script
