#include "script/console/shell/transcript_reader.h"

#include <algorithm>
#include <utility>

#include "base/strings/ascii.h"
#include "base/strings/split.h"
#include "script/console/shell/shell_input.h"
#include "script/console/shell/shell_prompt.h"
#include "script/console/shell/shell_text.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/unicode_lookalikes.h"
#include "script/language/text/scanner.h"

namespace orrery::script {
namespace {

constexpr std::uint32_t kMaxContinuations = 1000;

constexpr std::string_view kMayBeOutput =
    "this line may be output of the command before it; remove it, or enter it by itself with `$ ` "
    "in front to run it";
constexpr std::string_view kUnknownPrompt =
    "this line has an etcdctl command after text that is no known prompt; remove that text, or the "
    "line";
constexpr std::string_view kCanceledLine =
    "this line ends with ^C, so the shell may not have run it; remove the ^C, or the line";

bool is_hash_and_command(std::string_view line) {
  line = trimmed(line);
  return line.starts_with("# ") && starts_shell_command(line.substr(2));
}

// Whether the line would do something if it were taken for a command.
bool would_run(const SourceLine& typed) {
  const SourceLine line{typed.file, typed.number, as_meant(typed.text)};
  if (is_empty_line(line)) return false;
  const std::string_view word = Scanner(line).peek();
  if (is_text_source(word) && !line.text.contains('|')) return false;
  if (word == "etcd" && !line.text.contains(" -")) return false;  // `ls` prints it
  if (assigned_name(word) > 0) return invokes_etcdctl(line.text);
  return Shell::is_for_shell(line) || block_of(line) != Block::None || parse_command(line);
}

bool only_inspects(const SourceLine& line) {
  const CommandRow* row = row_of(line);
  return row != nullptr && (row->group == Group::Look || row->name == "expect" ||
                            row->name == "scenario" || row->name == "help");
}

// A prompt may show the time, or count the commands.
std::string without_digits(std::string prompt) {
  std::erase_if(prompt, [](char c) { return is_digit(c) || c == ' '; });
  return prompt;
}

TranscriptEntry output_entry(SourceLine line) {
  const bool resembles = would_run(line) || invokes_etcdctl(line.text);
  return {.kind = TranscriptEntry::Kind::Output,
          .line = std::move(line),
          .resembles_command = resembles};
}

TranscriptEntry doubted(TranscriptEntry entry, std::string_view doubt) {
  entry.kind = TranscriptEntry::Kind::Doubtful;
  entry.doubt = doubt;
  return entry;
}

// A web page may have no-break spaces in and after the prompt. Those of the command are dealt with later.
void normalize_prompt_space(std::string& line) {
  constexpr std::string_view kNoBreak = "\u00a0";
  const auto replace_before = [&](std::string& words, std::size_t end) {
    for (auto at = words.find(kNoBreak); at < end; at = words.find(kNoBreak, at))
      words.replace(at, kNoBreak.size(), " ");
  };
  if (!line.contains(kNoBreak)) return;
  std::string plain = line;
  replace_before(plain, plain.size());
  replace_before(line, prompt_length(plain));
}

}  // namespace

bool TranscriptEntry::is_unfinished() const {
  if (kind == Kind::Output || continuations >= kMaxContinuations) return false;
  return !Shell::is_whole(line) || (kind == Kind::Doubtful && line.text.ends_with('\\'));
}

void TranscriptEntry::add_line(std::string_view more) {
  const std::size_t prompt = continuation_prompt_length(more);
  if (++continuations == 1)
    has_continuation_prompts = prompt > 0 && (has_prompt || kind == Kind::Doubtful);
  if (more.ends_with('\r')) more.remove_suffix(1);
  line.text += '\n';
  more.remove_prefix(has_continuation_prompts ? std::min(prompt, more.size()) : 0);
  line.text += is_for_windows ? as_posix_command(more) : std::string(more);
}

std::string TranscriptEntry::bare_text() const {
  const std::string all = joined_lines(line.text);
  return std::string(trimmed(std::string_view(all).substr(has_prompt ? all.find('$') + 1 : 0)));
}

bool begins_transcript(std::string_view line) {
  return prompt_length(line) > 0 || is_hash_and_command(line) || invokes_etcdctl(line);
}

// A comment is followed by commands and comments, and root's prompt by output.
void TranscriptReader::begin_paste(std::span<const SourceLine> lines) {
  is_in_paste_ = is_first_of_paste_ = true;
  is_hash_prompt_ = false;
  for (std::size_t i = 0; i + 1 < lines.size() && !is_hash_prompt_; ++i) {
    const SourceLine& next = lines[i + 1];
    if (!is_hash_and_command(lines[i].text) || !invokes_etcdctl(lines[i].text)) continue;
    is_hash_prompt_ = !is_empty_line(next) && prompt_length(next.text) == 0 &&
                      !Shell::is_for_shell(next) && row_of(next) == nullptr &&
                      !next.text.starts_with("```");
  }
}

std::size_t TranscriptReader::length_of_prompt(std::string_view line) const {
  if (const std::size_t length = prompt_length(line)) return length;
  if (is_hash_prompt_ && trimmed(line).starts_with("# ")) return line.find('#') + 2;
  // Whatever follows, the same prompt is a prompt again. A command must not get lost as output.
  const bool is_same = !prompt_.empty() && line.starts_with(prompt_) &&
                       (is_hash_prompt_ || !trimmed(prompt_).starts_with('#'));
  return is_same ? prompt_.size() : 0;
}

namespace {

std::string with_final_blank(const std::string& prompt) {
  return prompt.empty() || prompt.ends_with(' ') ? prompt : prompt + ' ';
}

}  // namespace

TranscriptEntry TranscriptReader::take(SourceLine line) {
  if (line.text.ends_with('\r')) line.text.pop_back();
  normalize_prompt_space(line.text);
  const std::size_t prompt = length_of_prompt(line.text);
  const std::string typed = line.text;
  const std::string_view bare = trimmed(std::string_view(typed).substr(prompt));
  const bool is_new_input = std::exchange(is_first_of_paste_, false) || !is_in_paste_;
  const std::string last_doubted = std::exchange(doubted_, {});
  if (is_new_input && prompt > 0 && !bare.empty() && bare == last_doubted)
    output_.begin_command(false);
  TranscriptEntry entry =
      prompt > 0 ? after_prompt(std::move(line), prompt) : without_prompt(std::move(line));
  if (entry.kind == TranscriptEntry::Kind::Output) {
    output_.take(typed);
  } else if (entry.kind == TranscriptEntry::Kind::Doubtful && output_.is_in_unknown_value()) {
    // The lines after it may belong to the value too, so the doubt stays.
    doubted_ = bare;
  } else if (entry.doubt == kMayBeOutput) {
    // The user is asked to enter the line again after a prompt, and that must not be doubted too.
    if (prompt > 0) output_.begin_command(true);
    if (prompt == 0 && is_in_paste_) output_.take(typed);
  } else if (prompt > 0 || !is_empty_line(entry.line)) {
    if (entry.kind == TranscriptEntry::Kind::Command) prompt_ = typed.substr(0, prompt);
    prompt_ = with_final_blank(prompt_);
    output_.begin_command(!prompt_.empty());
  }
  return entry;
}

TranscriptEntry TranscriptReader::after_prompt(SourceLine line, std::size_t prompt) const {
  using Chance = PastedOutput::Chance;
  const Chance chance = output_.chance_of(line.text);
  const bool is_known = output_.has_stored(line.text) || output_.has_printed(line.text);
  const bool is_same_prompt =
      without_digits(line.text.substr(0, prompt)) == without_digits(prompt_);
  const bool is_in_value = output_.is_in_unknown_value();
  const bool may_be_value =
      is_in_value || chance == Chance::Certain || (is_known && chance != Chance::Unlikely) ||
      (is_same_prompt ? output_.awaits_unknown_value() : chance == Chance::Likely);
  if (may_be_value && is_known && !is_same_prompt) return output_entry(std::move(line));
  if (may_be_value && !is_same_prompt && !would_run(line.part(prompt)))
    return output_entry(std::move(line));
  if (is_in_value && trimmed(std::string_view(line.text).substr(prompt)).empty())
    return output_entry(std::move(line));
  TranscriptEntry entry{.line = std::move(line), .has_prompt = true};
  entry.is_for_windows = has_windows_prompt(entry.line.text);
  if (entry.is_for_windows) {
    entry.line.text.replace(prompt, std::string::npos,
                            as_posix_command(entry.line.text.substr(prompt)));
  }
  entry.line.text.replace(0, prompt, std::string(std::max<std::size_t>(prompt, 2) - 2, ' ') + "$ ");
  if (entry.line.text.ends_with("^C")) return doubted(std::move(entry), kCanceledLine);
  if (is_in_value) return doubted(std::move(entry), kMayBeInValue);
  const bool is_doubtful = may_be_value && !entry.bare_text().empty();
  return is_doubtful ? doubted(std::move(entry), kMayBeOutput) : entry;
}

bool TranscriptReader::is_surely_output(std::string_view line) const {
  using Chance = PastedOutput::Chance;
  const Chance chance = output_.chance_of(line);
  if (chance == Chance::Certain || output_.is_the_key(line)) return true;
  if (chance == Chance::Unlikely) return !prompt_.empty() && output_.has_printed(line);
  return output_.has_printed(line) || output_.has_stored(line) ||
         (chance == Chance::Likely && is_in_paste_);
}

TranscriptEntry TranscriptReader::without_prompt(SourceLine line) const {
  if (is_surely_output(line.text)) return output_entry(std::move(line));
  const bool is_open = output_.chance_of(line.text) != PastedOutput::Chance::Unlikely;
  const bool is_likely = !prompt_.empty() || output_.has_printed(line.text);
  TranscriptEntry entry{.line = std::move(line)};
  const std::string& typed = entry.line.text;
  if (is_empty_line(entry.line)) {
    entry.resembles_command = is_hash_and_command(typed) && invokes_etcdctl(typed);
    return entry;
  }
  if (!is_open && !is_likely && !is_known_output(typed)) return entry;
  if (would_run(entry.line)) {
    const bool is_safe = !is_open || (!is_in_paste_ && only_inspects(entry.line));
    return is_safe ? entry : doubted(std::move(entry), kMayBeOutput);
  }
  if (invokes_etcdctl(typed)) return doubted(std::move(entry), kUnknownPrompt);
  // `member add` prints the variables for the new member.
  const bool is_own_variable = !is_open && !typed.starts_with("ETCD_") &&
                               !output_.has_printed(typed) && Shell::is_for_shell(entry.line);
  if (is_own_variable || (!is_likely && !is_known_output(typed))) return entry;
  return output_entry(std::move(entry.line));
}

}  // namespace orrery::script
