// A question accounts for the typed words if it has every one of them, and if they in turn name its subject and make
// one of its claims. Without that second half, "why did w1 receive it" would fit "Why did w1 not receive it?".
//
// The points below only order the list. They never decide whether a question is answered.
#include "why/question/readings.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "base/strings/ascii.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "why/question/filter_words.h"
#include "why/question/indexed_run.h"
#include "why/question/question.h"

namespace orrery::explain {
namespace {

// For each typed word, by the best use that a question has for it. An aside counts half.
constexpr int kOwnNamePoints = 16;
constexpr int kClaimPoints = 14;
constexpr int kSubjectPoints = 12;
constexpr int kNearNamePoints = 10;
constexpr int kOtherWordPoints = 6;
// For a question whose subject and claim are both typed, and for each level of its notability.
constexpr int kWholePoints = 10;
constexpr int kNotabilityPoints = 3;

// A pasted log can be of any length, and its error comes early.
constexpr std::size_t kMaxTypedBytes = 1'000;

using QuestionWords = std::vector<QuestionWord>;

bool is_same_name(std::string_view name, const QuestionWord& word) {
  return std::ranges::equal(name, word.name, {}, lower_case);
}

bool is_named_in(const std::vector<std::string>& names, const QuestionWord& word) {
  return std::ranges::any_of(names,
                             [&](const std::string& one) { return is_same_name(one, word); });
}

bool has_term_of(const QuestionWords& words, const QuestionWord& word) {
  return !word.term.empty() && std::ranges::contains(words, word.term, &QuestionWord::term);
}

// "n2", "term 3", "/svc/api"
bool is_numbered_name(const QuestionWord& word) {
  return word.name.find_first_of("0123456789/") != std::string::npos;
}

bool names_a_member(const QuestionWord& word) {
  return word.name.starts_with('n') && whole_number(word.name.substr(1));
}

// "n3 votes for n5" has the words of "n5 votes for n3".
bool has_members_in_order(const QuestionWords& typed, const QuestionWords& own) {
  std::vector<std::ptrdiff_t> places;
  for (const QuestionWord& word : typed) {
    const auto found = std::ranges::find(own, word.name, &QuestionWord::name);
    if (names_a_member(word) && found != own.end()) places.push_back(found - own.begin());
  }
  return std::ranges::is_sorted(places);
}

struct QuestionFit {
  const OfferedQuestion* question = nullptr;  // not state: points into the caller's list
  bool accounts = false;
  int points = 0;  // 0 if it has none of the words
  std::vector<std::string> unused = {};
};

// What a question has for each of the typed words.
struct WordUses {
  std::vector<int> points;
  std::vector<bool> is_accounted;
  bool has_subject = false;  // among the words that are no aside
  bool has_claim = false;

  void add(std::size_t at, int worth, bool accounts) {
    points[at] = std::max(points[at], worth);
    is_accounted[at] = is_accounted[at] || accounts;
  }
};

class QuestionFilter {
 public:
  QuestionFilter(const OfferedQuestions& offered, std::string_view words)
      : typed_(filter_words(words)) {
    for (const OfferedQuestion& one : offered) {
      for (const QuestionWord& word : typed_) {
        if (word.term.empty() && (is_named_in(one.names, word) || is_named_in(one.near, word)))
          filler_names_.emplace(one.topic.index(), word.name);
      }
    }
  }

  QuestionFit fit_of(const OfferedQuestion& question) {
    WordUses uses{std::vector<int>(typed_.size()), std::vector<bool>(typed_.size())};
    const QuestionWords own = filter_words(question.text);
    use_words(uses, question, own);
    for (const std::string_view claim : split_fields(question.claims, "|"))
      uses.has_claim |= use_claim(uses, words_of(claim));
    if (!question.error.empty()) use_error(uses, question.error);
    QuestionFit out{.question = &question, .points = points_of(uses)};
    for (std::size_t at = 0; at < typed_.size(); ++at) {
      // "a" is a filler, unless it tells this question from another one of its kind.
      const bool matters = !typed_[at].term.empty() ||
                           filler_names_.contains({question.topic.index(), typed_[at].name});
      if (matters && !uses.is_accounted[at]) out.unused.push_back(typed_[at].name);
    }
    const bool is_whole = uses.has_subject && uses.has_claim && has_members_in_order(typed_, own);
    out.accounts = is_whole && out.unused.empty();
    if (out.points > 0) {
      out.points +=
          (is_whole ? kWholePoints : 0) + kNotabilityPoints * static_cast<int>(question.notability);
    }
    return out;
  }

