#include "course/gradebook/class_report.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "base/strings/markup.h"
#include "base/text.h"

namespace orrery::course {

namespace {

// Counts things that are worded differently in each student's variant, and keeps the first wording.
class WordingTally {
 public:
  struct Entry {
    std::string text;
    std::size_t count = 0;
  };

  void add(const std::string& key, std::string_view text) {
    const auto [at, is_new] = places_.try_emplace(key, entries_.size());
    if (is_new) entries_.push_back({.text = std::string(text)});
    ++entries_[at->second].count;
  }

  std::vector<Entry> sorted_by_frequency() const {
    std::vector<Entry> out = entries_;
    std::ranges::stable_sort(out, std::ranges::greater(), &Entry::count);
    return out;
  }

 private:
  std::map<std::string, std::size_t> places_;
  std::vector<Entry> entries_;
};

// The question or the first sentence. The rest differs per student.
std::string_view gist_of(std::string_view lost) {
  lost = lost.substr(0, lost.find('\n'));
  const bool is_question = lost.starts_with('"');
  const std::size_t end = lost.find(is_question ? "\" " : ". ");
  return lost.substr(0, end == std::string_view::npos || !is_question ? end : end + 1);
}

// Variants permute the members, so "n1 leads" and "n3 leads" are the same goal.
std::string without_member_numbers(std::string_view text) {
  std::string out(text);
  for (std::size_t i = 1; i < out.size(); ++i) {
    const bool starts_word = i == 1 || out[i - 2] < 'a' || out[i - 2] > 'z';
    if (starts_word && out[i - 1] == 'n' && out[i] >= '1' && out[i] <= '9') out[i] = '#';
  }
  return out;
}

std::string losses_table(const std::vector<CohortRow>& rows) {
  std::string out = "<table><tr><th>Part</th><th>Submissions</th><th>What was missing</th></tr>\n";
  for (std::size_t part = 0; part < max_parts(rows); ++part) {
    WordingTally tally;
    for (const CohortRow& row : rows) {
      if (part >= row.parts.size()) continue;
      std::set<std::string> counted;
      for (const std::string_view reason : reasons_in(row.parts[part].lost)) {
        const std::string key = without_member_numbers(gist_of(reason));
        if (counted.insert(key).second) tally.add(key, gist_of(reason));
      }
    }
    for (const auto& [what, count] : tally.sorted_by_frequency()) {
      out += text("<tr><td>{}</td><td>{}</td><td>{}</td></tr>\n",
                  html_text(name_of_part(rows, part)), count, html_text(what));
    }
  }
  return out + "</table>\n";
}

// The class's first answers to one question, in the words of one student's variant.
struct PolledQuestion {
  std::size_t part = 0;
  const Prediction* wording = nullptr;
  std::size_t answered = 0;
  std::size_t right = 0;
  WordingTally incorrect_answers = {};

  // Choices correspond by their position. A typed value stays as it is.
  std::string in_common_wording(const Prediction& one, const std::string& answer) const {
    const auto choice =
        static_cast<std::size_t>(std::ranges::find(one.choices, answer) - one.choices.begin());
    return choice < wording->choices.size() ? wording->choices[choice] : answer;
  }

  void add(const Prediction& one) {
    ++answered;
    right += one.is_right ? 1U : 0U;
    if (one.is_right) return;
    std::string mistake = in_common_wording(one, one.answer);
    // What is wrong in this student's variant may be the right answer that the table shows.
    const std::string expected = in_common_wording(one, one.right);
    if (expected != wording->right)
      mistake += text(" (in a variant whose answer is: {})", expected);
    incorrect_answers.add(mistake, mistake);
  }
};

// The question that most students got wrong comes first.
std::vector<PolledQuestion> polled_questions(const std::vector<CohortRow>& rows) {
  // Editions of a lab have different questions at the same position.
  std::map<std::tuple<std::size_t, std::size_t, std::size_t>, PolledQuestion> all;
  for (const CohortRow& row : rows) {
    for (std::size_t part = 0; part < row.parts.size(); ++part) {
      const std::vector<Prediction>& predictions = row.parts[part].predictions;
      for (std::size_t i = 0; i < predictions.size(); ++i) {
        const Prediction& one = predictions[i];
        if (one.answer.empty()) continue;
        const PolledQuestion first{.part = part, .wording = &one};
        all.try_emplace({row.edition, part, i}, first).first->second.add(one);
      }
    }
  }
  std::vector<PolledQuestion> out;
  out.reserve(all.size());
  for (auto& [_, one] : all) out.push_back(std::move(one));
  std::ranges::stable_sort(out, std::ranges::greater(),
                           [](const PolledQuestion& one) { return one.answered - one.right; });
  return out;
}

std::string predictions_table(const std::vector<PolledQuestion>& questions) {
  constexpr std::size_t kMaxIncorrectAnswers = 5;
  std::string out =
      "<p>Each student's first answer counts here, even if a later attempt earned the points. "
      "Members "
      "and numbers are those of one student's variant.</p>\n"
      "<table><tr><th>Part</th><th>Question</th><th>Right at first</th><th>Wrong "
      "answers</th></tr>\n";
  for (const PolledQuestion& one : questions) {
    std::vector<WordingTally::Entry> incorrect_answers =
        one.incorrect_answers.sorted_by_frequency();
    incorrect_answers.resize(std::min(incorrect_answers.size(), kMaxIncorrectAnswers));
    std::string answers;
    for (const auto& [answer, count] : incorrect_answers)
      answers += text("<b>{}</b>: {}<br>", count, html_text(answer));
    out += text(
        "<tr><td>Part {}</td><td>{}<br><i>{}</i></td><td><meter value=\"{}\" "
        "max=\"{}\"></meter><br>"
        "{} of {}</td><td>{}</td></tr>\n",
        one.part + 1, html_text(one.wording->question), html_text(one.wording->right), one.right,
        one.answered, one.right, one.answered, answers);
  }
  return out + "</table>\n";
}

}  // namespace

std::string class_report(const std::vector<CohortRow>& rows) {
  const std::vector<PolledQuestion> questions = polled_questions(rows);
  return (questions.empty() ? "" : "<h2>First predictions</h2>\n" + predictions_table(questions)) +
         "<h2>Where points were lost</h2>\n" + losses_table(rows);
}

}  // namespace orrery::course
