// Implements `orrery symptoms`, which asks up to six questions, lists the matching etcd bugs and plays each of them.
#include "course/bug_catalog/symptoms.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "base/strings/shell_quote.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/json/json_output.h"
#include "cli/print.h"
#include "course/bug_catalog/catalog.h"
#include "course/bug_catalog/descriptions.h"
#include "platform/files.h"
#include "platform/line_editor.h"
#include "platform/terminal.h"
#include "script/language/text/command_tokens.h"

namespace orrery::cli {
namespace {

using bug_catalog::SuspectedBug;
using bug_catalog::SymptomAnswers;

Result<void> take_yes_or_no(std::optional<bool>& out, const std::string& word) {
  if (!course::is_one_of(word, {"y", "yes", "n", "no"})) {
    return fail(Errc::InvalidArgument,
                text("expected the answer yes or no, found {}", quoted(word)));
  }
  out = word.starts_with('y');
  return {};
}

Result<void> take_members(SymptomAnswers& out, const std::string& word) {
  const unsigned count = whole_number<unsigned>(word).value_or(0);
  if (count == 0) {
    return fail(Errc::InvalidArgument,
                text("expected the number of members, found {}", quoted(word)));
  }
  out.alone = count == 1;
  return {};
}

Result<void> take_seen(SymptomAnswers& out, const std::string& word) {
  const auto seen = bug_catalog::parse_symptom(word);
  if (!seen) return fail(seen.error());
  out.seen = *seen;
  return {};
}

Result<void> take_release(SymptomAnswers& out, const std::string& word) {
  out.release = word;
  const auto known = bug_catalog::suspects_of(out);
  if (known) return {};
  out.release.clear();
  return fail(known.error());
}

// The six questions, the most informative first.
struct Question {
  std::string text;
  std::string SymptomsOptions::* option;
  Result<void> (*take)(SymptomAnswers& out, const std::string& word);  // requires: a word
};

std::string what_is_seen() {
  std::string out = text("{}\n", bug_catalog::kSymptomQuestions[0]);
  int number = 0;
  for (const bug_catalog::SymptomRow& row : bug_catalog::symptom_table()) {
    out += text("{:>4}  {}\n", ++number, row.description);
  }
  return out + "Or paste text from etcd's log.\n";
}

// Formats a question with its possible answers.
std::string format_question(std::size_t number, const char* answers) {
  return text("{}{}\n", bug_catalog::kSymptomQuestions.at(number), answers);
}

const std::vector<Question>& questions() {
  static const std::vector<Question> all{
      {what_is_seen(), &SymptomsOptions::seen, take_seen},
      {format_question(1, " (v3.5.9)"), &SymptomsOptions::release, take_release},
      {format_question(2, ""), &SymptomsOptions::members, take_members},
      {format_question(3, " (yes, no)"), &SymptomsOptions::restarted,
       [](SymptomAnswers& out, const std::string& word) {
         return take_yes_or_no(out.restarted, word);
       }},
      {format_question(4, " (yes, no)"), &SymptomsOptions::auth,
       [](SymptomAnswers& out, const std::string& word) { return take_yes_or_no(out.auth, word); }},
      {format_question(5, " (yes, no)"), &SymptomsOptions::compacted,
       [](SymptomAnswers& out, const std::string& word) {
         return take_yes_or_no(out.compacted, word);
       }},
  };
  return all;
}

// No answer has several words or is this long.
bool is_log_line(std::string_view line) {
  constexpr std::size_t kLongestAnswer = 24;
  return trimmed(line).size() > kLongestAnswer || split_fields(line).size() > 1;
}

// A pasted log arrives line by line. It ends at an empty line in a terminal, and with the input in a pipe.
void take_pasted_log(platform::LineEditor& console, std::string& log) {
  while (const auto line = console.read_line("")) {
    if (line->empty() && console.is_interactive()) return;
    log += *line + "\n";
  }
}

// Repeats the question until the answer is valid or is log text. Returns false at the end of input.
bool ask(platform::LineEditor& console, const Question& question, SymptomAnswers& answers,
         std::string& log) {
  out(question.text);
  while (true) {
    const auto line = console.read_line("press Enter if you don't know > ");
    if (!line) return false;
    if (line->empty()) return true;
    const auto taken = question.take(answers, *line);
    if (taken) return true;
    if (!is_log_line(*line)) {
      err(taken.error().detail + "\n");
      continue;
    }
    log += *line + "\n";
    if (console.is_interactive()) out("Reading log text; an empty line ends it.\n");
    take_pasted_log(console, log);
    answers.log = bug_catalog::clues_in(log);
    if (!console.is_interactive() || question.option == &SymptomsOptions::seen)
      return console.is_interactive();
    out(question.text);
  }
}

void show(const std::vector<SuspectedBug>& suspects) {
  if (suspects.empty()) {
    out("No known bug matches these symptoms. `orrery fuzz` searches for new ones.\n");
    return;
  }
  int number = 0;
  for (const SuspectedBug& one : suspects) {
    out(text("{:>3}  {}\n     --bug {}\n     {}\n     etcd {} ({}), {}\n", ++number,
             bug_catalog::entry_of(*one.row).title, one.row->name, one.row->sentence,
             one.row->issue, one.row->affected, bug_catalog::fix_text(*one.row)));
    if (one.is_in_log) out("     The log has a message that this bug causes.\n");
    if (one.is_inherited)
      out("     Possible only if the cluster ran an affected release before this one.\n");
    if (!one.script.empty()) out(text("     orrery play {}\n", shell_word(one.script)));
  }
}

void show_json(const std::vector<SuspectedBug>& suspects) {
  for (const SuspectedBug& one : suspects) {
    OrderedJson object = {{"card", one.row->card},         {"quirk", one.row->name},
                          {"issue", one.row->issue},       {"affected", one.row->affected},
                          {"sentence", one.row->sentence}, {"script", one.script}};
    if (one.is_in_log) object["in_log"] = true;
    if (one.is_inherited) object["inherited"] = true;
    print_json(object);
  }
}

void play_some(platform::LineEditor& console, const std::vector<SuspectedBug>& suspects) {
  while (const auto line =
             console.read_line("Number of the bug to reproduce, or Enter to quit > ")) {
    const auto number = leading_number<std::size_t>(*line);
    if (line->empty()) return;
    if (number == 0 || number > suspects.size() || suspects[number - 1].script.empty()) {
      err(text("expected a number from 1 to {}\n", suspects.size()));
      continue;
    }
    PlayOptions options;
    options.what = suspects[number - 1].script;
    play(options);
  }
}

// Asks the questions that no flag has answered, until at most one suspect is left.
void ask_remaining_questions(platform::LineEditor& console, const SymptomsOptions& options,
                             SymptomAnswers& answers, std::string& log) {
  for (const Question& question : questions()) {
    const bool is_in_log =
        question.option == &SymptomsOptions::seen
            ? !answers.log.symptoms.empty()
            : question.option == &SymptomsOptions::release && !answers.log.release.empty();
    if (is_in_log || !(options.*question.option).empty()) continue;
    if (!ask(console, question, answers, log)) break;
    const auto left = bug_catalog::suspects_of(answers);
    if (left && left->size() <= 1) break;
  }
}

Result<std::string> log_of(const SymptomsOptions& options) {
  const std::string log_text = joined(options.log_text, " ");
  if (options.log_file.empty()) return log_text;
  const auto bytes = platform::read_file(options.log_file == "-" ? "/dev/stdin" : options.log_file);
  if (!bytes) return bytes;
  return log_text + "\n" + *bytes;
}

// Returns whether any flag answers a question.
Result<bool> take_flags(const SymptomsOptions& options, SymptomAnswers& answers) {
  bool has_any = !options.upgraded.empty();
  if (has_any) {
    const auto taken = take_yes_or_no(answers.upgraded, options.upgraded);
    if (!taken) return fail(taken.error());
  }
  for (const Question& question : questions()) {
    const std::string& word = options.*question.option;
    if (word.empty()) continue;
    has_any = true;
    const auto taken = question.take(answers, word);
    if (!taken) return fail(taken.error());
  }
  return has_any;
}

// A panic or an operator's mistake has its own message, and bugs that merely stop a member too would distract from it.
// Prints what the log shows, and returns false if that is the whole answer.
bool narrow_to_log(const SymptomAnswers& answers, std::vector<SuspectedBug>& suspects) {
  using bug_catalog::Symptom;
  const bug_catalog::LogClues& log = answers.log;
  const bool has_cause = !log.operator_cause.empty();
  if (has_cause) out(text("{}\n", log.operator_cause));
  if (!has_cause && !log.symptoms.has(Symptom::Stops)) return true;
  const bool has_other_symptom =
      answers.seen || log.symptoms.has(Symptom::Alarm) || log.symptoms.has(Symptom::Differ);
  if (std::ranges::none_of(suspects, &SuspectedBug::is_in_log)) {
    out("No known bug that fits your answers prints this message.\n");
    if (!has_cause && !has_other_symptom) {
      out("`orrery open` checks the data directory, and `--seen stops` lists all bugs that stop a "
          "member.\n");
    }
    return has_other_symptom;
  }
  if (!has_cause || has_other_symptom) return true;
  std::erase_if(suspects, [](const SuspectedBug& one) { return !one.is_in_log; });
  out("These bugs cause the same message:\n");
  return true;
}

}  // namespace

int symptoms(const SymptomsOptions& options) {
  auto log = log_of(options);
  if (!log) return stopped(log.error());
  SymptomAnswers answers{.log = bug_catalog::clues_in(*log)};
  const auto has_flags = take_flags(options, answers);
  if (!has_flags) return stopped(has_flags.error());
  const bool says_something = *has_flags || !log->empty();
  // A script that passes flags is not prompted for the rest.
  const bool asks =
      !options.json && (platform::is_terminal(platform::StandardStream::In) || !says_something);
  std::optional<platform::LineEditor> console;
  if (asks) console.emplace("", [](const std::string&) { return platform::Candidates{}; });
  if (asks) ask_remaining_questions(*console, options, answers, *log);
  if (!log->empty() && answers.log.symptoms.empty()) {
    err("The log text has no message that shows a known symptom.\n");
    if (!answers.seen) {
      err("Name the symptom with --seen; `orrery symptoms` lists them.\n");
      return kInconclusive;
    }
  }
  auto suspects = bug_catalog::suspects_of(answers);
  if (!suspects) return stopped(suspects.error());
  if (options.json) {
    show_json(*suspects);
    return kHolds;
  }
  if (!narrow_to_log(answers, *suspects)) return kHolds;
  show(*suspects);
  if (asks && !suspects->empty()) play_some(*console, *suspects);
  return kHolds;
}

}  // namespace orrery::cli
