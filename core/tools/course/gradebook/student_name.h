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

class StudentName {
 public:
  enum class Likeness : std::uint8_t { Different, Respelled, Equal };

  explicit StudentName(std::string_view name);

  // An empty name is like no other.
  Likeness likeness(const StudentName& other) const;

  // Whether one name is the other with more words, such as a middle name. The shorter must have at least two.
  bool overlaps(const StudentName& other) const;

 private:
  std::vector<std::string> words_;  // folded and sorted
  std::string written_;
  std::vector<std::string> spellings_;
};

}  // namespace orrery::course
