// Provides helpers that classify the lines and words of scripts, lab records and names.
#pragma once

#include <initializer_list>
#include <string_view>

namespace orrery::course {

// Returns "put" for "put hello world1".
inline std::string_view first_word(std::string_view line) {
  return line.substr(0, line.find_first_of(" \n"));
}

inline bool is_one_of(std::string_view word, std::initializer_list<std::string_view> words) {
  for (const std::string_view one : words) {
    if (one == word) return true;
  }
  return false;
}

}  // namespace orrery::course
