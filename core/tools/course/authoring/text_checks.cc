#include "course/authoring/text_checks.h"

#include <algorithm>
#include <set>

#include "base/strings/ascii.h"
#include "base/strings/split.h"
#include "base/strings/wide_text.h"
#include "base/text.h"
#include "script/language/text/command_tokens.h"

namespace orrery::course {

namespace {

constexpr std::size_t kHintsPerTask = 3;
constexpr std::string_view kPunctuation = " \n,;:!?()[]\"'";

bool is_digits(std::string_view word) {
  return !word.empty() && std::ranges::all_of(word, is_digit);
}

bool is_member_word(std::string_view word) {
  return word.size() == 2 && word[0] == 'n' && is_digit(word[1]);
}

// Replaces what lies between `open` and `close` with one neutral word.
std::string without_spans(std::string text, char open, char close) {
  for (auto at = text.find(open); at != std::string::npos; at = text.find(open, at + 1)) {
    const std::size_t end = text.find(close, at + 1);
    if (end == std::string::npos) break;
    text.replace(at, end + 1 - at, "x");
  }
  return text;
}

std::vector<std::string> prose_tokens(const std::string& written) {
  const std::string plain = without_spans(without_spans(written, '`', '`'), '{', '}');
  std::vector<std::string> out;
  for (std::string_view word : split_fields(plain, kPunctuation)) {
    if (word.ends_with('.')) word.remove_suffix(1);
    std::string& lower = out.emplace_back();
    for (const char c : word) lower += lower_case(c);
  }
  return out;
}

// A reference, a year or a constant with a unit is not a statement about the state.
bool is_exempt_number(const std::vector<std::string>& words, std::size_t at) {
  const bool has_unit =
      at + 1 < words.size() && is_one_of(words[at + 1], {"ms", "s", "seconds", "minutes", "bytes",
                                                         "kb", "kib", "mb", "mib", "gb", "gib"});
  if (has_unit || (words[at].size() == 4 && words[at].starts_with("20"))) return true;
  while (at > 0 && (is_digits(words[at - 1]) || is_one_of(words[at - 1], {"and", "to"}))) --at;
  return at > 0 &&
         is_one_of(words[at - 1], {"lab", "labs", "part", "parts", "section", "figure", "page",
                                   "chapter", "issue", "hint", "etcd", "version"});
}

// "n1, n2 and n3" is true in every variant.
bool lists_members(const std::vector<std::string>& words) {
  for (std::size_t at = 3; at < words.size(); ++at) {
    if (is_member_word(words[at - 3]) && is_member_word(words[at - 2]) && words[at - 1] == "and" &&
        is_member_word(words[at]))
      return true;
  }
  return false;
}

class TextChecker {
 public:
  TextChecker(const Part& part, const std::vector<const script::Command*>& commands)
      : part_(part), commands_(commands) {}

  std::vector<std::string> run() {
    for (std::size_t at = part_.lines.first; at < part_.lines.behind; ++at)
      take_facts(commands_[at]->body);
    for (std::size_t at = part_.lines.first; at < part_.lines.behind; ++at) {
      place_ = commands_[at]->place;
      look_at(commands_[at]->body);
    }
    return std::move(findings_);
  }

 private:
  void add(const std::string& what) {
    findings_.push_back(script::fail_at(place_, what).error().detail);
  }

  void take_facts(const script::CommandBody& body) {
    if (const auto* ask = get_if<script::Ask>(&body)) {
      for (const script::Expression& one : ask->conditions) take_names(script::to_text(one));
      if (!ask->query.empty()) take_names(script::to_text(ask->query));
    } else if (const script::Arguments* goal = script::arguments_of(body, "goal")) {
      take_names(script::to_text(goal->expression("CONDITION")));
    } else if (!holds_alternative<script::Say>(body) &&
               !is_command(body, {"task", "hint", "right", "wrong", "reading", "points"})) {
      const std::string line = script::to_text(body);
      take_names(line);
      if ((line + " ").contains("cluster 1 ")) backed_.insert("n1");
    }
  }

  // Takes each run of digits, as a member if it follows a lone n.
  void take_names(std::string_view line) {
    for (std::size_t at = 0; at < line.size(); ++at) {
      if (!is_digit(line[at])) continue;
      const std::size_t end = std::min(line.find_first_not_of("0123456789", at), line.size());
      const bool is_member = at > 0 && line[at - 1] == 'n' && (at == 1 || !is_letter(line[at - 2]));
      backed_.insert(text("{}{}", is_member ? "n" : "", line.substr(at, end - at)));
      at = end;
    }
  }

