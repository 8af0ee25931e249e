#include "why/question/filter_words.h"

#include <algorithm>
#include <array>
#include <map>

#include "base/strings/ascii.h"
#include "base/strings/search_terms.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::explain {
namespace {

// The words of a line mean the same in a question. These come on top of the synonyms of search_terms().
constexpr std::array kQuestionSynonyms{
    "not never cannot cant didnt doesnt dont isnt wasnt hasnt wont unable nothing nobody none",
    "still remain stay survive persist",
    "fail error",
    "succeed success successful allow accept",
    "slow long longer slower latency delay late",
    "behind lag",
    "wait stuck pending stall",
    "stop end cancel close terminate exit",
    "down crash dead died offline",
    "lose miss",
    "expire lapse",
    "delete del remove erase",
    "overwrite overwritten overwrote truncate discard",
    "stale old older",
    "previous prev prior",
    "empty nil null",
    "silent quiet idle",
    "receive see saw seen arrive deliver hear observe",
    "event notify",
    "fire trigger",
    "respond response answer reply",
    "request call rpc operation command",
    "client program worker application app",
    "get got",
    "find found",
    "give gave",
    "take took taken",
    "send sent",
    "win won",
    "become became",
    "hold held holder",
    "think believe consider",
    "keep kept",
    "change switch move",
    "grow grew increase rise rose jump high higher",
    "shrink shrank shrunk smaller reduce decrease",
    "big bigger larger",
    "early soon premature",
    "two both multiple",
    "instead rather",
};

// These say nothing about which question is meant, and neither do the common words of search_terms().
constexpr std::string_view kFillerWords =
    "actually although though despite already am up ever exactly happen just now only really "
    "suddenly yet come came go went us";
// The rest of a question after one of these only tells the circumstances.
constexpr std::string_view kAsideMarkers =
    "although though despite even after when while if since because but during";
constexpr std::string_view kNumberedNouns = "term entry index revision rev";

bool is_in_word_list(std::string_view list, std::string_view word) {
  return std::ranges::contains(split_fields(list), word);
}

// search_terms() drops a few words that matter here, such as "still".
std::string stem_or_word(std::string_view word) {
  const std::vector<std::string> terms = search_terms(word);
  return terms.empty() ? std::string(word) : terms.front();
}

// The term of each stem that has another one. That of a filler is empty.
const std::map<std::string, std::string>& terms_by_stem() {
  static const auto all = [] {
    std::map<std::string, std::string> out;
    for (const std::string_view line : kQuestionSynonyms) {
      const std::vector<std::string_view> words = split_fields(line);
      for (const std::string_view word : words) out[stem_or_word(word)] = stem_or_word(words[0]);
    }
    for (const std::string_view word : split_fields(kFillerWords)) out[stem_or_word(word)] = "";
    return out;
  }();
  return all;
}

// "keep-alive" and "PrevKv" are English, but "web-a", "k1" and "/svc/api" are names.
bool is_english(std::string_view word) {
  const auto is_letter = [](char c) { return lower_case(c) >= 'a' && lower_case(c) <= 'z'; };
  const std::vector<std::string_view> parts = split_fields(word, "-_");
  return std::ranges::all_of(parts, [&](std::string_view part) {
    return std::ranges::all_of(part, is_letter) && (parts.size() == 1 || part.size() > 1);
  });
}

// There is at least one.
std::vector<std::string> terms_of_word(std::string_view word, const std::string& name) {
  if (name.ends_with("n't") || name.ends_with("n’t")) return {std::string(kNotTerm)};
  if (!is_english(word)) return {name};
  std::vector<std::string> out = search_terms(word);
  if (out.empty()) out.push_back(terms_by_stem().contains(name) ? name : "");
  for (std::string& term : out) {
    if (const auto other = terms_by_stem().find(term); other != terms_by_stem().end())
      term = other->second;
  }
  return out;
}

// Without the punctuation around it, and without the ending of "n1's".
std::string_view without_punctuation(std::string_view field) {
  const std::size_t begin = field.find_first_not_of('\'');
  const std::size_t end = field.find_last_not_of("'.:!");
  if (end == std::string_view::npos) return {};
  std::string_view word = field.substr(begin, end + 1 - begin);
  for (const std::string_view ending : {"'s", "’s"}) {
    if (word.ends_with(ending)) word.remove_suffix(ending.size());
  }
  return word;
}

}  // namespace

std::vector<QuestionWord> filter_words(std::string_view words) {
  std::vector<QuestionWord> out;
  bool is_aside = false;
  for (const std::string_view field : split_fields(words, " \t\r\n=\"`{}(),;?")) {
    const std::string_view word = without_punctuation(field);
    if (word.empty()) continue;
    std::string name(word);
    std::ranges::transform(name, name.begin(), lower_case);
    is_aside = name != "why" && (is_aside || is_in_word_list(kAsideMarkers, name));
    if (name == "to" && !out.empty() && out.back().term == "fail") out.back().term = kNotTerm;
    if (!out.empty() && whole_number(name) && is_in_word_list(kNumberedNouns, out.back().name)) {
      name = text("{} {}", out.back().name == "index" ? "entry" : out.back().term, name);
      out.push_back({name, name, is_aside});
      continue;
    }
    for (std::string& term : terms_of_word(word, name))
      out.push_back({name, std::move(term), is_aside});
  }
  return out;
}

bool has_synonyms(std::string_view word) {
  return terms_by_stem().contains(stem_or_word(word));
}

}  // namespace orrery::explain
