#include "course/gradebook/student_name.h"

#include <algorithm>
#include <cwctype>

#include "base/strings/ascii.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "base/utf8.h"
#include "platform/archive/name_encoding.h"
#include "platform/utf8_locale.h"

namespace orrery::course {

namespace {

constexpr std::string_view kNameSeparators = " ,._-;:()/|*`\"\t\n";

// macOS decomposes Korean syllables and voiced kana in file names (The Unicode Standard, section 3.12).
// Returns 0 if the two characters are not parts of one.
char32_t composed(char32_t first, char32_t second) {
  if (first >= 0x1100 && first <= 0x1112 && second >= 0x1161 && second <= 0x1175)
    return 0xac00 + ((first - 0x1100) * 21 + (second - 0x1161)) * 28;
  if (first >= 0xac00 && first <= 0xd7a3 && second >= 0x11a8 && second <= 0x11c2)
    return first + (second - 0x11a7);
  return second == 0x3099 || second == 0x309a ? first + (second - 0x3098) : 0;
}

std::u32string lower_case_letters(std::string_view name) {
  std::u32string out;
  while (!name.empty()) {
    const Rune rune = first_rune(name);
    name.remove_prefix(std::max<std::size_t>(1, rune.length));
    if (const char32_t both = out.empty() ? 0 : composed(out.back(), rune.code); both != 0) {
      out.back() = both;
    } else {
      out += static_cast<char32_t>(std::towlower(static_cast<std::wint_t>(rune.code)));
    }
  }
  return out;
}

std::string without_accent(char32_t letter) {
  // iconv has no ASCII for Cyrillic and Greek.
  constexpr std::u32string_view kAccented =
      U"\u0439\u0451\u0457\u045e\u03ac\u03ad\u03ae\u03af\u03cc\u03cd\u03ce\u03ca\u03cb\u03c2";
  constexpr std::u32string_view kBare =
      U"\u0438\u0435\u0456\u0443\u03b1\u03b5\u03b7\u03b9\u03bf\u03c5\u03c9\u03b9\u03c5\u03c3";
  const bool is_accent = letter >= 0x300 && letter < 0x370;
  if (is_accent) return {};
  const std::size_t at = kAccented.find(letter);
  std::string own;
  append_utf8(own, at == std::u32string_view::npos ? letter : kBare[at]);
  if (own.size() == 1) return own;
  const std::string ascii = platform::transcoded(own, "UTF-8", "ASCII//TRANSLIT").value_or("?");
  return ascii == "?" ? own : ascii;
}

// ILIAS and e-mail addresses write an umlaut as its vowel and an "e".
std::vector<std::string> words_of_name(std::string_view name, std::string_view umlaut) {
  constexpr std::u32string_view kUmlauts = U"\u00e4\u00f6\u00fc\u0308";
  const platform::Utf8Locale locale;
  std::string plain;
  for (const char32_t letter : lower_case_letters(name)) {
    plain += without_accent(letter);
    if (kUmlauts.contains(letter)) plain += umlaut;
  }
  std::erase(plain, '\'');
  std::ranges::transform(plain, plain.begin(), lower_case);
  const std::vector<std::string_view> words = split_fields(plain, kNameSeparators);
  return {words.begin(), words.end()};
}

}  // namespace

std::vector<std::string> folded_words(std::string_view name) {
  return words_of_name(name, "");
}

std::string folded_id(std::string_view id) {
  std::string out(trimmed(id));
  std::ranges::transform(out, out.begin(), lower_case);
  if (out.size() > 1 && std::ranges::all_of(out, is_digit))
    out.erase(0, std::min(out.find_first_not_of('0'), out.size() - 1));
  return out;
}

// "Smith, Anna" is "Anna Smith" in Moodle's file names and "smithanna" in those of Canvas.
StudentName::StudentName(std::string_view name) : words_(folded_words(name)), written_(name) {
  std::ranges::sort(words_);
  constexpr std::size_t kMaxRotations = 8;
  for (const std::string_view umlaut : {"", "e"}) {
    std::vector<std::string> words = words_of_name(name, umlaut);
    if (words.empty() || std::ranges::count(spellings_, joined(words, "")) > 0) return;
    for (std::size_t i = 0; i < std::min(words.size(), kMaxRotations); ++i) {
      spellings_.push_back(joined(words, ""));
      std::ranges::rotate(words, words.begin() + 1);
    }
    std::ranges::sort(words);
    spellings_.push_back(joined(words, " "));
  }
}

bool StudentName::overlaps(const StudentName& other) const {
  return std::min(words_.size(), other.words_.size()) > 1 &&
         (has_words_of(other) || other.has_words_of(*this));
}

bool StudentName::has_words_of(const StudentName& other) const {
  return !other.words_.empty() && std::ranges::includes(words_, other.words_);
}

bool StudentName::is_short_for(const StudentName& other) const {
  std::vector<std::string> left = other.words_;
  // From the last word on, so that "a" does not take the word that "anna" needs.
  for (std::size_t i = words_.size(); i-- > 0;) {
    const auto is_begun = [&](const std::string& one) { return one.starts_with(words_[i]); };
    const auto found = std::ranges::find_if(left, is_begun);
    if (found == left.end()) return false;
    left.erase(found);
  }
  return !words_.empty();
}

StudentName::Likeness StudentName::likeness(const StudentName& other) const {
  if (std::ranges::find_first_of(spellings_, other.spellings_) == spellings_.end())
    return Likeness::Different;
  const bool is_equal = std::ranges::is_permutation(split_fields(written_, kNameSeparators),
                                                    split_fields(other.written_, kNameSeparators));
  return is_equal ? Likeness::Equal : Likeness::Respelled;
}

}  // namespace orrery::course