 private:
  // Many questions have the same lists of words.
  const QuestionWords& words_of(std::string_view list) {
    const auto known = known_.find(list);
    return known != known_.end() ? known->second
                                 : known_.emplace(list, filter_words(list)).first->second;
  }

  void use_words(WordUses& uses, const OfferedQuestion& question, const QuestionWords& own) {
    const QuestionWords& subjects = words_of(question.subjects);
    const QuestionWords& related = words_of(question.related);
    for (std::size_t at = 0; at < typed_.size(); ++at) {
      const QuestionWord& word = typed_[at];
      // Only a claim can be denied.
      if (word.term == kNotTerm) continue;
      const bool is_own = is_named_in(question.names, word);
      const bool is_subject = has_term_of(subjects, word);
      const bool is_value = is_same_name(question.value, word);
      if (has_term_of(related, word)) uses.add(at, kOtherWordPoints, false);
      const auto own_points = is_numbered_name(word) ? kNearNamePoints : kOtherWordPoints;
      if (has_term_of(own, word)) uses.add(at, own_points, true);
      if (is_named_in(question.near, word)) uses.add(at, kNearNamePoints, true);
      if (is_subject) uses.add(at, kSubjectPoints, true);
      if (is_value) uses.add(at, kClaimPoints, true);
      if (is_own) uses.add(at, kOwnNamePoints, true);
      uses.has_subject |= !word.is_aside && (is_own || is_subject);
      uses.has_claim |= !word.is_aside && is_value;
    }
  }

  // Returns whether all of the claim is typed, and not as an aside.
  bool use_claim(WordUses& uses, const QuestionWords& claim) const {
    const auto is_typed = [&](const QuestionWord& word) {
      return word.term.empty() || has_term_of(typed_, word);
    };
    const bool is_made = std::ranges::all_of(claim, is_typed);
    std::set<std::string_view> in_main_part{""};
    for (std::size_t at = 0; at < typed_.size(); ++at) {
      const QuestionWord& word = typed_[at];
      if (!has_term_of(claim, word)) continue;
      if (word.term == kNotTerm && !is_made) continue;
      uses.add(at, is_made && word.term != kNotTerm ? kClaimPoints : kOtherWordPoints, is_made);
      if (!word.is_aside) in_main_part.insert(word.term);
    }
    return in_main_part.size() > 1 && std::ranges::all_of(claim, [&](const QuestionWord& word) {
             return in_main_part.contains(word.term);
           });
  }

  // An error's message is both a subject and a claim. gRPC wraps it in further words.
  void use_error(WordUses& uses, const std::string& error) {
    const bool is_quoted =
        use_claim(uses, words_of(narration::describe_error({.code = {}, .detail = error})));
    uses.has_subject |= is_quoted;
    uses.has_claim |= is_quoted;
    const QuestionWords& whole = words_of(error + " error");
    for (std::size_t at = 0; at < typed_.size(); ++at) {
      if (has_term_of(whole, typed_[at]) && (is_quoted || typed_[at].term != kNotTerm))
        uses.add(at, kOtherWordPoints, true);
    }
  }

  // A word counts once. A denial alone makes no question near, and one that is left over sets it back.
  int points_of(const WordUses& uses) const {
    std::map<std::string_view, int> by_word;
    int denial = 0;
    int setback = 0;
    for (std::size_t at = 0; at < typed_.size(); ++at) {
      const QuestionWord& word = typed_[at];
      const int worth = uses.points[at] / (word.is_aside || word.term.empty() ? 2 : 1);
      // The question is about another member, watch or key.
      if (worth == 0 && !word.is_aside && is_numbered_name(word)) setback += kOtherWordPoints;
      if (word.term != kNotTerm) {
        int& best = by_word[word.term.empty() ? word.name : word.term];
        best = std::max(best, worth);
      } else if (!word.is_aside) {
        denial = worth > 0 ? worth : -kOtherWordPoints;
      }
    }
    int out = 0;
    for (const auto& [word, worth] : by_word) out += worth;
    return out == 0 ? 0 : std::max(out + denial - setback, 1);
  }