  void look_at(const script::CommandBody& body) {
    if (const auto* say = get_if<script::Say>(&body)) look_at_text(say->text, kMaxPassageWords);
    if (const auto* ask = get_if<script::Ask>(&body)) {
      look_at_text(ask->question, kMaxPassageWords);
      look_at_text(ask->explanation, kMaxPassageWords);
      if (ask->choices.size() == 2) add("a question with two choices is a coin toss; add a third");
    }
    if (const script::Arguments* hint = script::arguments_of(body, "hint")) {
      look_at_text(hint->text("TEXT"), kMaxPassageWords);
    }
    if (const script::Arguments* goal = script::arguments_of(body, "goal")) {
      look_at_text(goal->text("TEXT"), kMaxGoalWords);
      if (goal->text("TEXT").empty())
        add("expected `as TEXT`, which the student sees, after the condition");
    }
    const script::Arguments* task = script::arguments_of(body, "task");
    if (task == nullptr) return;
    look_at_text(task->text("TEXT"), kMaxTaskWords);
    if (part_.task.hints.size() != kHintsPerTask) {
      add(text("expected {} hints for this task, found {}", kHintsPerTask,
               part_.task.hints.size()));
    }
    if (part_.task.goals().size() > kMaxGoals) {
      add(text("expected at most {} goals for this task, found {}", kMaxGoals,
               part_.task.goals().size()));
    }
  }

  void look_at_text(const std::string& written, std::size_t max_word_count) {
    const std::size_t count =
        count_words(without_spans(without_spans(written, '`', '`'), '{', '}'));
    if (count > max_word_count)
      add(text("this text has {} words; the maximum is {}", count, max_word_count));
    const std::vector<std::string> words = prose_tokens(written);
    std::set<std::string> unbacked;
    for (std::size_t at = 0; at < words.size(); ++at) {
      const bool is_fact = is_member_word(words[at])
                               ? !lists_members(words)
                               : is_digits(words[at]) && !is_exempt_number(words, at);
      if (is_fact && !backed_.contains(words[at])) unbacked.insert(words[at]);
    }
    for (const std::string& one : unbacked) {
      add(
          text("no command of this part contains {}, so it may differ in a student's variant; use "
               "{{EXPR}}, or add `quietly expect`",
               one));
    }
  }

  const Part& part_;
  const std::vector<const script::Command*>& commands_;
  std::set<std::string> backed_;
  script::TextPlace place_;
  std::vector<std::string> findings_;
};

// Compares beginnings, so that "commit" is found in "committed".
bool mentions(const std::string& written, const std::string& word) {
  constexpr std::size_t kStem = 5;
  return std::ranges::any_of(prose_tokens(written), [&](const std::string& one) {
    return one.substr(0, kStem) == word.substr(0, kStem);
  });
}

// Whether the words from `at` on state that a member leads.
bool says_leads(const std::vector<std::string>& words, std::size_t at) {
  const auto word = [&](std::size_t i) { return i < words.size() ? words[i] : std::string(); };
  const bool is_supposed =
      at > 0 && is_one_of(words[at - 1], {"if", "when", "until", "that", "whether", "once", "while",
                                          "thinks", "believes"});
  const bool leads = is_one_of(word(at + 1), {"leads", "won"}) ||
                     (word(at + 1) == "is" && word(at + 2) == "the" && word(at + 3) == "leader");
  return is_member_word(words[at]) && leads && !is_supposed;
}

}  // namespace

std::vector<std::string> text_findings(const Part& part,
                                       const std::vector<const script::Command*>& commands) {
  return TextChecker(part, commands).run();
}

std::string untrue_in(const std::string& shown, script::Interpreter& run) {
  if (without_spans(shown, '`', '`').contains('{')) {
    return text("a value in braces could not be filled in: {}", trimmed(shown));
  }
  const std::vector<std::string> words = prose_tokens(shown);
  for (std::size_t at = 0; at < words.size(); ++at) {
    if (!says_leads(words, at) || fill_in_values(run, text("{{{}.role}}", words[at])) == "leader")
      continue;
    return text("{} is not a leader here, but the text says: {}", words[at], trimmed(shown));
  }
  return {};
}

std::string answer_given_away(const std::string& title, const script::Ask& ask) {
  constexpr std::size_t kShortestTerm = 5;  // shorter words are mostly articles and prepositions
  if (ask.right == 0 || ask.right > ask.choices.size()) return {};
  for (const std::string& word : prose_tokens(title)) {
    const auto has_it = [&](const std::string& choice) { return mentions(choice, word); };
    if (word.size() >= kShortestTerm && !has_it(ask.question) &&
        has_it(ask.choices[ask.right - 1]) && std::ranges::count_if(ask.choices, has_it) == 1)
      return word;
  }
  return {};
}

std::vector<std::string> code_spans(const std::string& text) {
  std::vector<std::string> out;
  for (auto at = text.find('`'); at != std::string::npos; at = text.find('`', at + 1)) {
    const std::size_t end = text.find('`', at + 1);
    if (end == std::string::npos) break;
    out.push_back(text.substr(at + 1, end - at - 1));
    at = end;
  }
  return out;
}

}  // namespace orrery::course
