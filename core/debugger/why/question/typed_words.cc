#include "why/question/typed_words.h"

#include <algorithm>
#include <span>
#include <utility>

#include <climits>

#include "base/strings/search_terms.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::explain {
namespace {

// "t" is what lower_case_words() leaves of "n't". Two words with a hyphen stand for both in a row.
constexpr std::string_view kDenials =
    "not no never cannot cant doesnt dont didnt isnt arent wasnt hasnt wont couldnt t unable "
    "without "
    "nobody none fail-to fails-to failed-to failing-to refuses-to";
// What follows one of these is the circumstance.
constexpr std::string_view kCircumstances =
    "after when whenever while during if because once since upon despite although though with on "
    "under "
    "due caused-by triggered-by";
constexpr std::string_view kPrepositions = "with on under";
constexpr std::string_view kDeterminers = "the my our this";
// What comes before one of these is the circumstance.
constexpr std::string_view kConsequences =
    "cause causes caused causing leads-to results-in makes triggers but yet and-now and-then why "
    "how-come";
// A word after one of these may be a key, however common it is.
constexpr std::string_view kKeyMarkers = "key put get del watch of for";

bool is_listed(std::string_view list, std::string_view word) {
  return std::ranges::count(split_fields(list), word) > 0;
}

// A field without the quotes and punctuation around it.
std::string_view bare_name(std::string_view field) {
  const std::size_t begin = field.find_first_not_of("\"'`(");
  const std::size_t end = field.find_last_not_of("\"'`),.:;?!");
  if (begin == std::string_view::npos || end == std::string_view::npos || end < begin) return {};
  const std::string_view name = field.substr(begin, end + 1 - begin);
  return name.ends_with("'s") ? name.substr(0, name.size() - 2) : name;
}

// Two words such as "timed out" have one term.
void add_english(std::vector<TypedWord>& out, const std::string& word) {
  const std::vector<std::string> terms = search_terms(word);
  if (!out.empty() && word == "t") {
    // The verb of "can't" or "won't" is not the word "can" or "won".
    out.back().is_common = true;
    out.back().term += "'";
  }
  if (!out.empty()) {
    const std::string both = out.back().word + " " + word;
    const std::vector<std::string> joint = search_terms(both);
    if (joint.size() == 1 && joint != terms && joint != search_terms(out.back().word)) {
      out.back() = {.word = both, .term = joint.front()};
      return;
    }
  }
  out.push_back({.word = word,
                 .term = terms.empty() ? word : terms.front(),
                 .is_common = terms.empty() || is_listed(kDenials, word)});
}

// In "the events on w2 lack the value", the circumstance is only the name.
bool ends_circumstance(const std::vector<TypedWord>& words, std::size_t at) {
  return at >= 2 && words[at].term == name_term(words[at].word) &&
         is_listed(kPrepositions, words[at - 1].word) && !words[at - 2].is_circumstance;
}

// What came before a consequence is its circumstance. But "..., why?" says nothing new.
void mark_before_consequence(std::span<TypedWord> words, std::size_t at) {
  if (std::ranges::all_of(words.subspan(at + 1), &TypedWord::is_common)) return;
  for (TypedWord& earlier : words.first(at)) earlier.is_circumstance = true;
}

// Whether the word at `at` is listed, alone or joined with the next one.
bool begins_listed(std::string_view list, std::span<const TypedWord> words, std::size_t at) {
  const std::string pair = at + 1 < words.size() ? words[at].word + "-" + words[at + 1].word : "";
  return is_listed(list, words[at].word) || is_listed(list, pair);
}

// Marks the clause that begins at `first`. A denial reaches the next two terms: "does not get events". In a question
// such as "didn't the file shrink", the subject comes between, so it reaches all after that.
void mark_clause(std::vector<TypedWord>& words, std::size_t first) {
  int denied = 0;
  bool is_circumstance = false;
  for (std::size_t at = first; at < words.size(); ++at) {
    TypedWord& one = words[at];
    const bool has_cause = begins_listed(kCircumstances, words, at);
    const bool has_effect = !has_cause && begins_listed(kConsequences, words, at);
    if (has_effect) mark_before_consequence(words, at);
    if (has_cause || has_effect) denied = 0;
    is_circumstance = has_cause || (is_circumstance && !has_effect);
    one.is_circumstance = is_circumstance;
    if (ends_circumstance(words, at)) is_circumstance = false;
    const bool is_subject =
        at == first + 3 && denied == INT_MAX && is_listed(kDeterminers, words[at - 1].word);
    one.is_denied = !one.is_common && denied-- > 0 && !is_subject;
    const int reach = one.word == "t" && at == first + 1 ? INT_MAX : 2;
    if (begins_listed(kDenials, words, at)) denied = reach;
  }
}

}  // namespace

std::string name_term(std::string_view name) {
  return text("`{}`", name);
}

std::vector<TypedWord> typed_words(std::string_view text, const std::vector<std::string>& names) {
  std::vector<TypedWord> out;
  std::size_t clause = 0;
  for (const std::string_view field : split_fields(text, " \t\r\n")) {
    const std::string_view name = bare_name(field);
    if (std::ranges::count(names, name) > 0) {
      out.push_back({.word = std::string(name), .term = name_term(name)});
    } else {
      for (const std::string& word : lower_case_words(field)) add_english(out, word);
    }
    if (field.find_last_of(",;:?!.") == field.size() - 1)
      mark_clause(out, std::exchange(clause, out.size()));
  }
  mark_clause(out, clause);
  const auto is_main = [](const TypedWord& one) { return !one.is_common && !one.is_circumstance; };
  if (std::ranges::none_of(out, is_main)) {
    for (TypedWord& one : out) one.is_circumstance = false;
  }
  return out;
}

std::vector<std::string> possible_names(std::string_view text,
                                        bool (*is_english)(std::string_view)) {
  constexpr std::size_t kMaxNames = 32;
  std::vector<std::string> out;
  std::string_view previous;
  for (const std::string_view field : split_fields(text)) {
    const std::string_view name = bare_name(field);
    const bool is_marked = !field.starts_with(name) || is_listed(kKeyMarkers, previous);
    const bool is_word = std::ranges::all_of(name, [](char c) { return c >= 'a' && c <= 'z'; }) &&
                         (search_terms(name).empty() || is_english(name));
    if ((is_marked || !is_word) && !name.empty() && out.size() < kMaxNames) out.emplace_back(name);
    previous = field;
  }
  return out;
}

}  // namespace orrery::explain
