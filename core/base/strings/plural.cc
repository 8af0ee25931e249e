#include "base/strings/plural.h"

#include "base/text.h"

namespace orrery {

std::string plural(std::uint64_t count, std::string_view noun) {
  return plural(count, noun, text("{}s", noun));
}

std::string plural(std::uint64_t count, std::string_view one, std::string_view many) {
  return std::string(count == 1 ? one : many);
}

std::string count_text(std::uint64_t count, std::string_view noun) {
  return text("{} {}", count, plural(count, noun));
}

std::string count_text(std::uint64_t count, std::string_view one, std::string_view many) {
  return text("{} {}", count, plural(count, one, many));
}

}  // namespace orrery