  QuestionWords typed_;
  std::set<std::pair<std::size_t, std::string>> filler_names_;  // with the kind of topic
  std::map<std::string, QuestionWords, std::less<>> known_;
};

// The best of each topic and of each series.
std::vector<QuestionFit> nearest_of(std::vector<QuestionFit> fits) {
  std::ranges::stable_sort(fits, std::ranges::greater(), [](const QuestionFit& one) {
    return std::tuple(one.accounts, one.points, one.question->when);
  });
  std::vector<QuestionFit> out;
  for (QuestionFit& one : fits) {
    if (out.size() == kMaxReadings) break;
    const auto is_alike = [&](const QuestionFit& kept) {
      return kept.question->topic == one.question->topic ||
             (!one.question->series.empty() && kept.question->series == one.question->series);
    };
    const bool is_near = out.empty() || one.accounts || 3 * one.points >= out.front().points;
    if (is_near && std::ranges::none_of(out, is_alike)) out.push_back(std::move(one));
  }
  return out;
}

Reading reading_of(const OfferedQuestion& question, const sim::World& world) {
  return {question.topic, question.text, "why " + to_text(question.topic, world)};
}

// An error of etcd that the words quote, and that nothing in the run has reported. Otherwise it is empty.
std::string absent_error(std::string words, const OfferedQuestions& offered) {
  std::ranges::transform(words, words.begin(), lower_case);
  for (auto code = Errc::EmptyKey; code != Errc::Unavailable;
       code = static_cast<Errc>(static_cast<int>(code) + 1)) {
    const std::string message = narration::describe_error(fail(code).error());
    const auto has_it = [&](std::string_view error) { return error.contains(message); };
    if (message.contains(' ') && has_it(words) &&
        std::ranges::none_of(offered, has_it, &OfferedQuestion::error))
      return message;
  }
  return {};
}

}  // namespace

Readings filter_questions(const OfferedQuestions& offered, const sim::World& world,
                          std::string_view words) {
  constexpr std::string_view kGrpcWrapperEnd = "desc = ";
  if (const std::size_t wrapper = words.rfind(kGrpcWrapperEnd); wrapper != std::string_view::npos)
    words.remove_prefix(wrapper + kGrpcWrapperEnd.size());
  words = words.substr(0, kMaxTypedBytes);
  QuestionFilter filter(offered, words);
  std::vector<QuestionFit> fits;
  for (const OfferedQuestion& one : offered) {
    if (QuestionFit fit = filter.fit_of(one); fit.points > 0) fits.push_back(std::move(fit));
  }
  Readings out{.fit = fits.empty() ? Readings::Fit::Nothing : Readings::Fit::Unsure};
  for (const OfferedQuestion& one : offered) {
    if (out.fit == Readings::Fit::Nothing && one.notability != Notability::Ordinary)
      fits.push_back({.question = &one, .points = static_cast<int>(one.notability)});
  }
  fits = nearest_of(std::move(fits));
  const bool has_one = std::ranges::count_if(fits, &QuestionFit::accounts) == 1;
  if (has_one) {
    out.fit = Readings::Fit::Words;
    const int best = fits.front().points;
    std::erase_if(fits, [&](const QuestionFit& one) { return 4 * one.points < 3 * best; });
  } else {
    out.absent_error = absent_error(std::string(words), offered);
  }
  if (!fits.empty()) out.unused = fits.front().unused;
  for (const QuestionFit& one : fits) out.all.push_back(reading_of(*one.question, world));
  return out;
}

std::string absence_text(const Readings& readings) {
  if (readings.absent_error.empty()) return {};
  return text("No request of this run has failed with \"{}\".", readings.absent_error);
}

std::string doubt_text(const Readings& readings) {
  constexpr std::size_t kMaxNamed = 3;
  if (readings.fit == Readings::Fit::Nothing)
    return "these words fit nothing that has happened in this run";
  if (readings.unused.empty()) return "these words do not single out one question";
  std::vector<std::string> words;
  for (const std::string& one : readings.unused) {
    if (words.size() < kMaxNamed && !std::ranges::contains(words, excerpt(one)))
      words.push_back(excerpt(one));
  }
  return text("the nearest question of this run says nothing about {}",
              narration::format_list(words));
}

std::vector<Reading> questions_about(const IndexedRun& run, const WhyTopic& item) {
  std::vector<Reading> out;
  for (const OfferedQuestion& one : offered_about(run, item)) {
    if (out.size() < kMaxReadings && !std::ranges::contains(out, one.topic, &Reading::topic))
      out.push_back(reading_of(one, run.timeline.world()));
  }
  return out;
}

}  // namespace orrery::explain
