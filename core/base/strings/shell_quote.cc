#include "base/strings/shell_quote.h"

namespace orrery {

std::string shell_word(std::string_view word) {
  constexpr std::string_view kPlain =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-+=:,./@%";
  if (!word.empty() && word.find_first_not_of(kPlain) == word.npos) return std::string(word);
  std::string out = "'";
  for (const char one : word) out += one == '\'' ? std::string("'\\''") : std::string(1, one);
  return out + "'";
}

}  // namespace orrery
