// Compares people's names as registrars, spreadsheets and learning platforms spell them: in any case and order, and
// with composed, decomposed or no accents.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::course {

// The words in lower case, without accents and punctuation.
std::vector<std::string> folded_words(std::string_view name);

// An e-mail address or a student number in lower case, and without the leading zeros that spreadsheets drop.
std::string folded_id(std::string_view id);

class StudentName {
 public:
  enum class Likeness : std::uint8_t { Different, Respelled, Equal };

  explicit StudentName(std::string_view name);

  // An empty name is like no other.
  Likeness likeness(const StudentName& other) const;

  // Whether one name is the other with more words, such as a middle name. The shorter must have at least two.
  bool overlaps(const StudentName& other) const;

  // Whether it has all words of the other name, which is not empty.
  bool has_words_of(const StudentName& other) const;

  // Whether each of its words begins another word of the other name, as in "A. Smith" or "Alex Kim".
  bool is_short_for(const StudentName& other) const;

 private:
  std::vector<std::string> words_;  // folded and sorted
  std::string written_;
  std::vector<std::string> spellings_;
};

}  // namespace orrery::course
