// Joins names into an English list for use in a sentence.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace orrery::narration {

// "n1", "n1 and n2", "n1, n2 and n3"
inline std::string format_list(const std::vector<std::string>& names) {
  std::string out;
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (i > 0) out += i + 1 == names.size() ? " and " : ", ";
    out += names[i];
  }
  return out;
}

}  // namespace orrery::narration
